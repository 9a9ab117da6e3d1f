import { createSendEvent } from "@gossip-glomers/trace";
import { describe, expect, it } from "vitest";
import { BudgetMeter } from "./simulation-budget.ts";

const BUDGET = { messages: 3_000, megabytes: 3 };

const OFFICIAL_TEST = { timeLimitSeconds: 20, recoverySeconds: 10 };
const EXTRA_TEST = { timeLimitSeconds: 1, recoverySeconds: 29 };

interface Traffic {
  readonly perSecond: (second: number) => number;
  readonly bytes?: number;
  readonly isDropped?: boolean;
  readonly maxMessages?: number;
}

/** Returns the second in which a run is ended, and why. Null if it is not. */
function findEnd(run: typeof OFFICIAL_TEST, { perSecond, bytes = 0, isDropped, maxMessages }: Traffic) {
  const meter = new BudgetMeter(BUDGET, { ...run, maxMessages });
  const message = { id: 0, src: "n0", dest: "n1", body: "x".repeat(bytes) };
  for (let second = 0; second < run.timeLimitSeconds + run.recoverySeconds; second += 1) {
    const count = perSecond(second);
    for (let index = 0; index < count; index += 1) {
      const at = Math.round((second + index / count) * 1e9);
      const reason = meter.record(createSendEvent(at, message, undefined));
      if (reason !== null) return { second, reason };
      if (isDropped) meter.record({ kind: "drop", at, id: 0, reason: "partition" });
    }
  }
  return null;
}

const duringLoad = (rate: number) => (second: number) => (second < 20 ? rate : 0);

describe("an official test", () => {
  it("stays if the rest of its load is within the budget", () => {
    expect(findEnd(OFFICIAL_TEST, { perSecond: duringLoad(157) })).toBeNull();
  });

  it("ends after one second at a steady excess of messages or of bytes", () => {
    expect(findEnd(OFFICIAL_TEST, { perSecond: duringLoad(158) })).toEqual({
      second: 1,
      reason:
        "At this rate the run sends another 3,002 messages, and virtual time is faster only up to 3,000 messages.",
    });
    expect(findEnd(OFFICIAL_TEST, { perSecond: duringLoad(20), bytes: 10_000 })).toEqual({
      second: 1,
      reason: expect.stringContaining("another 4 MB"),
    });
  });

  it("ends if its timers wake the nodes too often, however little they send", () => {
    const project = (steps: number): string | null => {
      const budget = { ...BUDGET, timersPerSecond: 100 };
      const meter = new BudgetMeter(budget, { ...OFFICIAL_TEST, countSteps: () => steps });
      return meter.record(createSendEvent(1e9, { id: 0, src: "c0", dest: "n0", body: {} }, undefined));
    };
    expect(project(100)).toBeNull();
    expect(project(101)).toContain("take 101 steps a second");
  });

  it("ends early if its traffic keeps growing, although the average is within the budget", () => {
    const perSecond = (second: number) => 30 * Math.min(second + 1, 20);
    expect(findEnd(OFFICIAL_TEST, { perSecond })?.second).toBe(8);
  });

  it("ends before it reaches the output limit, although the rest is within the budget", () => {
    const meter = new BudgetMeter({ ...BUDGET, megabytes: 250 }, OFFICIAL_TEST);
    const message = { id: 0, src: "n0", dest: "n1", body: "x".repeat(13 * 2 ** 20) };
    const reasons = [0, 1e9].map((at) => meter.record(createSendEvent(at, message, undefined)));
    expect(reasons).toEqual([
      null,
      "At this rate the run sends 261 MB, and virtual time can hold only 256 MB.",
    ]);
  });

  it("stays if what grows is the retries during a partition", () => {
    const perSecond = (second: number) => (second < 12 ? 30 * (second + 1) : 0);
    expect(findEnd(OFFICIAL_TEST, { perSecond, isDropped: true })).toBeNull();
  });

  it("stays if its traffic rises only in the second half of the load", () => {
    const perSecond = (second: number) => (second < 10 ? 1 : duringLoad(500)(second));
    expect(findEnd(OFFICIAL_TEST, { perSecond })).toBeNull();
  });
});

describe("a run whose challenge limits its messages", () => {
  it("stays however many it sends", () => {
    expect(findEnd(OFFICIAL_TEST, { perSecond: duringLoad(200), maxMessages: 4_500 })).toBeNull();
  });

  it("ends for their size only if it would exceed the budget before the limit stops it", () => {
    const traffic = { perSecond: (second: number) => (second < 2 ? 200 : 0), bytes: 2_000 };
    expect(findEnd(OFFICIAL_TEST, { ...traffic, maxMessages: 1_000 })).toBeNull();
    expect(findEnd(OFFICIAL_TEST, { ...traffic, maxMessages: 4_500 })?.reason).toContain("MB");
  });
});

describe("an extra test", () => {
  it("ends after three seconds of a recovery that would exceed its share of the budget", () => {
    expect(findEnd(EXTRA_TEST, { perSecond: () => 42 })).toBeNull();
    expect(findEnd(EXTRA_TEST, { perSecond: () => 43 })).toEqual({
      second: 4,
      reason: expect.stringMatching(/another 1,118 messages.* 1,100 messages/),
    });
  });

  it("stays if its nodes fall silent once they have worked off a backlog", () => {
    const rates = [500, 2_000, 500, 10];
    expect(findEnd(EXTRA_TEST, { perSecond: (second) => rates[second] ?? 1 })).toBeNull();
  });
});

describe("the messages that real time would see", () => {
  /** Returns the projection at 2 s, after `count` messages in the second before. */
  function project(count: number, maxMessages?: number): number | null {
    const meter = new BudgetMeter(BUDGET, { ...EXTRA_TEST, maxMessages });
    const message = { id: 0, src: "n0", dest: "n1", body: "" };
    for (let index = 0; index < count; index += 1) meter.record(createSendEvent(1.5e9, message, undefined));
    return meter.projectRealTimeMessages(2e9);
  }

  it("are projected over Maelstrom's recovery, and not over an extra test's longer one", () => {
    expect(project(100)).toBe(900);
  });

  it("are not projected for a run that would never move", () => {
    expect([project(10), project(100, 5_000)]).toEqual([null, null]);
  });
});

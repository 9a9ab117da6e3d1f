import { createSendEvent } from "@gossip-glomers/history";
import { expect, it } from "vitest";
import { BudgetMeter } from "./simulation-budget.ts";

const BUDGET = { messages: 10_000, megabytes: 1 };

interface Traffic {
  readonly perSecond: (second: number) => number;
  readonly bytes?: number;
  readonly maxMessages?: number;
}

/** Returns the second in which a run of 20 s is ended, and why. Null if it is not. */
function findEnd({ perSecond, bytes = 0, maxMessages }: Traffic): readonly [number, string] | null {
  const meter = new BudgetMeter(BUDGET, { timeLimitSeconds: 20, maxMessages });
  const message = { id: 0, src: "n0", dest: "n1", body: "x".repeat(bytes) };
  for (let second = 0; second < 20; second += 1) {
    for (let count = 0; count < perSecond(second); count += 1) {
      const excess = meter.record(createSendEvent(second * 1e9, message, undefined));
      if (excess !== null) return [second, excess];
    }
  }
  return null;
}

it("a run that stays within the budget goes on", () => {
  expect(findEnd({ perSecond: () => 500 })).toBeNull();
});

it("a steady excess of messages or of bytes ends a run after a twentieth of it", () => {
  expect(findEnd({ perSecond: () => 501 })).toEqual([
    1,
    expect.stringMatching(/10,020 messages.* 10,000 messages/),
  ]);
  expect(findEnd({ perSecond: () => 100, bytes: 1_000 })).toEqual([1, expect.stringContaining("2 MB")]);
});

it("nodes that their timers wake too often end a run, however little they send", () => {
  const project = (steps: number): string | null => {
    const meter = new BudgetMeter(
      { ...BUDGET, timersPerSecond: 100 },
      { timeLimitSeconds: 20, countSteps: () => steps },
    );
    return meter.record(createSendEvent(1e9, { id: 0, src: "c0", dest: "n0", body: {} }, undefined));
  };
  expect(project(100)).toBeNull();
  expect(project(101)).toContain("wake the nodes 101 times a second");
});

it("growing traffic ends a run once its average is too high", () => {
  expect(findEnd({ perSecond: (second) => 300 * (second + 1) })?.[0]).toBe(3);
});

it("a run that is half done is finished", () => {
  expect(findEnd({ perSecond: (second) => (second < 10 ? 1 : 2_000) })).toBeNull();
});

it("a run that a limit on messages will end within the budget goes on", () => {
  expect(findEnd({ perSecond: () => 1_000, maxMessages: 9_000 })).toBeNull();
});

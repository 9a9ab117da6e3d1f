import type { AnomalyKind } from "@gossip-glomers/checkers";
import {
  type LoadSample,
  type MachineLoad,
  NS_PER_SECOND,
  type Operation,
  runOfEvents,
} from "@gossip-glomers/trace";
import { describe, expect, it } from "vitest";
import type { Requirement } from "./challenges.ts";
import {
  ANY_NODE,
  describeOverload,
  examineLoad,
  findWaitBehindMisses,
  findWaitDuringStart,
  wasStartCrowded,
} from "./machine-load.ts";
import type { MetricName } from "./metrics.ts";

/**
 * Builds a measurement with one sample per second. A sample has no waits unless `describeSecond` adds some.
 */
function measure(
  seconds: number,
  describeSecond: (second: number) => Partial<LoadSample> = () => ({}),
): MachineLoad {
  const samples = Array.from({ length: seconds }, (_, second) => ({
    durationMs: 1000,
    stallMs: 0,
    waitedMs: 0,
    nodes: [],
    ...describeSecond(second),
  }));
  // All processors are always busy. That alone must not excuse a failure.
  return { seconds, latestMs: 0, starvedSeconds: seconds, samples };
}

function waiting(node: string, waitedMs: number, awakeMs = waitedMs): Partial<LoadSample> {
  return { nodes: [{ node, waitedMs, awakeMs }] };
}

/** Builds a run with a request in each second from 0 to 20. The one at `failsAt` times out. */
function createRun(failsAt: number | null) {
  const events = Array.from({ length: 21 }, (_, second) => second).flatMap((second) =>
    (["invoke", second === failsAt ? "info" : "ok"] as const).map((type, offset) => {
      const at = second * NS_PER_SECOND + offset;
      const op: Operation = {
        index: 2 * second + offset,
        time: at,
        type,
        process: second,
        f: "read",
        value: null,
      };
      return { kind: "op", at, op, request: second, ...(type === "ok" && { reply: 100 + second }) } as const;
    }),
  );
  return runOfEvents(events);
}

describe("a node that falls silent for good", () => {
  function examineSilence(load: MachineLoad, fromSecond = 15, nodes = ["n1"]) {
    const at = fromSecond * NS_PER_SECOND;
    const anomalies = nodes.map((node) => ({ kind: "silence", check: "silence", node, at }) as const);
    return examineLoad(load, { valid: false, run: createRun(fromSecond), listAnomalies: () => anomalies });
  }

  it.each<[what: string, describeSecond: (second: number) => Partial<LoadSample>]>([
    ["nobody waits", () => ({})],
    ["only its peer waits", () => waiting("n0", 900)],
    ["it has waited only before", (second) => (second < 15 ? waiting("n1", 900) : {})],
    ["it spins, and gets half a processor", () => waiting("n1", 500, 1000)],
    ["we stall briefly again and again", () => ({ stallMs: 50, waitedMs: 800 })],
  ])("is to blame if %s", (_, describeSecond) => {
    expect(examineSilence(measure(30, describeSecond))).toEqual({ hasFallenSilent: true });
  });

  it.each<[what: string, describeSecond: () => Partial<LoadSample>]>([
    ["it hardly gets a processor", () => waiting("n1", 900)],
    ["we hardly get one", () => ({ stallMs: 900 })],
    ["Maelstrom and its nodes hardly get one", () => waiting(ANY_NODE, 900)],
  ])("is excused if %s", (_, describeSecond) => {
    expect(examineSilence(measure(30, describeSecond))).toEqual({
      cpuWait: expect.objectContaining({ waitedMs: expect.any(Number) }),
    });
  });

  it("is excused if it may be waiting for a silent peer that gets no processor", () => {
    const load = measure(30, () => waiting("n0", 900));
    expect(examineSilence(load, 15, ["n0", "n1"]).hasFallenSilent).toBeUndefined();
  });

  it("may be catching up if it is at work after the main phase, but not if it sleeps", () => {
    expect(
      examineSilence(
        measure(35, () => waiting("n1", 0, 1000)),
        21,
      ),
    ).toEqual({ cpuWait: null });
    expect(examineSilence(measure(35), 21)).toEqual({ hasFallenSilent: true });
  });

  it("may be catching up if it keeps sending after the main phase, but not if it fell silent before", () => {
    const call = {
      kind: "send",
      at: 34 * NS_PER_SECOND,
      id: 0,
      src: "n1",
      dest: "lin-kv",
      body: {},
    } as const;
    const run = runOfEvents([...createRun(null).events, call]);
    const verdicts = [21, 15].map((second) => {
      const anomalies = [
        { kind: "silence", check: "silence", node: "n1", at: second * NS_PER_SECOND },
      ] as const;
      return (
        examineLoad(measure(35), { valid: false, run, listAnomalies: () => anomalies }).hasFallenSilent ===
        true
      );
    });
    expect(verdicts).toEqual([false, true]);
  });
});

describe("our own overload", () => {
  const saturatedFrom = (start: number, end = 40) =>
    measure(40, (second) => ({ isSaturated: start <= second && second < end }));

  /** n1 has not replied since second 15. n0 sends until the run ends at second 40. */
  function examineOverload(load: MachineLoad, kind: AnomalyKind, lastSendSecond = 39) {
    const send = (id: number, src: string, second: number) =>
      ({
        kind: "send",
        at: second * NS_PER_SECOND,
        id,
        src,
        dest: "n2",
        body: "x".repeat(2 ** 20 - 2),
      }) as const;
    const run = runOfEvents([...createRun(15).events, send(0, "n1", lastSendSecond), send(1, "n0", 40)]);
    const anomalies = [{ kind, check: null, node: "n1", at: 15 * NS_PER_SECOND }] as const;
    return examineLoad(load, { valid: false, run, listAnomalies: () => anomalies });
  }

  it.each<AnomalyKind>(["silence", "no-final-answer", "missing-update"])(
    "explains the anomaly %s, and says how much the nodes sent",
    (kind) => {
      const { overload, hasFallenSilent } = examineOverload(saturatedFrom(15), kind);
      expect(hasFallenSilent).toBeUndefined();
      expect(overload && describeOverload(overload)).toBe(
        "glomers could not keep up with the nodes, which sent 2 messages (2 MB) in 40 s",
      );
    },
  );

  it.each<[what: string, load: MachineLoad, kind: AnomalyKind, lastSendSecond?: number]>([
    ["a wrong answer", saturatedFrom(15), "wrong-answer"],
    ["a node that has stopped sending", saturatedFrom(15), "silence", 21],
    ["such a node in the final phase", saturatedFrom(15), "no-final-answer", 21],
    ["a node that stays silent after we have caught up", saturatedFrom(15, 30), "silence"],
    ["a failure that came later", saturatedFrom(0, 15), "missing-update"],
    ["a failure, if it is brief", saturatedFrom(20, 22), "missing-update"],
  ])("does not explain %s", (_, load, kind, lastSendSecond) => {
    const { overload, hasFallenSilent = false } = examineOverload(load, kind, lastSendSecond);
    expect([overload, hasFallenSilent]).toEqual([undefined, kind === "silence"]);
  });
});

describe("another failure", () => {
  function isDueToLoad(kind: AnomalyKind, failsAt: number | null, load: MachineLoad): boolean {
    const anomalies = [{ kind, check: null }] as const;
    return Boolean(
      examineLoad(load, { valid: false, run: createRun(failsAt), listAnomalies: () => anomalies }).cpuWait,
    );
  }
  const busyInMainPhase = measure(30, (second) => (second < 20 ? waiting("n0", 400) : {}));
  const alwaysBusy = measure(30, () => waiting("n0", 400));

  it("is excused by waits while a request failed", () => {
    expect(isDueToLoad("late-reply", 10, busyInMainPhase)).toBe(true);
    expect(
      isDueToLoad(
        "late-reply",
        10,
        measure(30, () => waiting("n0", 20)),
      ),
    ).toBe(false);
  });

  it("is not excused by waits that ended before the recovery, if all requests succeeded", () => {
    expect(isDueToLoad("missing-update", null, busyInMainPhase)).toBe(false);
    expect(isDueToLoad("missing-update", null, alwaysBusy)).toBe(true);
  });

  it.each(["never-ok", "unanswered-request"] as const)(
    "may be excused if it is %s, as when a node's own timeouts expire",
    (kind) => {
      expect(isDueToLoad(kind, 10, alwaysBusy)).toBe(true);
      expect(
        isDueToLoad(
          kind,
          10,
          measure(30, () => waiting("n0", 0, 1000)),
        ),
      ).toBe(false);
    },
  );

  it.each(["wrong-answer", "exit", "unanswered-type", "bad-output"] as const)(
    "is never excused if it is %s",
    (kind) => {
      expect(isDueToLoad(kind, 10, alwaysBusy)).toBe(false);
    },
  );
});

it.each<[what: string, isDueToLoad: boolean, load: MachineLoad]>([
  ["slept", false, measure(10, () => ({ stallMs: 60, waitedMs: 400 }))],
  [
    "waited while it started, and then slept",
    false,
    measure(10, (second) => (second < 4 ? waiting("n0", 900) : {})),
  ],
  ["waited until the end", true, measure(10, () => waiting("n0", 300, 1000))],
  ["had the processors to itself", false, measure(10, () => waiting("n0", 0, 1000))],
  ["failed before any timeout", false, measure(2, () => waiting("n0", 900))],
  [
    "was not heard, because we were suspended",
    true,
    measure(10, (second) => ({ stallMs: second === 9 ? 1000 : 0 })),
  ],
])("a node that has not started and %s is excused: %s", (_, isDueToLoad, load) => {
  expect(findWaitDuringStart(load) !== null).toBe(isDueToLoad);
});

it("a start was crowded only if the nodes were at work on a full machine", () => {
  const working = measure(10, () => waiting("n0", 0, 1000));
  const loads = [working, { ...working, starvedSeconds: 0 }, measure(10)];
  expect(loads.map(wasStartCrowded)).toEqual([true, false, false]);
});

describe("a missed limit", () => {
  const stall = measure(30, (second) => (second === 7 ? { stallMs: 200, waitedMs: 200 } : {}));
  const lostTime = measure(30, () => ({ stallMs: 10, waitedMs: 300 }));

  function isDueToLoad(
    load: MachineLoad,
    misses: readonly (readonly [MetricName, number, number])[],
  ): boolean {
    const missed = misses.map(([measure, than]): Requirement => ({ measure, relation: "<", than }));
    return (
      findWaitBehindMisses(load, missed, new Map(misses.map(([measure, , value]) => [measure, value]))) !==
      null
    );
  }

  it("on time is excused only for as long as the wait", () => {
    expect(isDueToLoad(stall, [["max latency", 600, 790]])).toBe(true);
    expect(isDueToLoad(stall, [["max latency", 600, 810]])).toBe(false);
    expect(isDueToLoad(lostTime, [["max latency", 600, 1100]])).toBe(true);
    expect(isDueToLoad(stall, [["worst lag", 1, 1.1]])).toBe(true);
    expect(isDueToLoad(stall, [["worst lag", 1, 2]])).toBe(false);
  });

  it("on traffic is excused up to three times the limit, if the clients lost time", () => {
    expect(isDueToLoad(lostTime, [["msgs/op", 20, 59]])).toBe(true);
    expect(isDueToLoad(lostTime, [["msgs/op", 20, 61]])).toBe(false);
    expect(isDueToLoad(stall, [["msgs/op", 20, 21]])).toBe(false);
  });

  it("is not excused if it is another count, or stands beside one", () => {
    expect(isDueToLoad(lostTime, [["unstored adds", 1, 1]])).toBe(false);
    expect(
      isDueToLoad(stall, [
        ["max latency", 600, 700],
        ["unstored adds", 1, 1],
      ]),
    ).toBe(false);
  });
});

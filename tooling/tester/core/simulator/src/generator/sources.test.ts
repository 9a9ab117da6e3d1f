import { describe, expect, test } from "vitest";
import { seconds } from "../vocabulary.ts";
import { limit, once, phases } from "./combinators.ts";
import type { Generator, Thread } from "./generator.ts";
import { interpret } from "./interpret.fixture.ts";
import { atTimes, log, repeat, type ScheduledOp, sleep, unfold } from "./sources.ts";
import { clients } from "./threads.ts";

describe("unfold", () => {
  const first = (count: number, generator: Generator) => limit(count, clients(generator));
  const generates = repeat(() => ({ f: "generate", value: null }));

  test("threads its state from one operation to the next", () => {
    const broadcasts = unfold(0, (n) => [{ f: "broadcast", value: n }, n + 1]);
    const { ops } = interpret(first(4, broadcasts), { concurrency: 2 });
    expect(ops.map((op) => op.value)).toEqual([0, 1, 2, 3]);
  });

  test("continues from the last step that was acted on", () => {
    const counter = unfold(0, (n) => [{ f: "add", value: n }, n + 1]);
    // Both threads are busy for 10 ns, so the third operation is polled for early and has to wait.
    const { ops } = interpret(first(4, counter), { concurrency: 2, latency: () => 10 });
    expect(ops.map(({ time, value }) => [time, value])).toEqual([
      [0, 0],
      [0, 1],
      [10, 2],
      [10, 3],
    ]);
  });

  test("picks only free threads", () => {
    const { ops } = interpret(first(7, generates), {
      concurrency: 3,
      latency: ({ thread }) => (thread === 0 ? 25 : 10),
    });
    expect(ops.map(({ time, thread }) => [time, thread])).toEqual([
      [0, 0],
      [0, 1],
      [0, 2],
      [10, 1],
      [10, 2],
      [20, 1],
      [20, 2],
    ]);
  });

  test("never reuses a process after an indeterminate operation", () => {
    const { ops } = interpret(first(6, generates), {
      concurrency: 2,
      latency: () => 10,
      outcome: ({ process }) => (process === 0 ? "info" : "ok"),
    });
    expect(ops.map(({ thread, process }) => [thread, process])).toEqual([
      [0, 0],
      [1, 1],
      [0, 2],
      [1, 1],
      [1, 1],
      [0, 2],
    ]);
  });
});

describe("unfold with an observer", () => {
  interface Counts {
    readonly invoked: number;
    readonly failed: number;
  }

  /** Emits operations until three have failed. */
  const untilThreeFailed = unfold<Counts>(
    { invoked: 0, failed: 0 },
    ({ invoked, failed }) =>
      failed >= 3
        ? null
        : [
            { f: "try", value: invoked },
            { failed, invoked: invoked + 1 },
          ],
    (state, { operation }) => (operation.type === "fail" ? { ...state, failed: state.failed + 1 } : state),
  );

  test("ends according to the completions it has observed", () => {
    const { ops } = interpret(clients(untilThreeFailed), {
      outcome: ({ value }) => (Number(value) % 2 === 0 ? "fail" : "ok"),
    });
    expect(ops.map(({ value }) => value)).toEqual([0, 1, 2, 3, 4]);
  });

  test("ends as soon as the deciding completion is observed", () => {
    const { end } = interpret(clients(untilThreeFailed), {
      concurrency: 2,
      latency: () => 10,
      outcome: () => "fail",
    });
    // Two operations start at 0 and two at 10. The third failure is one of the latter.
    expect(end).toBe(20);
  });

  test("is immutable, so running it twice gives the same operations", () => {
    const first = interpret(limit(2, untilThreeFailed)).ops.map(({ value }) => value);
    expect(first).toEqual([0, 1]);
    expect(interpret(limit(2, untilThreeFailed)).ops.map(({ value }) => value)).toEqual(first);
  });
});

describe("atTimes", () => {
  const scheduleOp = (thread: Thread, at: number, f: string): ScheduledOp => ({
    at,
    thread,
    op: { f, value: null },
  });

  test("invokes each operation at its time, on its thread", () => {
    const { ops } = interpret(
      atTimes([scheduleOp(1, 5, "second"), scheduleOp(0, 3, "first"), scheduleOp("nemesis", 9, "third")]),
      {
        concurrency: 2,
      },
    );
    expect(ops.map(({ time, thread, f }) => [time, thread, f])).toEqual([
      [3, 0, "first"],
      [5, 1, "second"],
      [9, "nemesis", "third"],
    ]);
  });

  test("an operation waits for its busy thread, keeps its order and blocks no other thread", () => {
    const { ops } = interpret(
      atTimes([
        scheduleOp(0, 0, "slow"),
        scheduleOp(0, 1, "late"),
        scheduleOp(0, 2, "later"),
        scheduleOp(1, 3, "on time"),
      ]),
      {
        concurrency: 2,
        latency: ({ f }) => (f === "slow" ? 7 : 0),
      },
    );
    expect(ops.map(({ time, f }) => [time, f])).toEqual([
      [0, "slow"],
      [3, "on time"],
      [7, "late"],
      [7, "later"],
    ]);
  });
});

describe("sleep", () => {
  test("lasts exactly its duration and emits nothing", () => {
    expect(interpret(sleep(seconds(10)))).toEqual({ ops: [], end: seconds(10) });
  });

  test("counts from its first poll, not from the start of the run", () => {
    const write = once(repeat(() => ({ f: "write", value: 1 })));
    const read = once(repeat(() => ({ f: "read", value: null })));
    const { ops } = interpret(phases(write, log("Waiting for recovery..."), sleep(seconds(10)), read), {
      latency: () => seconds(3),
    });
    expect(ops.map(({ time, f, value }) => [time / 1e9, f, value])).toEqual([
      [0, "write", 1],
      [3, "log", "Waiting for recovery..."],
      [13, "read", null],
    ]);
  });
});

import { expect, test } from "vitest";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { limit, phases } from "../generator/combinators.ts";
import type { Generator } from "../generator/generator.ts";
import { log, repeat, sleep } from "../generator/sources.ts";
import { any, clients, nemesis } from "../generator/threads.ts";
import { Random } from "../random/random.ts";
import { HistoryRecorder } from "./history-recorder.ts";
import { Interpreter, type InterpreterOptions } from "./interpreter.ts";
import { countUp, formatHistory } from "./scenario.fixture.ts";

/** Creates an interpreter. By default, an operation takes as many seconds as its value. */
function setUp(perform?: InterpreterOptions["perform"]) {
  const clock = new VirtualClock();
  const recorder = new HistoryRecorder(clock, { write: () => {} });
  const logged: string[] = [];
  const interpreter = new Interpreter({
    clock,
    recorder,
    random: Random.fromSeed(1),
    concurrency: 2,
    perform:
      perform ??
      (({ thread, value }) =>
        new Promise((resolve) => {
          clock.schedule(clock.now() + Number(value) * 1e9, () =>
            resolve({ outcome: { type: thread === "nemesis" ? "info" : "ok" }, rpc: null }),
          );
        })),
    log: (line) => logged.push(line),
  });
  const run = (generator: Generator) => clock.run(interpreter.run(generator));
  return { clock, interpreter, recorder, logged, run };
}

test("invokes operations as threads become free, and resolves after the last completion", async () => {
  const { run, recorder } = setUp();
  await run(clients(limit(4, countUp("wait"))));
  expect(formatHistory(recorder.history)).toEqual([
    "0.000 0 invoke wait 0",
    "0.000 1 invoke wait 1",
    "0.000 0 ok wait 0",
    "0.000 0 invoke wait 2",
    "1.000 1 ok wait 1",
    "1.000 1 invoke wait 3",
    "2.000 0 ok wait 2",
    "4.000 1 ok wait 3",
  ]);
});

test("keeps its threads and processes from one generator to the next", async () => {
  const { run, recorder } = setUp(async () => ({ outcome: { type: "info" }, rpc: null }));
  await run(clients(limit(1, countUp("a"))));
  await run(clients(limit(2, countUp("b"))));
  expect(recorder.history.map(({ process, f }) => `${process} ${f}`)).toEqual([
    "0 a",
    "0 a",
    "1 b",
    "2 b",
    "1 b",
    "2 b",
  ]);
});

test("logs in order, and sleeps without any operation", async () => {
  const { run, logged, clock } = setUp();
  await run(phases(log("before"), sleep(7e9), log("after")));
  expect(logged).toEqual(["before", "after"]);
  expect(clock.now()).toBe(7e9);
});

test("runs the nemesis concurrently with clients, and counts only client operations", async () => {
  const { run, recorder } = setUp();
  await run(
    any(
      clients(limit(2, countUp("read"))),
      nemesis(
        limit(
          1,
          repeat(() => ({ f: "cut", value: 3 })),
        ),
      ),
    ),
  );
  expect(recorder.history.filter((op) => op.f === "cut").map(({ time, type }) => [time, type])).toEqual([
    [0, "info"],
    [3e9, "info"],
  ]);
  expect(recorder.counts).toEqual({ ok: 2, fail: 0, info: 0 });
});

test("does not count a planned client crash as an unknown outcome", async () => {
  const { run, recorder } = setUp(async () => ({ outcome: { type: "info" }, rpc: null }));
  await run(clients(limit(2, countUp("crash"))));
  await run(clients(limit(1, countUp("poll"))));
  expect(recorder.counts).toEqual({ ok: 0, fail: 0, info: 1 });
});

test.each([
  [true, 2],
  [false, 3],
])(
  "a completion triggers a poll only if the pending step is not stable (stable: %s)",
  async (isStable, expectedPolls) => {
    const { run, clock } = setUp();
    let polls = 0;
    // This generator is pending until 5 s. An operation completes at 1 s.
    const waiting: Generator = {
      op() {
        polls += 1;
        return clock.now() < 5e9
          ? { kind: "pending", until: 5e9, isStable, next: waiting }
          : { kind: "exhausted" };
      },
      update: () => waiting,
    };
    const once: Generator = {
      op: ({ time }) => {
        const op = { f: "wait", value: 1, time, thread: 0, process: 0 };
        return { kind: "invoke", op, next: waiting };
      },
      update: () => once,
    };
    await run(once);
    expect(polls).toBe(expectedPolls);
  },
);

test("rejects a generator that would wait forever", async () => {
  const stuck: Generator = {
    op: () => ({ kind: "pending", until: Number.POSITIVE_INFINITY, isStable: false, next: stuck }),
    update: () => stuck,
  };
  await expect(setUp().run(stuck)).rejects.toThrow(/^Interpreter: the generator waits for an operation/);
});

test("rejects if performing an operation rejects", async () => {
  const { run } = setUp(() => Promise.reject(new Error("Nemesis: does not know how to dance")));
  await expect(run(clients(countUp("x")))).rejects.toThrow("does not know how to dance");
});

test("interrupt completes each operation in flight once, and ignores its real completion", async () => {
  const { clock, interpreter, recorder } = setUp();
  void interpreter.run(
    clients(
      limit(
        2,
        repeat(() => ({ f: "wait", value: 5 })),
      ),
    ),
  );
  clock.schedule(2e9, () => interpreter.interrupt(() => ({ client: "c9", node: "n0" })));
  await clock.run(new Promise<void>((resolve) => void clock.schedule(9e9, resolve)));
  expect(formatHistory(recorder.history)).toEqual([
    "0.000 0 invoke wait 5",
    "0.000 1 invoke wait 5",
    "2.000 0 info wait 5 :interrupted",
    "2.000 1 info wait 5 :interrupted",
  ]);
});

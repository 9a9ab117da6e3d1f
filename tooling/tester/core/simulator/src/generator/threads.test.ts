import { array, assert, boolean, constantFrom, integer, property, record } from "fast-check";
import { describe, expect, test } from "vitest";
import { Random } from "../random/random.ts";
import { seconds } from "../vocabulary.ts";
import { flipFlop, limit, phases, stagger } from "./combinators.ts";
import { type Generator, nothing, type Thread, wrapNext } from "./generator.ts";
import { type EmittedOp, interpret } from "./interpret.fixture.ts";
import { log, repeat, sleep, unfold } from "./sources.ts";
import { ThreadPool } from "./thread-pool.ts";
import { any, clients, eachThread, independentKeys, nemesis, onThreads, reserve } from "./threads.ts";

describe("any", () => {
  const repeatOp = (f: string) => repeat(() => ({ f, value: null }));
  const at = (second: number, f: string) => phases(sleep(seconds(second)), limit(1, repeatOp(f)));

  test("emits the earliest operation first", () => {
    const { ops } = interpret(any(at(3, "c"), at(1, "a"), at(2, "b")));
    expect(ops.map(({ time, f }) => [time / 1e9, f])).toEqual([
      [1, "a"],
      [2, "b"],
      [3, "c"],
    ]);
  });

  test("a late operation does not prevent polling another generator before it", () => {
    const late: Generator = {
      op: (context) => {
        const time = Math.max(context.time, seconds(3));
        return { kind: "invoke", op: { f: "late", value: null, time, thread: 0, process: 0 }, next: nothing };
      },
      update: () => late,
    };
    const { ops } = interpret(any(late, at(1, "early")));
    expect(ops.map(({ time, f }) => [time / 1e9, f])).toEqual([
      [1, "early"],
      [3, "late"],
    ]);
  });

  test("breaks ties uniformly", () => {
    const { ops } = interpret(limit(4000, any(repeatOp("a"), repeatOp("b"))), { seed: 6 });
    expect(Math.abs(ops.filter((op) => op.f === "a").length - 2000)).toBeLessThan(160);
  });

  test("clients and the nemesis do not block each other", () => {
    const run = any(clients(limit(4, repeatOp("read"))), nemesis(limit(2, repeatOp("start"))));
    const latency = ({ thread }: { thread: unknown }) => (thread === "nemesis" ? 25 : 10);
    const { ops } = interpret(run, { concurrency: 1, latency, seed: 1 });
    const times = (f: string) => ops.filter((op) => op.f === f).map((op) => op.time);
    expect(times("read")).toEqual([0, 10, 20, 30]);
    expect(times("start")).toEqual([0, 25]);
  });

  test("passes log lines through, and ends when all generators are exhausted", () => {
    const { ops } = interpret(any(log("hello"), limit(1, repeatOp("a")), any()));
    expect(ops.map((op) => op.f)).toEqual(["log", "a"]);
  });
});

describe("onThreads", () => {
  const reads = repeat(() => ({ f: "read", value: null }));

  test("confines a generator to its threads", () => {
    const used = (generator: Generator) =>
      new Set(interpret(limit(20, generator), { concurrency: 3 }).ops.map((op) => op.thread));
    expect(used(clients(reads))).toEqual(new Set([0, 1, 2]));
    expect(used(nemesis(reads))).toEqual(new Set(["nemesis"]));
    expect(used(onThreads((thread) => thread === 1, reads))).toEqual(new Set([1]));
  });

  test("passes on only the events of the generator's own threads", () => {
    const observed: string[] = [];
    const listener: Generator = {
      op: (context) => wrapNext(reads.op(context), () => listener),
      update(_, { thread, operation }) {
        observed.push(`${thread} ${operation.type}`);
        return listener;
      },
    };
    const isThreadOne = (thread: unknown) => thread === 1;
    interpret(limit(4, flipFlop(clients(reads), onThreads(isThreadOne, listener))), { concurrency: 2 });
    expect(observed.every((line) => line.startsWith("1 "))).toBe(true);
    expect(observed).toContain("1 invoke");
    expect(observed).toContain("1 ok");
  });
});

describe("reserve", () => {
  const repeatOp = (f: string) => repeat(() => ({ f, value: null }));

  test("gives the first threads to one generator, and the others to the second", () => {
    const run = reserve(2, repeatOp("read"), repeatOp("write"));
    const { ops } = interpret(limit(60, run), { concurrency: 5, latency: () => 10 });
    const kinds = new Set(ops.map(({ thread, f }) => `${thread} ${f}`));
    expect(kinds).toEqual(new Set(["0 read", "1 read", "2 write", "3 write", "4 write"]));
  });

  test("counts from thread 0, so a later group gets no reserved threads", () => {
    const group = onThreads(
      (thread) => typeof thread === "number" && thread >= 4,
      reserve(2, repeatOp("read"), repeatOp("write")),
    );
    const { ops } = interpret(limit(40, group), { concurrency: 8 });
    expect(new Set(ops.map((op) => op.f))).toEqual(new Set(["write"]));
  });

  test("breaks ties in proportion to the number of threads", () => {
    const run = reserve(1, repeatOp("few"), repeatOp("many"));
    const { ops } = interpret(limit(4000, run), { concurrency: 4, seed: 8 });
    expect(Math.abs(ops.filter((op) => op.f === "few").length - 1000)).toBeLessThan(140);
  });

  test("continues until both generators are exhausted", () => {
    const run = reserve(1, limit(1, repeatOp("read")), limit(3, repeatOp("write")));
    expect(interpret(run, { concurrency: 2 }).ops).toHaveLength(4);
  });
});

describe("independentKeys", () => {
  const readKey = (key: number) => repeat(() => ({ f: "read", value: key }));
  const groups = 3;
  const size = 2;

  function findGroup({ thread }: EmittedOp): number {
    return Math.floor(Number(thread) / size);
  }

  test("assigns the first keys to the groups in order, one group per key", () => {
    const generator = clients(independentKeys(groups, size, readKey));
    const { ops } = interpret(limit(60, stagger(5, generator)), { concurrency: 6, latency: () => 3 });
    expect(new Set(ops.map(findGroup))).toEqual(new Set([0, 1, 2]));
    for (const op of ops) expect(op.value).toBe(findGroup(op));
  });

  test("moves a group to the next unused key when its generator is exhausted", () => {
    const generator = clients(independentKeys(groups, size, (key) => limit(4, readKey(key))));
    const { ops } = interpret(limit(60, stagger(5, generator)), { concurrency: 6, latency: () => 3 });
    const keys = [...new Set(ops.map(({ value }) => Number(value)))];
    expect(keys.toSorted((a, b) => a - b)).toEqual(keys.map((_, i) => i));
    for (const key of keys) {
      const opsOnKey = ops.filter(({ value }) => value === key);
      expect(opsOnKey.length).toBeLessThanOrEqual(4);
      expect(new Set(opsOnKey.map(findGroup)).size).toBe(1);
    }
    // At most one key per group is unfinished.
    expect(keys.length).toBeLessThanOrEqual(60 / 4 + groups);
    expect(keys.length).toBeGreaterThanOrEqual(60 / 4);
  });
});

describe("eachThread", () => {
  const counting = unfold(0, (n) => [{ f: "echo", value: n }, n + 1]);

  test("every thread runs the whole generator, in order", async () => {
    await assert(
      property(
        integer({ min: 1, max: 8 }),
        integer({ min: 0, max: 6 }),
        integer(),
        (threads, count, seed) => {
          const run = clients(eachThread(limit(count, counting)));
          const { ops } = interpret(run, {
            concurrency: threads,
            seed,
            latency: ({ thread, value }) => Number(thread) * 3 + Number(value),
          });
          for (let thread = 0; thread < threads; thread++) {
            const values = ops.filter((op) => op.thread === thread).map((op) => op.value);
            expect(values).toEqual(Array.from({ length: count }, (_, n) => n));
          }
        },
      ),
    );
  });

  test("under one stagger, threads share the rate and take turns", () => {
    const run = stagger(100, clients(eachThread(counting)));
    const { ops } = interpret(limit(4000, run), { concurrency: 4, seed: 3 });
    const mean = (ops.at(-1)?.time ?? 0) / 3999;
    expect(Math.abs(mean - 100)).toBeLessThan(5);
    expect(ops.slice(0, 8).map((op) => op.thread)).toEqual([0, 1, 2, 3, 0, 1, 2, 3]);
  });

  test("a sleeping thread does not block the others", () => {
    const sleeping = clients(eachThread(phases(limit(1, counting), sleep(100), limit(1, counting))));
    const { ops } = interpret(sleeping, {
      concurrency: 2,
      latency: ({ thread }) => (thread === 0 ? 10 : 50),
    });
    expect(ops.map(({ time, thread }) => [time, thread])).toEqual([
      [0, 0],
      [0, 1],
      [110, 0],
      [150, 1],
    ]);
  });

  test("every thread emits its own log line", () => {
    const { ops } = interpret(clients(eachThread(log("ready"))), { concurrency: 3 });
    expect(ops.map((op) => op.value)).toEqual(["ready", "ready", "ready"]);
  });
});

describe("ThreadPool", () => {
  const random = Random.fromSeed(1);

  test("every thread is either busy or free, and no two threads share a process", async () => {
    const anyEvent = record({ thread: constantFrom<Thread>(0, 1, 2, "nemesis"), isIndeterminate: boolean() });
    await assert(
      property(array(anyEvent), (events) => {
        const pool = new ThreadPool(3);
        const busy = new Set<Thread>();
        for (const { thread, isIndeterminate } of events) {
          if (busy.delete(thread)) {
            if (isIndeterminate) pool.retireProcess(thread);
            pool.markFree(thread);
          } else {
            pool.markBusy(thread);
            busy.add(thread);
          }
          const { free, processes } = pool.context(0, random);
          expect(new Set(free).size).toBe(free.length);
          expect(free.length + busy.size).toBe(4);
          expect(new Set(processes.values()).size).toBe(4);
        }
      }),
    );
  });

  test("retiring adds the concurrency to a client's process, and leaves the nemesis unchanged", () => {
    const pool = new ThreadPool(5);
    pool.retireProcess(2);
    pool.retireProcess(2);
    pool.retireProcess("nemesis");
    const { processes } = pool.context(0, random);
    expect([...processes]).toEqual([
      [0, 0],
      [1, 1],
      [2, 12],
      [3, 3],
      [4, 4],
      ["nemesis", "nemesis"],
    ]);
  });
});

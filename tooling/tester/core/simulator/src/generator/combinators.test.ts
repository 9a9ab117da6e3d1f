import { assert, integer, property } from "fast-check";
import { describe, expect, test } from "vitest";
import { Random } from "../random/random.ts";
import { milliseconds, seconds } from "../vocabulary.ts";
import {
  filter,
  flipFlop,
  limit,
  mix,
  once,
  phases,
  processLimit,
  stagger,
  staggerEndless,
  timeLimit,
  withRandom,
} from "./combinators.ts";
import type { Generator, Invocation } from "./generator.ts";
import { interpret } from "./interpret.fixture.ts";
import { log, repeat, sleep, unfold } from "./sources.ts";
import { ThreadPool } from "./thread-pool.ts";
import { any, clients, nemesis } from "./threads.ts";

describe("filter", () => {
  test("a rejected operation takes no time and no thread", () => {
    const even = filter(
      ({ value }) => Number(value) % 2 === 0,
      unfold(0, (n) => [{ f: "add", value: n }, n + 1]),
    );
    const { ops, end } = interpret(limit(3, even));
    expect(ops.map((op) => op.value)).toEqual([0, 2, 4]);
    expect(end).toBe(0);
  });

  test("ends when the inner generator ends", () => {
    const none = filter(
      () => false,
      limit(
        5,
        repeat(() => ({ f: "add", value: 1 })),
      ),
    );
    expect(interpret(none).ops).toEqual([]);
  });

  test("skews g-counter's mix to one add per two reads, because it rejects half of the adds", () => {
    const adds = repeat(({ random }) => ({ f: "add", value: random.integer(10) - 5 }));
    const reads = repeat(() => ({ f: "read", value: null }));
    const gCounter = filter(({ f, value }) => f === "read" || Number(value) >= 0, mix(adds, reads));
    const { ops } = interpret(limit(3000, gCounter), { seed: 7 });
    const share = ops.filter((op) => op.f === "add").length / ops.length;
    expect(share).toBeGreaterThan(0.3);
    expect(share).toBeLessThan(0.37);
  });
});

describe("limit", () => {
  const reads = repeat(() => ({ f: "read", value: null }));

  test.each([0, 1, 2, 17])("emits %i operations", (count) => {
    expect(interpret(limit(count, reads)).ops).toHaveLength(count);
  });

  test("once emits exactly one operation", () => {
    expect(interpret(once(reads)).ops).toHaveLength(1);
  });

  test("does not count log lines", () => {
    const { ops } = interpret(limit(2, phases(log("here we go"), reads)));
    expect(ops.map((op) => op.f)).toEqual(["log", "read", "read"]);
  });
});

describe("timeLimit", () => {
  const reads = clients(repeat(() => ({ f: "read", value: null })));

  test("invokes nothing at or after the deadline", async () => {
    await assert(
      property(integer(), integer({ min: 1, max: 100 }), integer({ min: 0, max: 5000 }), (seed, rate, ms) => {
        const run = timeLimit(milliseconds(ms), stagger(seconds(1 / rate), reads));
        const { ops } = interpret(run, { seed, concurrency: 3, latency: () => milliseconds(70) });
        expect(ops.filter(({ time }) => time >= milliseconds(ms))).toEqual([]);
      }),
    );
  });

  test("counts from the first operation, not from the first poll", () => {
    const run = timeLimit(seconds(5), phases(sleep(seconds(60)), stagger(seconds(1), reads)));
    const { ops } = interpret(run, { seed: 2 });
    expect(ops.at(0)?.time).toBe(seconds(60));
    expect(ops.at(-1)?.time).toBeGreaterThan(seconds(60));
    expect(ops.at(-1)?.time).toBeLessThan(seconds(65));
  });

  test("the next phase waits for an operation that outlasts the deadline", () => {
    const last = limit(1, clients(repeat(() => ({ f: "final", value: null }))));
    const { ops } = interpret(phases(timeLimit(seconds(1), reads), last), { latency: () => seconds(4) });
    expect(ops.map(({ time, f }) => [time / 1e9, f])).toEqual([
      [0, "read"],
      [4, "final"],
    ]);
  });

  test("busy clients continue until the deadline even if the next fault is due after it", () => {
    const faults = nemesis(
      stagger(
        seconds(1000),
        repeat(() => ({ f: "start", value: null })),
      ),
    );
    const run = timeLimit(seconds(10), any(faults, reads));
    const { ops } = interpret(run, { concurrency: 1, latency: () => seconds(3), seed: 1 });
    expect(ops.map(({ time, f }) => [time / 1e9, f]).sort()).toEqual([
      [0, "read"],
      [0, "start"],
      [3, "read"],
      [6, "read"],
      [9, "read"],
    ]);
  });

  test("ends exactly at the deadline", () => {
    const { end } = interpret(timeLimit(seconds(10), stagger(seconds(4), reads)), { seed: 1 });
    expect(end).toBe(seconds(10));
  });

  test("a duration of 0 emits nothing", () => {
    expect(interpret(timeLimit(0, reads)).ops).toEqual([]);
  });
});

describe("processLimit", () => {
  const reads = repeat(() => ({ f: "read", value: null }));

  test("ends once more processes than the limit have been available", () => {
    const { ops } = interpret(clients(processLimit(5, reads)), {
      concurrency: 2,
      latency: () => 1,
      outcome: () => "info",
    });
    // The run starts with processes 0 and 1. Each `info` adds another, and the sixth exceeds the limit.
    expect(new Set(ops.map(({ process }) => process)).size).toBeLessThanOrEqual(5);
    expect(ops.length).toBeGreaterThanOrEqual(3);
  });

  test("counts an available process even if it runs no operation", () => {
    const options = { concurrency: 4, latency: () => 1 };
    expect(interpret(limit(9, clients(processLimit(4, reads))), options).ops).toHaveLength(9);
    expect(interpret(limit(9, clients(processLimit(3, reads))), options).ops).toHaveLength(0);
  });

  test("never ends if no process is retired", () => {
    expect(interpret(limit(500, clients(processLimit(3, reads))), { concurrency: 3 }).ops).toHaveLength(500);
  });
});

describe("stagger", () => {
  const generate = repeat(() => ({ f: "generate", value: null }));

  function gaps(times: readonly number[]): number[] {
    return times.slice(1).map((time, i) => time - (times[i] ?? 0));
  }

  test("the first operation is due immediately, and every delay is in [0, 2·mean)", async () => {
    await assert(
      property(integer(), integer({ min: 1, max: 1e10 }), (seed, mean) => {
        const { ops } = interpret(limit(50, stagger(mean, generate)), { seed, concurrency: 1 });
        const times = ops.map((op) => op.time);
        expect(times[0]).toBe(0);
        expect(gaps(times).filter((gap) => gap < 0 || gap >= 2 * mean)).toEqual([]);
      }),
    );
  });

  test("delays are uniform over the four quarters of their range", () => {
    const mean = milliseconds(10);
    const { ops } = interpret(limit(8001, stagger(mean, generate)), { seed: 3 });
    const quarters = [0, 0, 0, 0];
    for (const gap of gaps(ops.map((op) => op.time))) {
      const quarter = Math.floor((gap / (2 * mean)) * 4);
      quarters[quarter] = (quarters[quarter] ?? 0) + 1;
    }
    // The standard deviation is 39, and five of them are allowed.
    for (const count of quarters) expect(Math.abs(count - 2000)).toBeLessThan(195);
  });

  test("a rate of 100/s gives about 2000 operations in 20 s, regardless of their latency", () => {
    for (const latency of [0, milliseconds(5), milliseconds(30)]) {
      const run = timeLimit(seconds(20), stagger(seconds(1 / 100), generate));
      const { ops } = interpret(run, { seed: 11, concurrency: 10, latency: () => latency });
      expect(Math.abs(ops.length - 2000)).toBeLessThan(5 * Math.sqrt(2000 / 3));
    }
  });

  test("does not catch up after a stall, like Maelstrom", () => {
    // The only thread hangs for 1 s in its first operation. The 100 operations due meanwhile are skipped.
    const run = timeLimit(seconds(2), stagger(milliseconds(10), generate));
    let isFirst = true;
    const latency = () => {
      const duration = isFirst ? seconds(1) : 0;
      isFirst = false;
      return duration;
    };
    const { ops } = interpret(clients(run), { seed: 5, concurrency: 1, latency });
    expect(ops.filter((op) => op.time === seconds(1)).length).toBeLessThan(5);
    expect(Math.abs(ops.length - 100)).toBeLessThan(40);
  });

  test("staggerEndless gives the same run as stagger, but polls only when an operation is due", () => {
    let polls = 0;
    const counted = repeat(() => {
      polls += 1;
      return { f: "generate", value: null };
    });
    // Most operations complete before the next one is due, and each completion triggers a poll.
    const options = { concurrency: 20, latency: () => milliseconds(5), operations: 100 };
    // Repeated polls draw the same numbers, so the operations do not depend on the number of polls.
    const run = (paced: Generator) => interpret(withRandom(Random.fromSeed(1), paced), options).ops;
    const ops = run(staggerEndless(milliseconds(10), counted));
    expect(polls).toBe(101);
    expect(run(stagger(milliseconds(10), counted))).toEqual(ops);
    expect(polls).toBeGreaterThan(300);
  });
});

describe("phases", () => {
  const write = repeat(() => ({ f: "write", value: 1 }));
  const read = repeat(() => ({ f: "read", value: null }));
  const stop = repeat(() => ({ f: "stop-partition", value: null }));

  test("a phase starts only after all operations of the previous one have completed", () => {
    const run = phases(limit(2, clients(write)), limit(1, nemesis(stop)), limit(2, clients(read)));
    const latencies: { readonly [thread: string]: number } = { 0: 30, 1: 10, nemesis: 5 };
    const latency = ({ thread }: Invocation) => latencies[thread] ?? 0;
    const { ops, end } = interpret(run, { concurrency: 2, latency });
    expect(ops.map(({ time, thread, f }) => [time, thread, f])).toEqual([
      [0, 0, "write"],
      [0, 1, "write"],
      [30, "nemesis", "stop-partition"],
      [35, 0, "read"],
      [35, 1, "read"],
    ]);
    expect(end).toBe(65);
  });

  test("emits nothing without phases, and skips empty ones", () => {
    expect(interpret(phases()).ops).toEqual([]);
    expect(interpret(phases(limit(0, write), limit(1, read), phases())).ops).toHaveLength(1);
  });
});

describe("flipFlop", () => {
  const start = repeat(() => ({ f: "start", value: null }));
  const stop = repeat(() => ({ f: "stop", value: null }));

  test("alternates, starting with the first generator", () => {
    expect(interpret(limit(5, flipFlop(start, stop))).ops.map((op) => op.f)).toEqual([
      "start",
      "stop",
      "start",
      "stop",
      "start",
    ]);
  });

  test("ends when the generator whose turn it is has been exhausted", () => {
    expect(interpret(flipFlop(limit(2, start), stop)).ops.map((op) => op.f)).toEqual([
      "start",
      "stop",
      "start",
      "stop",
    ]);
  });

  test("with stagger, starts immediately and toggles every 10 s on average, like Maelstrom's nemesis", () => {
    const faults = nemesis(stagger(seconds(10), flipFlop(start, stop)));
    const { ops } = interpret(timeLimit(seconds(10_000), faults), { seed: 4 });
    expect(ops[0]?.time).toBe(0);
    expect(ops.every((op, i) => op.f === (i % 2 === 0 ? "start" : "stop"))).toBe(true);
    expect(Math.abs(ops.length - 1000)).toBeLessThan(5 * Math.sqrt(1000 / 3));
  });
});

describe("mix", () => {
  const repeatOp = (f: string) => repeat(() => ({ f, value: null }));

  function countByF(ops: readonly { readonly f: string }[]): Record<string, number> {
    const counts: Record<string, number> = {};
    for (const { f } of ops) counts[f] = (counts[f] ?? 0) + 1;
    return counts;
  }

  test("each of the generators gets an equal share", () => {
    const { ops } = interpret(limit(6000, mix(repeatOp("write"), repeatOp("cas"), repeatOp("cas again"))), {
      seed: 1,
    });
    for (const count of Object.values(countByF(ops))) expect(Math.abs(count - 2000)).toBeLessThan(185);
  });

  test("drops exhausted generators, and continues until the last one ends", () => {
    const { ops } = interpret(
      mix(limit(3, repeatOp("a")), limit(500, repeatOp("b")), limit(1, repeatOp("c"))),
      { seed: 9 },
    );
    expect(countByF(ops)).toEqual({ a: 3, b: 500, c: 1 });
  });

  test("a pending generator keeps its turn", () => {
    const later = phases(sleep(seconds(1)), repeatOp("later"));
    const { ops } = interpret(limit(2000, mix(later, repeatOp("now"))), { seed: 2 });
    expect(Math.abs((countByF(ops).later ?? 0) - 1000)).toBeLessThan(115);
  });

  test("an empty mix emits nothing", () => {
    expect(interpret(mix()).ops).toEqual([]);
  });
});

describe("withRandom", () => {
  const numbers = (f: string) => repeat(({ random }) => ({ f, value: random.integer(1000) }));
  const workload = clients(
    withRandom(Random.fromSeed(42), stagger(1000, mix(numbers("read"), numbers("write")))),
  );
  const faults = nemesis(withRandom(Random.fromSeed(43), stagger(300, numbers("start"))));

  test("polling twice gives the same step", () => {
    const context = new ThreadPool(2).context(0, Random.fromSeed(1));
    const first = workload.op(context);
    expect(first.kind).toBe("invoke");
    const summarize = ({ kind, ...rest }: typeof first) => [kind, "op" in rest ? rest.op : null];
    expect(summarize(workload.op(context))).toEqual(summarize(first));
  });

  test("faults change neither the operations nor their times", () => {
    const operations = (generator: typeof workload) =>
      interpret(generator, { concurrency: 2, operations: 400, latency: () => 10 })
        .ops.filter((op) => op.thread !== "nemesis")
        .map(({ time, f, value }) => ({ time, f, value }))
        .slice(0, 60);
    expect(operations(any(workload, faults))).toEqual(operations(workload));
  });

  test("an operation does not depend on the latency of earlier ones", () => {
    const values = (latency: number) =>
      interpret(limit(50, workload), { concurrency: 2, latency: () => latency }).ops.map((op) => op.value);
    expect(values(1)).toEqual(values(5000));
  });

  test("each operation draws from a different stream", () => {
    const { ops } = interpret(limit(50, workload));
    expect(new Set(ops.map((op) => op.value)).size).toBeGreaterThan(40);
  });
});

import { parseTestArguments } from "@gossip-glomers/engine";
import fc from "fast-check";
import { expect, test } from "vitest";
import type { SweepOptions } from "../commands/sweep.ts";
import { drawRun, HARMS, type Harm } from "./swarm.ts";

const options: SweepOptions = {
  workload: "broadcast",
  subject: { kind: "module", file: "packages/broadcast", args: [] },
  seeds: 100,
  from: 1,
  shard: [1, 1],
  jobs: 1,
  nodeCounts: [1, 2, 3, 5, 25],
  harms: HARMS,
  maxLoss: 0.2,
  latenciesMs: [0, 10, 100],
  distributions: ["constant", "uniform", "exponential"],
  rates: [5, 60],
  timeLimitSeconds: 10,
  recoverySeconds: 7,
  maxFailures: 10,
  budgetSeconds: 30,
  store: "store",
  common: ["--key-count", "3"],
};

const draw = (seed: number, changes: Partial<SweepOptions> = {}) =>
  parseTestArguments(drawRun({ ...options, ...changes }, seed), []);

/** Which harms a seed's run has. */
function harmsOf(seed: number, changes: Partial<SweepOptions> = {}): Set<Harm> {
  const { nemesis, faults, loss, duplicate, reorderMs, slowMs } = draw(seed, changes);
  return new Set<Harm>([
    ...nemesis,
    ...faults,
    ...(loss > 0 ? (["loss"] as const) : []),
    ...(duplicate > 0 ? (["duplicate"] as const) : []),
    ...(reorderMs > 0 ? (["reorder"] as const) : []),
    ...(slowMs.size > 0 ? (["slow"] as const) : []),
  ]);
}

const SEEDS = Array.from({ length: 400 }, (_, seed) => seed);

test("every seed is a command line of glomers test that keeps to what the sweep was asked for", () => {
  fc.assert(
    fc.property(fc.nat(), fc.subarray([...HARMS]), (seed, harms) => {
      const run = draw(seed, { harms });
      expect(run).toMatchObject({
        workload: "broadcast",
        subject: { kind: "module", file: "packages/broadcast" },
        timeLimitSeconds: 10,
        keyCount: 3,
        seed: null,
      });
      expect(options.nodeCounts).toContain(run.nodes.length);
      expect(options.rates).toContain(run.rate);
      expect(options.latenciesMs).toContain(run.latencyMs);
      expect(run.recoverySeconds).toBe(7);
      expect(run.loss).toBeLessThanOrEqual(0.2);
      expect(harms).toEqual(expect.arrayContaining([...harmsOf(seed, { harms })]));
    }),
  );
});

test("one harm alone is always there", () => {
  for (const seed of SEEDS.slice(0, 50))
    expect(harmsOf(seed, { harms: ["loss"] })).toEqual(new Set(["loss"]));
});

test("each harm is there in about half of the runs, whatever else is", () => {
  const runs = SEEDS.map((seed) => harmsOf(seed, { nodeCounts: [5] }));
  for (const harm of HARMS) {
    const having = runs.filter((harms) => harms.has(harm));
    expect(Math.abs(having.length - 200), harm).toBeLessThan(50);
    for (const other of HARMS.filter((one) => one !== harm)) {
      const both = having.filter((harms) => harms.has(other)).length;
      expect(Math.abs(both - having.length / 2), `${harm} and ${other}`).toBeLessThan(40);
    }
  }
});

test("every node count, rate, latency and distribution is drawn", () => {
  const runs = SEEDS.slice(0, 50).map((seed) => draw(seed));
  expect(new Set(runs.map(({ nodes }) => nodes.length))).toEqual(new Set(options.nodeCounts));
  expect(new Set(runs.map(({ rate }) => rate))).toEqual(new Set(options.rates));
  expect(new Set(runs.map(({ latencyMs }) => latencyMs))).toEqual(new Set(options.latenciesMs));
  expect(new Set(runs.map(({ latencyDistribution }) => latencyDistribution)).size).toBe(3);
});

test("forbidding one harm leaves the others as they were", () => {
  const without = HARMS.filter((harm) => harm !== "loss");
  for (const seed of SEEDS.slice(0, 100)) {
    const all = harmsOf(seed);
    all.delete("loss");
    expect(harmsOf(seed, { harms: without })).toEqual(all);
  }
});

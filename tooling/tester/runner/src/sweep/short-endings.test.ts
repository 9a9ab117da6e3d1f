import { parseTestArguments, selectWorkload } from "@gossip-glomers/engine";
import { expect, test } from "vitest";
import { type Ending, ShortEndings } from "./short-endings.ts";

/** Counts how many of 100 seeds get a short ending, after runs with the given endings. */
function countShortSeeds(workload: string, earlier: readonly Ending[]): number {
  const options = parseTestArguments(["-w", workload, "--module", "any", "--concurrency", "2n"]);
  const endings = new ShortEndings(selectWorkload(workload));
  for (const ending of earlier) endings.add(ending, true);
  const seeds = Array.from({ length: 100 }, (_, seed) => seed);
  return seeds.filter((seed) => endings.shouldTry({ options, seed })).length;
}

test("once a run has passed, most seeds but not all get a short ending", () => {
  expect(countShortSeeds("lin-kv", [])).toBe(0);
  expect(countShortSeeds("lin-kv", ["full"])).toBeGreaterThan(80);
  expect(countShortSeeds("lin-kv", ["full"])).toBeLessThan(100);
});

test("short endings stop if many runs had to be repeated", () => {
  expect(countShortSeeds("lin-kv", ["full", "short", "repeated"])).toBe(0);
});

test("a workload that tests convergence keeps its whole recovery", () => {
  expect(countShortSeeds("broadcast", ["full"])).toBe(0);
});

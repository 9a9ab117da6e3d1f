import type { DatumRecord, Operation } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { describeOperations, describeSettings } from "./describe-run.ts";
import { countOperations } from "./run-figures.ts";

function describeResults(results: DatumRecord, history: readonly Operation[] = []): string {
  return describeOperations(countOperations(results, history), results["valid?"] === true);
}

/** Results with five `ok` operations. */
function createResults({ valid, crashes }: { valid: boolean; crashes: number }): DatumRecord {
  return {
    "valid?": valid,
    stats: {
      count: 5 + crashes,
      "ok-count": 5,
      "fail-count": 0,
      "info-count": crashes,
      "by-f": { crash: { "info-count": crashes } },
    },
  };
}

test("does not say that the operations of an invalid run succeeded", () => {
  expect(describeResults(createResults({ valid: false, crashes: 0 }))).toBe("all 5 operations returned ok");
});

test("does not count declared errors against the operations that succeeded", () => {
  const results = {
    "valid?": true,
    stats: { count: 102, "ok-count": 60, "fail-count": 40, "info-count": 2 },
    availability: { "ok-fraction": 0.9019608 },
  };
  expect(countOperations(results, []).declaredErrors).toBe(32);
  expect(describeResults(results)).toBe("60 of 102 operations returned ok");
});

test("counts an unfinished operation, but not a finished one that the results omit, as in the final phase", () => {
  const results = createResults({ valid: true, crashes: 0 });
  const invocation: Operation = { index: 0, time: 0, type: "invoke", process: 0, f: "read", value: null };
  const history = Array.from({ length: 8 }, (): Operation[] => [
    invocation,
    { ...invocation, type: "ok" },
  ]).flat();
  expect(describeResults(results, history)).toBe("all 5 operations succeeded");
  expect(describeResults(results, [...history, invocation])).toBe("5 of 6 operations succeeded");
});

test("does not count the planned crashes of clients as operations", () => {
  expect(describeResults(createResults({ valid: true, crashes: 2 }))).toBe("all 5 operations succeeded");
  expect(describeResults(createResults({ valid: false, crashes: 1 }))).toBe("all 5 operations returned ok");
});

test("prints a loss rate without a rounding error", () => {
  const header = {
    kind: "run",
    version: 1,
    workload: "echo",
    nodes: ["n0"],
    clock: "virtual",
    seed: 1,
    keyOrder: "maelstrom",
  } as const;
  expect(describeSettings({ ...header, options: { loss: 0.07 } })).toBe("echo on 1 node, 7 % message loss");
});

test.each([
  [["0s n0 broadcast 7", "0-1s cut n0"], "scripted operations"],
  [["0-1s cut n0"], "60 s at 5 operations/s"],
])("the settings of the script %j give a rate only if the workload made the operations", (script, load) => {
  const header = {
    kind: "run",
    version: 1,
    workload: "broadcast",
    nodes: ["n0", "n1"],
    clock: "virtual",
    seed: 1,
    keyOrder: "maelstrom",
    options: { "time-limit": 60, rate: 5, script },
  } as const;
  expect(describeSettings(header)).toBe(`broadcast on 2 nodes, ${load}`);
});

/** Every host must behave as the Node that runs these tests does, or refuse the call by name. */
import { afterAll, expect, test } from "vitest";
import { runCode } from "../../../../playground/test/run-code.ts";
import { listDifferences } from "./compare.ts";
import { runInHost, runInPlayground } from "./run-probes.ts";

const NODE = process.execPath;

// The playground's worker raises this for its whole thread.
const { stackTraceLimit } = Error;
afterAll(() => {
  Error.stackTraceLimit = stackTraceLimit;
});

test.each(["function", "shared", "isolated"] as const)("the %s host matches Node", async (host) => {
  expect(await listDifferences(NODE, host, (codes) => runInHost(NODE, host, codes))).toEqual([]);
});

test("the playground's evaluator matches Node", async () => {
  expect(await listDifferences(NODE, "playground", (codes) => runInPlayground(runCode, codes))).toEqual([]);
});

/** The playground must behave as the Node that runs these tests does, or refuse the call by name. */

import { listDifferences, runInPlayground } from "@gossip-glomers/cli/testing/conformance";
import { runCode } from "@gossip-glomers/playground/testing";
import { afterAll, expect, test } from "vitest";

// The playground's worker raises this for its whole thread.
const { stackTraceLimit } = Error;
afterAll(() => {
  Error.stackTraceLimit = stackTraceLimit;
});

test("the playground's evaluator matches Node", async () => {
  expect(
    await listDifferences(process.execPath, "playground", (codes) => runInPlayground(runCode, codes)),
  ).toEqual([]);
});

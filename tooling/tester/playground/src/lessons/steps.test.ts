/** Every step must begin with the mistake that its lesson is about. `grading.slow.test.ts` tests the solutions. */

import { phrase } from "@gossip-glomers/diagnostics";
import { ANY_NUMBER, ANY_WORD, regex, toPattern } from "@gossip-glomers/diagnostics/testing";
import type { RunResponse } from "@gossip-glomers/report/play";
import { expect, test } from "vitest";
import { FULL_MESH, STARTER_FAILURES } from "../../test/expected-failures.ts";
import { editSolution, runStep } from "../../test/run-in-node.ts";
import { describeFailure, explainViolatedLimit } from "./grading.ts";
import { getStarterCode } from "./sources.ts";
import { STEPS } from "./steps.ts";

/** Returns why a run fails, with the cause of a violated limit, or null if it passes. */
function explainFailure(response: RunResponse): string | null {
  const limit = explainViolatedLimit(response);
  return limit === null ? describeFailure(response) : `${limit.headline} ${limit.because}`;
}

test.each(STEPS)("the starter code of step $id falls short as its lesson says", async (step) => {
  const response = await runStep(step.id, getStarterCode(step));
  const missed =
    response.kind === "finished" ? response.limits.find(({ violation }) => violation !== null) : null;
  expect(explainFailure(response) ?? missed?.violation).toMatch(STARTER_FAILURES[step.id] ?? /^$/);
});

test("in step 3e, a full mesh passes too", async () => {
  expect(explainFailure(await runStep("3e", editSolution("3e", ...FULL_MESH)))).toBeNull();
});

test("in step 3e, a batch that is never emptied is blamed, and not the batching interval", async () => {
  const code = editSolution("3e", ...FULL_MESH, ["batches.clear();", ""]);
  expect(explainFailure(await runStep("3e", code))).toMatch(
    toPattern(
      phrase("value-sent-repeatedly", { from: ANY_WORD, to: ANY_WORD, value: ANY_NUMBER, count: ANY_NUMBER }),
    ),
  );
});

test("in step 3e, a batching interval that is too short is blamed", async () => {
  const code = editSolution("3e", ...FULL_MESH, ["_MS = 1000", "_MS = 100"]);
  expect(explainFailure(await runStep("3e", code))).toMatch(
    regex`${phrase("advice-batch-values")}|${phrase("advice-batch-longer")}`,
  );
});

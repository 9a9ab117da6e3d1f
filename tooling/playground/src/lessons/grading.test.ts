/** Each step must reject a plausible wrong solution, for the right reason, and accept its own. */
import { expect, test } from "vitest";
import { WRONG_SOLUTIONS } from "../../test/expected-failures.ts";
import { editSolution, runWorkspace } from "../../test/run-in-node.ts";
import { getNumberOption, withOption } from "../workspace/options.ts";
import { createWorkspace } from "../workspace/workspace.ts";
import { describeGradingFailure, listGradingRuns } from "./grading.ts";
import { getStep, STEPS } from "./steps.ts";

/** Keeps the suite quick: about a tenth of an official run, or a thousand operations. */
function shorten(options: string): string {
  return withOption(options, "--time-limit", getNumberOption(options, "--rate", 0) >= 1000 ? "1" : "2");
}

/** Makes the short run, the hard runs and one shortened official run. Returns the first failure, or null. */
async function grade(stepId: string, code: string): Promise<string | null> {
  const step = getStep(stepId);
  const workspace = { ...createWorkspace(step), code };
  for (const run of listGradingRuns(step).slice(0, -1)) {
    const settings = {
      options: run.kind === "official" ? shorten(run.options) : run.options,
      seed: run.seed,
    };
    const response = await runWorkspace({ ...workspace, ...settings }, { isGrading: true });
    const failure = describeGradingFailure(run, response);
    if (failure !== null) return failure;
  }
  return null;
}

test.each(STEPS)("step $id accepts its solution", async ({ id }) => {
  expect(await grade(id, editSolution(id))).toBeNull();
});

test.each(WRONG_SOLUTIONS)("step $step rejects a node that $mistake", async ({ step, edits, failure }) => {
  expect(await grade(step, editSolution(step, ...edits))).toMatch(failure);
});

test("every step has a wrong solution", () => {
  expect(new Set(WRONG_SOLUTIONS.map(({ step }) => step))).toEqual(new Set(STEPS.map(({ id }) => id)));
});

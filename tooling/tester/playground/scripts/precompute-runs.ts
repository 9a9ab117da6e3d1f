import { prepareRun } from "../src/editor/prepare-run.ts";
import { getStep } from "../src/lessons/steps.ts";
import type { PrecomputedRun } from "../src/state/displayed-run.ts";
import { simulate } from "../src/worker/simulate.ts";
import { createWorkspace } from "../src/workspace/workspace.ts";

/** A first visit opens step 1, or follows its link to 3c. */
const PRECOMPUTED_STEPS = ["1", "3c"];

/**
 * Runs the starter code of `PRECOMPUTED_STEPS`, so that the page can show a result before its worker has
 * started.
 */
export async function precomputeRuns(): Promise<readonly PrecomputedRun[]> {
  const runs: PrecomputedRun[] = [];
  for (const id of PRECOMPUTED_STEPS) {
    const workspace = createWorkspace(getStep(id));
    const request = prepareRun(workspace);
    const response = request.kind === "stopped" ? request : await simulate(request, () => {});
    if (response.kind === "stopped") throw new Error(`step ${id}: ${response.headline} ${response.because}`);
    runs.push({ workspace, response });
  }
  return runs;
}

/**
 * Chooses the *baseline*: the node that a step is compared with. Step 5c aims to send fewer messages than the
 * user's solution of 5b, or than ours if the user has none. `@gossip-glomers/challenges` makes the
 * comparison, as it does in the terminal.
 */
import { getOfficialLimits } from "@gossip-glomers/report/play";
import type { SavedWork } from "../workspace/saved-work.ts";
import type { Workspace } from "../workspace/workspace.ts";
import { getSolution, isStarterCode } from "./sources.ts";
import { getStep, type Step } from "./steps.ts";

export interface BaselineNode {
  /** Where the code comes from, such as `our 5b`. */
  readonly name: string;
  readonly code: string;
  /** Whether the workspace has the same code. */
  readonly isSameProgram: boolean;
}

/** Returns null if the step is not compared with another. */
function findBaselineStep(stepId: string): Step | null {
  const limit = getOfficialLimits(stepId).find((requirement) => "lessThanPart" in requirement);
  return limit === undefined ? null : getStep(limit.lessThanPart);
}

/**
 * Returns the user's oldest solution of the baseline step that differs from the current code, or else the
 * oldest. A later, better solution of 5b therefore does not make 5c harder.
 */
export function findOwnBaseline({ step: stepId, code }: Workspace, saved: SavedWork): Workspace["baseline"] {
  const step = findBaselineStep(stepId);
  const solutions = step === null ? [] : saved.listPassedCode(step);
  return solutions.find((solution) => solution !== code) ?? solutions[0];
}

export function findBaselineNode({ step: stepId, code, baseline }: Workspace): BaselineNode | null {
  const baselineStep = findBaselineStep(stepId);
  if (baselineStep === null) return null;
  const baselineCode = baseline ?? getSolution(baselineStep);
  // The starter code is our solution of the previous step, so treat all released versions of it as equal.
  const step = getStep(stepId);
  const isSameProgram =
    code === baselineCode || (isStarterCode(step, code) && isStarterCode(step, baselineCode));
  const name = baseline === undefined ? `our ${baselineStep.id}` : baselineStep.id;
  return { name, code: baselineCode, isSameProgram };
}

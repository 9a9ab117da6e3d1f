/**
 * The node that a step is compared with. Step 5c aims to send fewer messages than the user's 5b solution, or else
 * than ours. `@gossip-glomers/challenges` decides the comparison, as it does in the terminal.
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

/** Prefers the first solution that differs from the code, so that solving 5b again does not raise the bar. */
export function findOwnBaseline({ step: stepId, code }: Workspace, saved: SavedWork): Workspace["baseline"] {
  const step = findBaselineStep(stepId);
  const solutions = step === null ? [] : saved.listPassedCode(step);
  return solutions.find((solution) => solution !== code) ?? solutions[0];
}

export function findBaselineNode({ step: stepId, code, baseline }: Workspace): BaselineNode | null {
  const baselineStep = findBaselineStep(stepId);
  if (baselineStep === null) return null;
  const baselineCode = baseline ?? getSolution(baselineStep);
  // The starter code is our solution of the previous step, in any release's version.
  const step = getStep(stepId);
  const isSameProgram =
    code === baselineCode || (isStarterCode(step, code) && isStarterCode(step, baselineCode));
  const name = baseline === undefined ? `our ${baselineStep.id}` : baselineStep.id;
  return { name, code: baselineCode, isSameProgram };
}

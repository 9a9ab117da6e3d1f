/** The node that a step must beat. Step 5c must send fewer messages than the user's 5b solution, or else than ours. */
import { getOfficialLimits } from "@gossip-glomers/report/play";
import type { SavedWork } from "../workspace/saved-work.ts";
import type { Workspace } from "../workspace/workspace.ts";
import { getSolution, isSolution } from "./sources.ts";
import { getStep, type Step } from "./steps.ts";

/** Returns null if the step has no limit that is relative to another step. */
export function findBaselineStep(stepId: string): Step | null {
  const limit = getOfficialLimits(stepId).find((requirement) => "lessThanPart" in requirement);
  return limit === undefined ? null : getStep(limit.lessThanPart);
}

export function findOwnBaseline(stepId: string, saved: SavedWork): Workspace["baseline"] {
  const step = findBaselineStep(stepId);
  return step === null ? undefined : (saved.loadSolvedCode(step) ?? undefined);
}

export function findBaselineSource({ step: stepId, code, baseline }: Workspace): string | null {
  const step = findBaselineStep(stepId);
  if (step === null) return null;
  // If the code is one of our 5b solutions, use it as its own baseline. Otherwise an earlier release's 5b
  // would pass 5c, because it sends fewer messages than the current 5b.
  return baseline ?? (isSolution(step, code) ? code : getSolution(step));
}

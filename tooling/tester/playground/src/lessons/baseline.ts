import { getOfficialLimits } from "@gossip-glomers/report/play";
import { savedWork } from "../workspace/saved-work.ts";
import { getSolution, isSolution } from "./sources.ts";
import { getStep } from "./steps.ts";

/**
 * Returns the source of the node that a step must beat, or null if it has no relative limit. Step 5c must
 * send fewer messages than the user's 5b solution, or than ours if they have none.
 */
export function findBaselineSource(stepId: string, code: string): string | null {
  const limit = getOfficialLimits(stepId).find((requirement) => "lessThanPart" in requirement);
  if (limit === undefined) return null;
  const baseline = getStep(limit.lessThanPart);
  // If the code is one of our 5b solutions, use it as its own baseline. Otherwise an earlier release's 5b
  // would pass 5c, because it sends fewer messages than the current 5b.
  const ourSolution = isSolution(baseline, code) ? code : getSolution(baseline);
  return savedWork.loadSolvedCode(baseline) ?? ourSolution;
}

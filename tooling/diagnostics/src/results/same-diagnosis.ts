/**
 * Decides whether two runs show the same bug, so that shrinking does not switch to a different one.
 *
 * Nodes, values and counts differ between runs of one bug, but the cause and the headline's id do not.
 */

import type { Finding } from "../finding/finding.ts";
import { getTraits } from "../finding/traits.ts";

/** Compares causes, or symptoms if the original has no known cause. The candidate may then reveal one. */
export function hasSameDiagnosis(original: Finding, candidate: Finding): boolean {
  const hasSameKind = original.kind === candidate.kind;
  if (original.signature !== undefined) return hasSameKind && original.signature === candidate.signature;
  // If a small run's only value is missing, the finding's kind changes to "nothing was read". Accept that
  // too.
  const isNothingRead = getTraits(candidate).absence === "read";
  return (hasSameKind || isNothingRead) && identifySymptom(original) === identifySymptom(candidate);
}

/** Includes `symptom`, because a model uses the same headlines for all bugs. */
function identifySymptom({ story, symptom }: Finding): string {
  return JSON.stringify([story.phrases.headline.id, symptom]);
}

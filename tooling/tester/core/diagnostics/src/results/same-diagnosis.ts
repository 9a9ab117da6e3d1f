/**
 * Decides whether two runs show the same bug, so that shrinking does not switch to a different one.
 *
 * Nodes, values and counts differ between runs of one bug, but the cause and the headline's id do not.
 */

import type { Finding } from "../finding/finding.ts";
import { getTraits } from "../finding/traits.ts";

/**
 * Whether both findings have the same cause. If the original's cause is unknown, compares symptoms instead,
 * even if the candidate names a cause.
 */
export function hasSameDiagnosis(original: Finding, candidate: Finding): boolean {
  const hasSameKind = original.kind === candidate.kind;
  if (original.signature !== undefined) return hasSameKind && original.signature === candidate.signature;
  // Shrinking may remove all values except the missing value. Reads are then empty, and the finding's kind
  // changes to "nothing was read". Accept that kind too.
  const isNothingRead = getTraits(candidate).absence === "read";
  return (hasSameKind || isNothingRead) && identifySymptom(original) === identifySymptom(candidate);
}

/**
 * Returns a key for comparing symptoms, normally the headline's id. A model violation uses `symptom` instead.
 * Its headline says nothing about the bug, and depends only on whether we can list the allowed outcomes.
 */
function identifySymptom({ story, symptom }: Finding): string {
  return JSON.stringify(symptom ?? story.phrases.headline.id);
}

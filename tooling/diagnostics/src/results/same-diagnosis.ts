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
  // In a shrunk run, the missing value may be the only value, so the finding's kind becomes "nothing was
  // read". Treat that as the same kind.
  const isNothingRead = getTraits(candidate).absence === "read";
  return (hasSameKind || isNothingRead) && identifySymptom(original) === identifySymptom(candidate);
}

/**
 * Returns a key for comparing symptoms, normally the headline's id. Model violations use `symptom` instead,
 * because their headline does not identify the bug. It only reflects whether we can list the outcomes that
 * the model allows.
 */
function identifySymptom({ story, symptom }: Finding): string {
  return JSON.stringify(symptom ?? story.phrases.headline.id);
}

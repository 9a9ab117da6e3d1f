/**
 * Decides whether two runs show the same bug, so that a shrinker does not wander off to another one.
 *
 * Nodes, values and counts differ between two runs of one bug. Its cause does not, and neither does the sentence that
 * states its symptom.
 */

import type { Finding } from "../finding/finding.ts";
import { getTraits } from "../finding/traits.ts";

/** If the original names no cause, the candidate must have its symptom, and may well reveal a cause for that. */
export function hasSameDiagnosis(original: Finding, candidate: Finding): boolean {
  const hasSameKind = original.kind === candidate.kind;
  if (original.signature !== undefined) return hasSameKind && original.signature === candidate.signature;
  // If the missing value is the only one of a small run, nothing at all was read, and the kind says that instead.
  const isNothingRead = getTraits(candidate).absence === "read";
  return (hasSameKind || isNothingRead) && identifySymptom(original) === identifySymptom(candidate);
}

/** A model words all its headlines alike, so it names the symptom as well. */
function identifySymptom({ story, symptom }: Finding): string {
  return JSON.stringify([story.phrases.headline.id, symptom]);
}

/** Decides whether a finding explains why a failure happened, or only shows its symptom. */
import type { Finding } from "./finding.ts";
import type { FindingKind } from "./kinds.ts";
import { getTraits } from "./traits.ts";

/**
 * Whether the trace proves the cause of a finding's first case. If not, the report shows only the symptom.
 */
export function hasProvenCause(finding: Finding): boolean {
  const { kind, signature, story } = finding;
  const isBasicProblem = getTraits(finding).question !== null;
  const namesSourceLine = story.failedAt !== undefined;
  const blamesOtherStep = story.steps.some(({ isRootCause, isWrong }) => isRootCause && !isWrong);
  if (isBasicProblem || namesSourceLine || blamesOtherStep) return true;
  // The node's error reply states the cause.
  if (kind === "echo-refused") return true;
  return namesCause(kind, signature);
}

/**
 * Whether the signature identifies a cause. An invariant's signature is just its name, which says what failed
 * but not why.
 */
export function namesCause(kind: FindingKind, signature: string | undefined): boolean {
  return signature !== undefined && kind !== "broken-invariant";
}

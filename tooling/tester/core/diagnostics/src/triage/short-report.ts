import { hasFaults, type Run } from "@gossip-glomers/trace";
import type { Finding } from "../finding/finding.ts";
import type { FindingKind } from "../finding/kinds.ts";
import { getTraits } from "../finding/traits.ts";
import { accountsFor } from "./consequences.ts";

/** Lists the errors besides `lead`, skipping consequences and duplicates of earlier errors. */
export function listIndependentErrors(lead: Finding, findings: readonly Finding[]): readonly Finding[] {
  const earlier = [lead];
  const independent: Finding[] = [];
  for (const finding of findings) {
    if (finding === lead || finding.severity !== "error" || getTraits(finding).absence === "read") continue;
    if (!earlier.some((other) => accountsFor(other, finding))) independent.push(finding);
    earlier.push(finding);
  }
  return independent;
}

/**
 * The short report omits these kinds from its list of warnings. The first five already appear beside the top
 * finding. The rest concern the test rather than a node.
 */
const UNLISTED_WARNINGS: readonly FindingKind[] = [
  "data-race",
  "linearizable-without-cas",
  "repeated-error",
  "uncaught-error",
  "verdicts-differ",
  "busy-machine",
  "idle-partitions",
  "unchecked-model",
  "undecided",
  "untold",
];

/**
 * Lists the warnings about nodes, one per kind. Skips warnings that repeat the top finding (`lead`), and
 * warnings that correct nodes also trigger.
 */
export function listNodeWarnings(run: Run, lead: Finding, findings: readonly Finding[]): readonly Finding[] {
  const seenKinds = new Set([lead.kind, ...UNLISTED_WARNINGS]);
  const warnings: Finding[] = [];
  for (const finding of findings) {
    const { absence, isAboutCheck, isRoutineWarning } = getTraits(finding);
    if (finding.severity !== "warning" || seenKinds.has(finding.kind) || isAboutCheck) continue;
    if (isRoutineWarning && hasFaults(run)) continue;
    const isNothingChecked = absence === "read";
    const repeatsLead = absence !== null && absence === getTraits(lead).absence;
    if (isNothingChecked || repeatsLead) continue;
    seenKinds.add(finding.kind);
    warnings.push(finding);
  }
  return warnings;
}

/**
 * Decides whether a run counts as a failure, and names its *cause*.
 *
 * The checkers' anomalies decide whether the run failed. The cause is the kind of the first error finding,
 * and sweeps treat two failures with the same cause as the same bug.
 */

import { hasEndedInStorm } from "@gossip-glomers/challenges";
import type { AnomalyKind } from "@gossip-glomers/checkers";
import { type Finding, getTraits, isReasonForVerdict } from "@gossip-glomers/diagnostics";
import type { RunOutcome, UnexplainedOutcome } from "@gossip-glomers/engine";
import { hasFaults } from "@gossip-glomers/trace";

/** A run with fewer successful operations than this may be inconclusive purely by chance. */
const MIN_SUCCESSES = 50;

/**
 * The anomalies that a correct node can have if an injected fault makes it unavailable. A missed
 * `--availability` is not among them, because the user has stated how much unavailability is acceptable.
 */
const UNAVAILABILITY: readonly AnomalyKind[] = ["never-ok", "nothing-checked", "silence", "unanswered-type"];

/**
 * Returns the cause of a failure, or null if the run is valid or inconclusive.
 *
 * @param options.mayBeUnavailable - whether to also return null if the nodes were merely unavailable. By
 * default, that is allowed if the run had faults.
 */
export function findFailureCause(
  outcome: RunOutcome,
  { mayBeUnavailable = hasRunFaults(outcome) }: { readonly mayBeUnavailable?: boolean } = {},
): string | null {
  if (!countsAsFailure(outcome, mayBeUnavailable)) return null;
  if (outcome.kind === "crashed") return "crash";
  const [first] = listErrorFindings(outcome);
  if (first?.kind === "broken-invariant") return `${first.kind}: ${first.signature}`;
  return first?.kind ?? "invalid";
}

function countsAsFailure(outcome: UnexplainedOutcome, mayBeUnavailable: boolean): boolean {
  if (outcome.kind === "crashed") return true;
  // Ignore a run that a message storm cut short. Its errors may only be due to the early end.
  if (hasEndedInStorm(outcome)) return false;
  const { valid, listAnomalies } = outcome.judged;
  const anomalies = listAnomalies().filter(({ isTolerated }) => !isTolerated);
  const kinds = anomalies.map(({ kind }) => kind);
  if (kinds.length === 0) return valid === false;
  const isOnlyUnavailable = kinds.every((kind) => UNAVAILABILITY.includes(kind));
  if (!mayBeUnavailable || !isOnlyUnavailable) return true;
  // A fault can make every operation of one type fail, even while many others succeed.
  if (kinds.includes("never-ok") && !kinds.includes("silence")) return false;
  // A fault explains any other unavailability only if few operations succeeded.
  return countSucceeded(outcome) >= MIN_SUCCESSES;
}

/** Returns the crash signature if the whole run or a single node crashed. Returns null for other failures. */
export function findCrashSignature(outcome: RunOutcome): string | null {
  if (outcome.kind === "crashed") return outcome.signature ?? null;
  const [first] = listErrorFindings(outcome);
  return first?.kind === "exited" ? (first.signature ?? null) : null;
}

/**
 * Builds a name from the failure's cause, plus the signature for a crash. A sweep shrinks only one failure
 * per name.
 */
export function nameFailure(cause: string, outcome: RunOutcome): string {
  const signature = findCrashSignature(outcome);
  return signature === null ? cause : `${cause}, ${signature}`;
}

/**
 * A more lenient `findFailureCause` for a sweep's random runs. If few operations succeeded, unavailability is
 * no failure even without injected faults. A slow network or the first leader election can make every
 * operation of one type fail by chance.
 */
export function findSweepFailureCause(outcome: RunOutcome): string | null {
  const mayBeUnavailable = hasRunFaults(outcome) || countSucceeded(outcome) < MIN_SUCCESSES;
  return findFailureCause(outcome, { mayBeUnavailable });
}

/** Whether the run's first error says that some operation type never succeeded. */
export function isNoSuccess(outcome: RunOutcome): boolean {
  const kind = listErrorFindings(outcome)[0]?.kind;
  return (kind === "never-ok" || kind === "unexpected-exception") && !hasEndedInStorm(outcome);
}

/**
 * Maps each warning kind to the headline of its first warning. Skips routine warnings that correct nodes also
 * get.
 */
export function listNotableWarnings(outcome: RunOutcome): ReadonlyMap<string, string> {
  const findings = outcome.kind === "crashed" ? [] : outcome.judged.findings;
  const warnings = findings.filter(
    (finding) => finding.severity === "warning" && !getTraits(finding).isRoutineWarning,
  );
  return new Map(warnings.toReversed().map(({ kind, story }) => [kind, story.headline]));
}

function listErrorFindings(outcome: RunOutcome): readonly Finding[] {
  if (outcome.kind === "crashed") return [];
  return outcome.judged.findings.filter(isReasonForVerdict);
}

function countSucceeded(outcome: UnexplainedOutcome): number {
  return outcome.kind === "judged"
    ? outcome.judged.run.history.filter(({ type }) => type === "ok").length
    : 0;
}

function hasRunFaults(outcome: RunOutcome): boolean {
  return outcome.kind === "judged" && hasFaults(outcome.judged.run);
}

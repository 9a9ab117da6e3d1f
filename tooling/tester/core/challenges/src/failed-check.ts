/** Finds the check that a run has failed. */
import { type Anomaly, hasFlood, isWrongAnswer } from "@gossip-glomers/checkers";
import type { UnexplainedOutcome } from "@gossip-glomers/engine/data";
import type { Check } from "./conditions.ts";

/** A node that crashes, or whose replies are malformed, also fails other checks. Reports lead with these causes. */
const ROOT_CAUSES: readonly Anomaly["check"][] = [
  "deadlock",
  "exit",
  "bad-output",
  "altered-step",
  "unanswered-type",
];

/**
 * Returns null if the failure proves nothing about the nodes: a checker could not decide, or virtual time could
 * not run the program.
 */
export function findFailedCheck(outcome: UnexplainedOutcome): Check | null {
  if (outcome.kind === "crashed") {
    if (outcome.realTimeNeed !== undefined) return null;
    return outcome.isStorm === true ? "storm" : "stopped";
  }
  const { fatalMistake, listAnomalies } = outcome.judged;
  if (fatalMistake === "exit") return "exit";
  const anomalies = listAnomalies();
  const reasons = anomalies.filter(({ isTolerated }) => !isTolerated);
  const rootCause = reasons.find(({ check }) => ROOT_CAUSES.includes(check));
  if (rootCause !== undefined) return rootCause.check;
  // A storm explains late and missing replies, but no wrong answer.
  if (hasEndedInStorm(outcome) && !reasons.some(isWrongAnswer)) return "storm";
  if (fatalMistake === "broken handler") return "unanswered-type";
  const reason = reasons[0] ?? anomalies.find(({ kind }) => kind === "nothing-checked");
  return reason?.check ?? null;
}

/** Whether the run was stopped before its verdict, and had a message storm. */
export function hasEndedInStorm(outcome: UnexplainedOutcome): boolean {
  if (outcome.kind === "crashed") return false;
  const { interrupted, wasSuspended, run } = outcome.judged;
  return interrupted !== null && wasSuspended !== true && hasFlood(run);
}

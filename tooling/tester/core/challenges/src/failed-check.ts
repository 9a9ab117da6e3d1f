/** Finds a check that a run has failed. `headline-condition.ts` chooses among several, once the run is explained. */
import { hasFlood, isWrongAnswer } from "@gossip-glomers/checkers";
import type { UnexplainedOutcome } from "@gossip-glomers/engine/data";
import type { Check } from "./conditions.ts";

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

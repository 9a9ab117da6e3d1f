/**
 * Warns about unanswered requests in a passing part. They do not fail it, because a timeout is consistent
 * with any history.
 */

import { nameRun } from "@gossip-glomers/challenges";
import { describeUnansweredRequests, render } from "@gossip-glomers/diagnostics";
import { describeMessage, type ResultFinding } from "@gossip-glomers/report/terminal";
import type { ExecutedRun } from "@gossip-glomers/runner/parts/execute-plan";

/** Describes the first run with unanswered requests. Skips inconclusive extra tests. */
export function warnOfUnansweredRequests(runs: readonly ExecutedRun[]): ResultFinding | null {
  for (const { planned, run, evidence } of runs) {
    if (run.outcome.kind === "crashed" || evidence.inconclusiveReason !== undefined) continue;
    const [total, ...circumstances] = describeUnansweredRequests(run.outcome.judged.run);
    if (total === undefined) continue;
    const place = planned.kind === "official" ? "" : `In the ${nameRun(planned.name)}, `;
    const warning = describeMessage("unanswered-requests", place + render(total));
    return { ...warning, severity: "warning", cause: render(circumstances) };
  }
  return null;
}

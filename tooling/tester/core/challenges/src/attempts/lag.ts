/**
 * Decides whether a real process has stopped replicating, or just needs a longer recovery period. Waiting for
 * a full recovery would be slow, so we compare the process with the same run in virtual time.
 */
import { describeLoggedErrors } from "@gossip-glomers/diagnostics";
import type { RunResult } from "@gossip-glomers/engine/data";
import { involvesClient, type Run, typeOf } from "@gossip-glomers/trace";
import { findRecovery } from "../recovery.ts";
import { SHORT_RECOVERY_SECONDS } from "./real-time-facts.ts";

/**
 * The recovery period of the virtual-time run that we compare the process with. It is half as long as the
 * process's, to leave a margin, because real timers fire at different moments.
 */
export const PACE_RECOVERY_SECONDS: number = SHORT_RECOVERY_SECONDS / 2;

/**
 * Whether the failed process did worse than the same program in virtual time. If so, the process has a real
 * problem, and was not merely cut off by the short recovery period.
 */
export function lagsBehind(process: Run, virtual: Pick<RunResult, "run" | "valid">): boolean {
  if (virtual.valid === true) return true;
  const virtualErrors = listErrors(virtual.run);
  if (listErrors(process).some((error) => !virtualErrors.includes(error))) return true;
  // Ignore error replies, because they depend on the schedule.
  const sentTypes = new Set(["error", ...listSentTypes(process, Number.POSITIVE_INFINITY)]);
  return listSentTypes(virtual.run, findRecovery(virtual.run).until).some((type) => !sentTypes.has(type));
}

/**
 * Lists the logged errors with their numbers masked, so that node ids and times do not affect comparisons.
 */
function listErrors(run: Run): readonly string[] {
  return describeLoggedErrors(run).map(({ error }) => error.message.replace(/\d+/g, "0"));
}

function listSentTypes({ messages }: Run, until: number): readonly string[] {
  const sent = [...messages.values()].filter((message) => !involvesClient(message) && message.at <= until);
  return sent.map(typeOf);
}

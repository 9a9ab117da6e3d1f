/** Decides whether a hard run in real time has failed only because we gave it a short recovery. */
import { getTraits } from "@gossip-glomers/diagnostics";
import { hasAnsweredRequest } from "@gossip-glomers/engine";
import { involvesClient, type Nanoseconds, type Run } from "@gossip-glomers/history";
import type { ExecutedRun } from "./execute-plan.ts";

const NS_PER_SECOND = 1e9;

/** Whether a longer recovery may cure a failure. A run that has crashed has not come as far as that. */
export function mayTimeCure({ run: { outcome }, evidence }: ExecutedRun): boolean {
  if (evidence.isProven || evidence.hasFallenSilent || outcome.kind === "crashed") return false;
  return hasAnsweredRequest(outcome.judged.run);
}

/** Whether the short recovery explains a failure: no node has hung, and the nodes go on sending if they get longer. */
export function wasStillRecovering({ run: attempt }: ExecutedRun, { run: repeat }: ExecutedRun): boolean {
  if (attempt.outcome.kind === "crashed" || repeat.outcome.kind === "crashed") return false;
  if (attempt.outcome.judged.findings.some((finding) => getTraits(finding).absence === "reply")) return false;
  return sendsDuringRecovery(repeat.outcome.judged.run, attempt.options.recoverySeconds * NS_PER_SECOND);
}

/** Whether a node sent a message to a node or service between `delay` after the main phase and the final operations. */
function sendsDuringRecovery({ operationEvents, messages }: Run, delay: Nanoseconds): boolean {
  const operations = [...operationEvents.values()].filter(({ op }) => op.process !== "nemesis");
  const finalIndex = operations.findIndex(({ op }) => op.final === true || op.seekToBeginning === true);
  const from = (operations[finalIndex - 1]?.at ?? 0) + delay;
  const until = operations[finalIndex]?.at ?? 0;
  return [...messages.values()].some(
    (message) => !involvesClient(message) && from < message.at && message.at < until,
  );
}

/**
 * Tells a process that has stopped spreading its updates from one that only needs more than the short recovery.
 * The same run in virtual time shows the program's pace, so this costs no further run.
 */
import {
  involvesClient,
  isExactRecord,
  printExactJson,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/history";
import { seconds } from "@gossip-glomers/simulator/vocabulary";
import { findRecovery, SHORT_RECOVERY_SECONDS } from "./signs.ts";

/** The other half of the short recovery is a margin, because a process's timers have another phase. */
const DUE_AFTER_SECONDS = SHORT_RECOVERY_SECONDS / 2;

/**
 * Whether the nodes' own pace does not explain why a process with the short recovery has lost values. Either it lacks
 * a type of message that was due by then, or the nodes in virtual time had nothing more to tell each other.
 */
export function lagsBehind(process: Run, virtual: Run): boolean {
  const dueAt = findRecovery(virtual).from + seconds(DUE_AFTER_SECONDS);
  const messages = listServerMessages(virtual);
  const early = messages.filter(({ at }) => at <= dueAt);
  const late = messages.filter(({ at }) => at > dueAt);

  // Whether a request is refused depends on the schedule.
  const sentTypes = new Set(["error", ...listServerMessages(process).map(typeOf)]);
  if (early.some((message) => !sentTypes.has(typeOf(message)))) return true;

  const earlyContents = new Set(early.map(describeContent));
  return late.every((message) => earlyContents.has(describeContent(message)));
}

function listServerMessages({ messages }: Run): readonly SendEvent[] {
  return [...messages.values()].filter((message) => !involvesClient(message));
}

/** Periodic gossip goes on after the nodes have converged, but then differs only in its ids. */
function describeContent({ src, dest, body }: SendEvent): string {
  const content = isExactRecord(body) ? { ...body, msg_id: null, in_reply_to: null } : body;
  return printExactJson([src, dest, content]);
}

/**
 * Recognises an echo that has the text of another request.
 *
 *     c4 → n0   echo      "Please echo 81"
 *     c2 → n0   echo      "Please echo 28"
 *     n0 → c2   echo_ok   "Please echo 81"
 *
 * The other request must have reached the same node before the reply. If the node was handling both at the
 * same time, they probably share a variable. Otherwise it keeps something from one request to the next.
 */
import {
  echoOf,
  exchangeOf,
  getOrAdd,
  type Identity,
  identityOf,
  perRun,
  type Run,
} from "@gossip-glomers/checkers";
import type { Operation, SendEvent } from "@gossip-glomers/history";
import { Journal } from "../evidence/journal.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";

const indexRequestsByText = perRun((run) => {
  const requestsByText = new Map<Identity, SendEvent[]>();
  for (const operation of run.history) {
    if (operation.type !== "invoke") continue;
    const { request } = exchangeOf(run, operation.index);
    if (request === undefined) continue;
    getOrAdd(requestsByText, identityOf(operation.value), (): SendEvent[] => []).push(request);
  }
  return requestsByText;
});

export function explainMixedUpRequests(run: Run, completion: Operation): Cause | undefined {
  const { request, reply } = exchangeOf(run, completion.index);
  if (request === undefined || reply === undefined) return undefined;
  const journal = Journal.of(run);
  const node = request.dest;
  const replyPosition = journal.sendPosition(reply);

  const withSameText = indexRequestsByText(run).get(identityOf(echoOf(completion.value))) ?? [];
  const sources = withSameText.filter(
    (other) => other.dest === node && journal.arrivalPosition(other) < replyPosition,
  );
  // A node that handles one request at a time has answered all earlier ones, and has read no later one. So it
  // is concurrent if it echoes an unanswered request, or a later one.
  const provesConcurrency = (other: SendEvent): boolean => {
    const otherReply = journal.replyTo(other);
    const isUnanswered = otherReply === undefined || journal.sendPosition(otherReply) > replyPosition;
    const isLater = journal.arrivalPosition(other) > journal.arrivalPosition(request);
    return isUnanswered || isLater;
  };

  const concurrent = sources.findLast(provesConcurrency);
  const source = concurrent ?? sources.at(-1);
  if (source === undefined) return undefined;
  const params = { client: source.src, node, messages: [source.id] };
  return concurrent === undefined
    ? cause({ kind: "echo-of-earlier-request", ...params }, phrase("advice-state-between-requests"))
    : cause({ kind: "echo-of-concurrent-request", ...params }, phrase("advice-shared-variable"));
}

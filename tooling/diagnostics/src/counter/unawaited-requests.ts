/**
 * Recognises a node that asks others for their counts when a client reads, but answers without waiting.
 *
 *     c1 → n0   read
 *     n0 → n1   sync
 *     n0 → c1   read_ok   value 26
 *     n1 → n0   sync_ok   count 38
 *
 * Periodic gossip can fall into a read by chance, so the node must do this for most of its reads. The replies
 * must also have content, because a read need not wait for a bare acknowledgement.
 */
import { exchangeOf, type Run, typeOf } from "@gossip-glomers/checkers";
import { isClient, isKvService, type Operation, type SendEvent } from "@gossip-glomers/history";
import { Journal, type TracePosition } from "../evidence/journal.ts";
import type { Cause } from "../finding/cause.ts";
import { excerptBody } from "../wording/body-excerpt.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { explainPartialSum } from "./missing-adds.ts";
import type { WrongRead } from "./wrong-read.ts";

/** One or two reads are most of a short run's, but may still coincide with gossip. */
const MIN_READS = 3;

/** Each cited request becomes a step, and a story has room for few. */
const MAX_CITED_REQUESTS = 3;

export function explainUnawaitedRequests(run: Run, read: WrongRead): Cause | undefined {
  const { node, operation } = read;
  const unawaited = listUnawaitedRequests(run, node, operation);
  const [first] = unawaited;
  if (first === undefined) return undefined;
  const type = typeOf(first);
  const hasSameType = (request: SendEvent) => typeOf(request) === type;
  if (!fetchesData(run, node, type)) return undefined;

  const reads = run.history.filter(
    (op) => op.f === "read" && op.type === "ok" && run.operationEvents.get(op.index)?.node === node,
  );
  const hastyReads = reads.filter((op) => listUnawaitedRequests(run, node, op).some(hasSameType));
  const isHabit = hastyReads.length >= MIN_READS && hastyReads.length > reads.length / 2;
  if (!isHabit) return undefined;

  const cited = unawaited.filter(hasSameType).slice(0, MAX_CITED_REQUESTS);
  const claim: Claim = {
    kind: "answered-before-replies",
    node,
    type,
    callees: [...new Set(cited.map(({ dest }) => dest))],
    messages: cited.map(({ id }) => id),
  };
  const partialSum = explainPartialSum(run, read)?.claims ?? [];
  return { claims: [...partialSum, claim], advice: phrase("advice-wait-for-replies") };
}

/** The queries that `node` sent while it handled a read, and to which it had no reply when it answered. */
function listUnawaitedRequests(run: Run, node: string, read: Operation): readonly SendEvent[] {
  const { request, reply } = exchangeOf(run, read.index);
  if (request?.dest !== node || reply?.src !== node) return [];
  const journal = Journal.of(run);
  const answeredAt = journal.sendPosition(reply);
  return journal
    .sentBetween(node, journal.arrivalPosition(request), answeredAt)
    .filter((message) => mayBeQuery(journal, message) && isPendingAt(run, message, answeredAt));
}

/** Whether a message is a request to a peer, or a read of a service. */
function mayBeQuery(journal: Journal, message: SendEvent): boolean {
  const { src, dest } = message;
  const isReply = journal.requestOf(message) !== undefined;
  if (isReply || isClient(dest) || dest === src) return false;
  return !isKvService(dest) || typeOf(message) === "read";
}

function isPendingAt(run: Run, query: SendEvent, position: TracePosition): boolean {
  const journal = Journal.of(run);
  const reply = journal.replyTo(query);
  // If a message was lost, the node may have waited until a timeout.
  if (run.drops.has(query.id)) return false;
  if (reply === undefined) return true;
  return !run.drops.has(reply.id) && journal.arrivalPosition(reply) > position;
}

/** Whether some reply to this type of request has a field of its own. */
function fetchesData(run: Run, node: string, type: string): boolean {
  const journal = Journal.of(run);
  return journal.sentBy(node).some((request) => {
    const reply = typeOf(request) === type ? journal.replyTo(request) : undefined;
    return reply !== undefined && excerptBody(reply).fields.length > 0;
  });
}

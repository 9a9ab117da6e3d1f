/** Recognises a node that asks others for their counts when a client reads, but answers without waiting. */
import { exchangeOf, type Run, typeOf } from "@gossip-glomers/checkers";
import { isClient, type Operation, type SendEvent } from "@gossip-glomers/history";
import { isService, Journal } from "../evidence/journal.ts";
import type { Cause } from "../finding/cause.ts";
import { excerptBody } from "../wording/body-excerpt.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { explainPartialSum } from "./missing-adds.ts";
import type { WrongRead } from "./wrong-read.ts";

/** Periodic gossip can coincide with a read, but not with this many, and with most of them. */
const MIN_READS = 3;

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
  if (hastyReads.length < MIN_READS || hastyReads.length <= reads.length / 2) return undefined;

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

/** The messages that `node` sent while it handled a read, and to which it had no reply when it answered. */
function listUnawaitedRequests(run: Run, node: string, read: Operation): readonly SendEvent[] {
  const { request, reply } = exchangeOf(run, read.index);
  if (request?.dest !== node || reply?.src !== node) return [];
  const journal = Journal.of(run);
  const answeredAt = journal.sendPosition(reply);
  return journal.sentBetween(node, journal.arrivalPosition(request), answeredAt).filter((call) => {
    if (isClient(call.dest) || call.dest === node || journal.requestOf(call) !== undefined) return false;
    if (isService(call.dest) && typeOf(call) !== "read") return false;
    const result = journal.replyTo(call);
    // If a message was lost, the node may have waited until a timeout.
    if (run.drops.has(call.id) || run.drops.has(result?.id ?? -1)) return false;
    return result === undefined || journal.arrivalPosition(result) > answeredAt;
  });
}

/** Whether replies to this type of request have content. A read need not wait for a bare acknowledgement. */
function fetchesData(run: Run, node: string, type: string): boolean {
  const journal = Journal.of(run);
  return journal.sentBy(node).some((request) => {
    const reply = typeOf(request) === type ? journal.replyTo(request) : undefined;
    return reply !== undefined && excerptBody(reply).fields.length > 0;
  });
}

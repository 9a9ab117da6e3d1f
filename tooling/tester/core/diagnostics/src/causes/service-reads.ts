/**
 * Explains a stale read at a node that stores its state in a key-value service. Either the service returned
 * an old value, or the node did not query the service.
 *
 * The callers have established that the client's read is wrong. These functions only say where the old data
 * came from.
 */

import { isSameDatum } from "@gossip-glomers/checkers";
import {
  bodyField,
  exchangeOf,
  isClient,
  isKvService,
  MessageIndex,
  type Operation,
  type Run,
} from "@gossip-glomers/trace";
import { listHandlerCalls, listHandlerReads } from "../evidence/handler-activity.ts";
import { findHandling } from "../evidence/handling.ts";
import {
  identifyServiceKey,
  isStaleRead,
  KEY_DOES_NOT_EXIST,
  listServiceCalls,
  type ServiceCall,
} from "../evidence/service-calls.ts";
import { mayConcernKey } from "../evidence/service-keys.ts";
import { type Cause, joinCauses } from "../finding/cause.ts";
import { bodyValue, type Phrase, phrase } from "../wording/phrase.ts";

/**
 * Explains a wrong reply if its handler read a stale value from a service.
 *
 * @param key the workload key that the finding is about, if any
 */
export function explainStaleInput(run: Run, operation: Operation, key?: string): Cause | undefined {
  const handling = findHandling(run, operation);
  if (handling === null) return undefined;
  const reads = listHandlerReads(run, handling).filter(
    (call) => key === undefined || mayConcernKey(run, call.key, key),
  );
  // Check only the last read of each key, because a node may retry until it gets a fresh value.
  for (const read of new Map(reads.map((call) => [identifyServiceKey(call), call])).values()) {
    const stale = explainStaleServiceRead(read, key);
    if (stale === undefined) continue;
    const facts = [...stale.facts, ...noteNoChangeSince(run, read)];
    return explainNoOpCas(stale, read, listHandlerCalls(run, handling)) ?? { ...stale, facts };
  }
  return undefined;
}

/**
 * Returns a note if the node changed no key between the missed update and its read. This explains the stale
 * value: seq-kv only guarantees that a node sees the updates that precede the node's last change.
 */
function noteNoChangeSince(run: Run, { node, service, previousUpdate, reply }: ServiceCall): Phrase[] {
  const since = previousUpdate?.reply.id ?? 0;
  const hasChanged = listServiceCalls(run)
    .filter((call) => call.node === node && since <= call.reply.id && call.reply.id < reply.id)
    .some(
      (call) => call.type !== "read" && call.isOk && !isSameDatum(call.value, call.previousUpdate?.value),
    );
  return service === "seq-kv" && !hasChanged ? [phrase("changed-no-key-since", { node })] : [];
}

/**
 * Recognises a read that the service answered from an old state, as seq-kv and lww-kv may.
 *
 *     n1 → seq-kv   write   value 66
 *     n0 → seq-kv   read                (answered with 65)
 *
 * @param key the workload key that the story is about, if one stored value contains several keys
 */
export function explainStaleServiceRead(read: ServiceCall, key?: string): Cause | undefined {
  const { node, service, previousUpdate: missed, reply } = read;
  if (missed === undefined || !isStaleRead(read)) return undefined;

  const fact = phrase("stale-service-read", {
    node,
    service,
    ...(key === undefined ? {} : { key }),
    value: bodyValue(read.value),
    ...(bodyField(reply, "code") === KEY_DOES_NOT_EXIST ? { isMissing: true as const } : {}),
    by: missed.node,
    lost: bodyValue(missed.value),
    time: reply.at - missed.reply.at,
  });
  const remedy = service === "seq-kv" ? phrase("advice-refresh-seq-kv") : phrase("advice-ask-service-again");
  const advice = [phrase("advice-service-may-be-stale", { service }), remedy];
  return { facts: [fact], cited: [missed.request, reply], advice };
}

/**
 * Recognises a stale read that the node tried to validate with a cas from that value to the same value.
 * seq-kv may apply such a cas to an old state too, so its success proves nothing.
 *
 *     n0 → seq-kv   read                  (answered with 65, although 66 is stored)
 *     n0 → seq-kv   cas   from 65 to 65   (answered with cas_ok)
 *
 * @param calls the calls among which to look for the cas
 */
function explainNoOpCas(
  staleRead: Cause,
  read: ServiceCall,
  calls: readonly ServiceCall[],
): Cause | undefined {
  const cas = calls.find((call) => call.lastRead === read && isSuccessfulNoOpCas(call, read));
  if (cas === undefined) return undefined;

  const succeeded = phrase("no-op-cas-succeeded", {
    node: cas.node,
    service: cas.service,
    value: bodyValue(cas.value),
  });
  const validation = { facts: [succeeded], cited: [cas.request, cas.reply] };
  return { ...joinCauses(staleRead, validation), advice: phrase("advice-no-op-cas-proves-nothing") };
}

function isSuccessfulNoOpCas(call: ServiceCall, read: ServiceCall): boolean {
  if (call.type !== "cas" || !call.isOk) return false;
  return isSameDatum(call.from, read.value) && isSameDatum(call.value, call.from);
}

/**
 * Detects that a node normally uses a service, but answered this read without querying the service. Applies
 * only if the node contacted no peer or service while it handled the read.
 */
export function explainReadWithoutServiceCall(run: Run, read: Operation): Cause | undefined {
  const { request, reply } = exchangeOf(run, read.index);
  if (request === undefined || reply === undefined) return undefined;
  const messageIndex = MessageIndex.of(run);
  const node = request.dest;
  const repliedAt = messageIndex.sendPosition(reply);

  // Give up if the node contacted a peer or service. It may have forwarded the read, or its query may have
  // timed out.
  const sentMeanwhile = messageIndex.sentBetween(node, messageIndex.arrivalPosition(request), repliedAt);
  if (sentMeanwhile.some(({ dest }) => !isClient(dest))) return undefined;

  const lastContact = messageIndex
    .deliveriesTo(node)
    .findLast(({ message, position }) => position < repliedAt && isKvService(message.src));
  if (lastContact === undefined) return undefined;

  const fact = phrase("read-without-service-call", {
    node,
    service: lastContact.message.src,
    at: messageIndex.timeAt(lastContact.position),
  });
  return {
    facts: [fact],
    cited: [lastContact.message],
    isInternal: true,
  };
}

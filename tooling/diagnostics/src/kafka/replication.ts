/**
 * Traces how a record reached, or failed to reach, the node that served a poll.
 *
 * The nodes' protocol is unknown. evidence/value-flow.ts infers which of their messages carry records.
 */
import { type Delivery, isClient, Journal, type Run, type SendEvent } from "@gossip-glomers/history";
import { callContains, listServiceCalls, namesKey, type ServiceCall } from "../evidence/service-calls.ts";
import { listNumbers, mayConcernKey } from "../evidence/service-keys.ts";
import { ValueFlow } from "../evidence/value-flow.ts";
import type { WrittenValue } from "../evidence/written-values.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import type { LogRecord, SentRecord } from "./records.ts";

/** The first message that brought a record to a node, from a client or a peer. */
export function findFirstReceipt(run: Run, record: LogRecord, node: string): Delivery | undefined {
  const written = findWrittenValue(run, record);
  return written && ValueFlow.of(run).firstReceiptsAt(node).get(written);
}

export function mentionsRecord(run: Run, message: SendEvent, record: LogRecord): boolean {
  const written = findWrittenValue(run, record);
  return written !== undefined && ValueFlow.of(run).mentionedIn(message).includes(written);
}

/** Finds the update with which the node that got the send put its record into a key-value service. */
export function findStoringCall(run: Run, { key, value, offset, send }: SentRecord): ServiceCall | undefined {
  const { node, request: sendRequestId = 0 } = run.operationEvents.get(send.index) ?? {};
  if (typeof value !== "number") return undefined;
  const updates = listServiceCalls(run).filter(
    (call) =>
      call.type !== "read" && namesKey(String(key), call.key) && mayConcernKey(run, call.key, String(key)),
  );
  const candidates: ServiceCall[] = [];
  for (const update of updates) {
    const mayBeForSend = update.node === node && update.request.id >= sendRequestId;
    if (!update.isOk || !mayBeForSend) continue;
    const addsValue = callContains(update, value) && !callContains(update.previousUpdate, value);
    if (!addsValue) continue;
    // A list or an object is a log. A bare number may also be an offset counter, unless it never changes.
    if (typeof update.value === "object" || isOnlyUpdateOfKey(update, updates)) candidates.push(update);
  }
  // The counter of a key with one record never changes either, but its name does not have the offset.
  const namesOffset = (update: ServiceCall) =>
    listNumbers(update.key).length > 1 && namesKey(offset, update.key);
  return candidates.find(namesOffset) ?? candidates[0];
}

function isOnlyUpdateOfKey(update: ServiceCall, updates: readonly ServiceCall[]): boolean {
  return update.previousUpdate === undefined && !updates.some((other) => other.previousUpdate === update);
}

/**
 * Recognises a node that served a poll from its own state: it sent nothing to a peer or service meanwhile.
 */
export function explainLocalPoll(run: Run, request: SendEvent, reply: SendEvent): Cause | undefined {
  const node = request.dest;
  const journal = Journal.of(run);
  const sentMeanwhile = journal.sentBetween(
    node,
    journal.arrivalPosition(request),
    journal.sendPosition(reply),
  );
  if (sentMeanwhile.some(({ dest }) => !isClient(dest))) return undefined;
  return cause(
    { kind: "poll-served-locally", node, messages: [request.id, reply.id] },
    phrase("advice-refresh-local-log"),
  );
}

export function findWrittenValue(run: Run, { key, value }: LogRecord): WrittenValue | undefined {
  return typeof value === "number" ? ValueFlow.of(run).writtenValues.find(value, String(key)) : undefined;
}

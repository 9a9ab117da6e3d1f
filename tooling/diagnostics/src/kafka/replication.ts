/** Traces how a record reached, or failed to reach, the node that served a poll. */
import type { Run } from "@gossip-glomers/checkers";
import { isClient, type SendEvent } from "@gossip-glomers/history";
import { type Delivery, Journal } from "../evidence/journal.ts";
import { callContains, listServiceCalls, namesKey, type ServiceCall } from "../evidence/service-calls.ts";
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

/** The messages with a record that one node sent to another, including the lost ones. */
export function listCarriers(run: Run, record: LogRecord, from: string, to: string): readonly SendEvent[] {
  const written = findWrittenValue(run, record);
  if (written === undefined) return [];
  return ValueFlow.of(run)
    .transmissionsFrom(from)
    .filter(({ message, values }) => message.dest === to && values.includes(written))
    .map(({ message }) => message);
}

export function mentionsRecord(run: Run, message: SendEvent, record: LogRecord): boolean {
  const written = findWrittenValue(run, record);
  return written !== undefined && ValueFlow.of(run).mentionedIn(message).includes(written);
}

/** The update with which the sender's node put a record into a key-value service. */
export function findStoringCall(run: Run, { key, value, send }: SentRecord): ServiceCall | undefined {
  const { node, request: requestId = 0 } = run.operationEvents.get(send.index) ?? {};
  if (typeof value !== "number") return undefined;
  const updates = listServiceCalls(run).filter(
    (call) => call.type !== "read" && namesKey(String(key), call.key),
  );
  return updates.find((update) => {
    if (!update.isOk || update.node !== node || update.request.id < requestId) return false;
    if (!callContains(update, value) || callContains(update.previousUpdate, value)) return false;
    // A bare number may also be an offset counter. It is a record only if its key is never updated again.
    const isOnlyUpdate = () =>
      update.previousUpdate === undefined && updates.every((other) => other.previousUpdate !== update);
    return typeof update.value === "object" || isOnlyUpdate();
  });
}

/**
 * Recognises a node that served a poll from its own state: it sent nothing to any peer or service meanwhile.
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

function findWrittenValue(run: Run, { key, value }: LogRecord): WrittenValue | undefined {
  return typeof value === "number" ? ValueFlow.of(run).writtenValues.find(value, String(key)) : undefined;
}

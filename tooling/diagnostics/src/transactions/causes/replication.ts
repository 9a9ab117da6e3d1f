/**
 * Explains a missed write where each node keeps a replica.
 *
 * A client writes 5 at n0, and a read at n1 does not see it. The cause depends on when n1 received the 5:
 *
 *     n1 received it       and                                                 claim
 *     never                nodes never send each other anything                see causes/isolated-nodes.ts
 *     never                a message with it was dropped                       txn-write-lost
 *     after the read       another write of that transaction came before       txn-writes-arrived-separately
 *     after the read       n0 had confirmed it before the read arrived         txn-write-arrived-late
 *     before the read      an older write was delayed, and arrived after it    txn-writes-arrived-reordered
 *     before the read      nothing else fits                                   txn-write-received-but-missed
 */
import { formatValue, type MicroOperation, type Run } from "@gossip-glomers/checkers";
import { isClient } from "@gossip-glomers/history";
import { explainIsolatedNodes } from "../../causes/isolated-nodes.ts";
import { findHandling, type Handling } from "../../evidence/handling.ts";
import { Journal } from "../../evidence/journal.ts";
import { type Receipt, ValueFlow } from "../../evidence/value-flow.ts";
import { type Cause, cause } from "../../finding/cause.ts";
import { phrase } from "../../wording/phrase.ts";
import type { Miss } from "../anomaly.ts";
import type { TransactionContext } from "../context.ts";

/** @param reading how the transaction that missed the write was handled */
export function explainMissAtReplica(
  context: TransactionContext,
  miss: Miss,
  reading: Handling,
): Cause | undefined {
  const { run } = context;
  const { node } = reading;
  const receipt = findFirstReceipt(run, node, miss.toStep);
  if (receipt === undefined) {
    return (
      explainIsolatedNodes(run, node, phrase("advice-replicate-writes")) ??
      explainLostReplication(run, node, miss.toStep)
    );
  }
  const arrivedAfterRead = receipt.position > Journal.of(run).arrivalPosition(reading.request);
  if (arrivedAfterRead) {
    // A write from the node's own client that is late is merely concurrent with the read.
    if (isClient(receipt.message.src)) return undefined;
    return (
      explainSplitTransaction(run, miss, reading, receipt) ??
      explainLaggingReplica(context, miss, reading, receipt)
    );
  }
  return explainOvertaking(context, miss, reading, receipt) ?? explainUnusedReceipt(context, miss, receipt);
}

/** Finds the first message, from a client or another node, that delivered a write to a node. */
export function findFirstReceipt(run: Run, node: string, write: MicroOperation): Receipt | undefined {
  const flow = ValueFlow.of(run);
  const value = flow.writtenValues.find(write.value, String(write.key));
  return value === undefined ? undefined : flow.firstReceiptsAt(node).get(value);
}

/** Nodes sent the write to `node`, but the network dropped every such message. */
export function explainLostReplication(run: Run, node: string, write: MicroOperation): Cause | undefined {
  const flow = ValueFlow.of(run);
  const value = flow.writtenValues.find(write.value, String(write.key));
  if (value === undefined || findFirstReceipt(run, node, write) !== undefined) return undefined;
  const lost = [...run.messages.values()].findLast((message) => {
    const isLostFromPeer = message.dest === node && !isClient(message.src) && run.drops.has(message.id);
    return isLostFromPeer && flow.carriedBy(message).includes(value);
  });
  if (lost === undefined) return undefined;
  return cause({
    kind: "txn-write-lost",
    node: lost.src,
    to: node,
    ...nameWrite(write),
    messages: [lost.id],
  });
}

/** A peer sent two writes of one transaction in two messages, and the read arrived between them. */
function explainSplitTransaction(
  run: Run,
  { seenWrite, toStep: missedWrite }: Miss,
  { node, request }: Handling,
  late: Receipt,
): Cause | undefined {
  if (seenWrite === undefined) return undefined;
  const early = findFirstReceipt(run, node, seenWrite);
  const sender = late.message.src;
  if (early?.message.src !== sender) return undefined;
  const arrivedBeforeRead = early.position < Journal.of(run).arrivalPosition(request);
  if (!arrivedBeforeRead) return undefined;

  const seen = nameWrite(seenWrite);
  return cause(
    {
      kind: "txn-writes-arrived-separately",
      node,
      sender,
      ...nameWrite(missedWrite),
      seenKey: seen.key,
      seenValue: seen.value,
      messages: [request.id, early.message.id, late.message.id],
    },
    phrase("advice-one-message-per-transaction"),
  );
}

/** The write was confirmed before the read arrived, but its copy was still on its way. */
function explainLaggingReplica(
  context: TransactionContext,
  { from: reader, to: writer, toStep: write }: Miss,
  { node, request }: Handling,
  { message, position }: Receipt,
): Cause | undefined {
  const journal = Journal.of(context.run);
  // No replica can be expected to have a write that its own node had not confirmed yet.
  const confirmedAt = findHandling(context.run, writer.completion)?.handlerReplyPosition;
  if (confirmedAt === undefined || confirmedAt > journal.arrivalPosition(request)) return undefined;
  return cause(
    {
      kind: "txn-write-arrived-late",
      node,
      sender: message.src,
      ...nameWrite(write),
      at: journal.timeAt(position),
      messages: [request.id, message.id],
    },
    // A model that ignores real time allows a replica to lag, so there the advice would be wrong.
    context.mustSee(reader, writer) ? phrase("advice-replicas-may-lag") : undefined,
  );
}

/** The network reordered two writes to a register, and the node kept the one that arrived last. */
function explainOvertaking(
  context: TransactionContext,
  { fromStep: read, to: writer, toStep: write }: Miss,
  { node, request }: Handling,
  newer: Receipt,
): Cause | undefined {
  // An append does not replace what came before it.
  if (context.isList) return undefined;
  const older = findFirstReceipt(context.run, node, read);
  if (older === undefined) return undefined;
  // Only two messages from one peer have an order in which they were meant to apply.
  const areFromSamePeer = older.message.src === newer.message.src && !isClient(older.message.src);
  if (!areFromSamePeer) return undefined;

  const journal = Journal.of(context.run);
  const wasSentFirst = journal.sendPosition(older.message) < journal.sendPosition(newer.message);
  const arrivedLast = newer.position < older.position;
  const arrivedBeforeRead = older.position < journal.arrivalPosition(request);
  if (!wasSentFirst || !arrivedLast || !arrivedBeforeRead) return undefined;

  const isSameWriter = context.findWrite(read, read.value)?.transaction === writer;
  return cause(
    {
      kind: "txn-writes-arrived-reordered",
      node,
      sender: older.message.src,
      ...nameWrite(write),
      olderValue: formatValue(read.value),
      messages: [newer.message.id, older.message.id],
    },
    phrase(isSameWriter ? "advice-one-message-per-transaction" : "advice-keep-newest-version"),
  );
}

/** The node had the write when the read arrived, so the mistake is inside the node. */
function explainUnusedReceipt(context: TransactionContext, miss: Miss, receipt: Receipt): Cause {
  const { message, position } = receipt;
  return {
    claims: [
      {
        kind: "txn-write-received-but-missed",
        node: message.dest,
        ...nameWrite(miss.toStep),
        at: Journal.of(context.run).timeAt(position),
        messages: [...context.citeRequests(miss.from), message.id],
      },
    ],
    // For half a transaction, the anomaly's own advice is more specific.
    advice: miss.seenWrite === undefined ? phrase("advice-write-dropped-or-old-copy") : undefined,
    isInternal: true,
  };
}

function nameWrite({ key, value }: MicroOperation) {
  return { key: formatValue(key), value: formatValue(value) };
}

/** Explains a missed write where each node keeps a replica: the write came late or never, or was not kept. */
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
  if (receipt.position > Journal.of(run).arrivalPosition(reading.request)) {
    return explainLateReceipt(context, miss, reading, receipt);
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
  const lost = [...run.messages.values()].findLast(
    (message) =>
      message.dest === node &&
      !isClient(message.src) &&
      run.drops.has(message.id) &&
      flow.carriedBy(message).includes(value),
  );
  if (lost === undefined) return undefined;
  return cause({
    kind: "txn-write-lost",
    node: lost.src,
    to: node,
    ...nameWrite(write),
    messages: [lost.id],
  });
}

function explainLateReceipt(
  context: TransactionContext,
  miss: Miss,
  { node, request }: Handling,
  { message, position }: Receipt,
): Cause | undefined {
  if (isClient(message.src)) return undefined;
  const journal = Journal.of(context.run);
  const params = { node, sender: message.src, ...nameWrite(miss.toStep) };

  const { seenWrite } = miss;
  const earlier = seenWrite === undefined ? undefined : findFirstReceipt(context.run, node, seenWrite);
  if (
    seenWrite &&
    earlier?.message.src === message.src &&
    earlier.position < journal.arrivalPosition(request)
  ) {
    const { key: seenKey, value: seenValue } = nameWrite(seenWrite);
    const messages = [request.id, earlier.message.id, message.id];
    return cause(
      { kind: "txn-writes-arrived-separately", ...params, seenKey, seenValue, messages },
      phrase("advice-one-message-per-transaction"),
    );
  }
  // No replica can be expected to have a write that its own node had not confirmed yet.
  const confirmedAt = findHandling(context.run, miss.to.completion)?.handlerReplyPosition;
  if (confirmedAt === undefined || confirmedAt > journal.arrivalPosition(request)) return undefined;
  return cause(
    {
      kind: "txn-write-arrived-late",
      ...params,
      at: journal.timeAt(position),
      messages: [request.id, message.id],
    },
    context.mustSee(miss.from, miss.to) ? phrase("advice-replicas-may-lag") : undefined,
  );
}

/** The network reordered two writes to a register, and the node kept the one that arrived last. */
function explainOvertaking(
  context: TransactionContext,
  { fromStep: read, to: writer, toStep: write }: Miss,
  { node, request }: Handling,
  newer: Receipt,
): Cause | undefined {
  const journal = Journal.of(context.run);
  const older = context.isList ? undefined : findFirstReceipt(context.run, node, read);
  if (older === undefined || older.message.src !== newer.message.src || isClient(older.message.src)) {
    return undefined;
  }
  const isOvertaken =
    journal.sendPosition(older.message) < journal.sendPosition(newer.message) &&
    newer.position < older.position &&
    older.position < journal.arrivalPosition(request);
  if (!isOvertaken) return undefined;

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

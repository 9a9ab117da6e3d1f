/**
 * Looks for an anomaly's cause with the shared recognisers in ../causes. Almost every anomaly contains a
 * *miss*: a read that did not see some write. Many anomalies are clear without a cause, because the story
 * shows the transactions' messages and calls.
 */
import { isFromPeer, type SendEvent } from "@gossip-glomers/trace";
import { explainMissedWrite } from "../causes/missed-write.ts";
import { explainLostUpdate } from "../causes/service-updates.ts";
import { ValueFlow } from "../evidence/value-flow.ts";
import type { CauseWithFaults } from "../finding/cause.ts";
import type { Anomaly, Miss } from "./anomaly.ts";
import type { TransactionContext } from "./context.ts";

export function findCause(context: TransactionContext, anomaly: Anomaly): CauseWithFaults | undefined {
  for (const miss of anomaly.missedWrites ?? []) {
    const cause = explainMiss(context, anomaly, miss);
    if (cause !== undefined) return cause;
  }
  return undefined;
}

function explainMiss(context: TransactionContext, anomaly: Anomaly, miss: Miss): CauseWithFaults | undefined {
  const { run } = context;
  const { from: reader, to: writer, toStep: step } = miss;
  const key = String(step.key);
  const missed = { write: writer.completion, read: reader.completion, key, value: step.value };
  const cause = explainMissedWrite(run, missed);
  // Do not blame an intermediate read on a lost update. An overwrite can hide a write, but cannot expose an
  // intermediate value.
  if (cause !== undefined || anomaly.phenomenon === "intermediate-read") return cause;
  return explainLostUpdate(run, [missed.read, missed.write], key);
}

/**
 * Finds a peer message that replicated only part of a transaction. The message contains the write that the
 * reader saw, but lacks the write that the reader missed.
 */
export function findPartialReplication(context: TransactionContext, anomaly: Anomaly): SendEvent | undefined {
  const [miss] = anomaly.missedWrites ?? [];
  if (miss?.seenWrite === undefined) return undefined;
  const flow = ValueFlow.of(context.run);
  const seen = flow.writtenValues.find(miss.seenWrite.value, String(miss.seenWrite.key));
  const missed = flow.writtenValues.find(miss.toStep.value, String(miss.toStep.key));
  const receipt = seen && flow.firstReceiptsAt(context.nameNode(miss.from)).get(seen);
  if (receipt === undefined || !isFromPeer(receipt.message)) return undefined;
  return receipt.values.some((value) => value === missed) ? undefined : receipt.message;
}

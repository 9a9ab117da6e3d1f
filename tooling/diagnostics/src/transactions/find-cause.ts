/**
 * Tries the shared recognisers (../causes) on an anomaly. Almost every anomaly contains a *miss*: a read that
 * did not see some write. Many need no cause, because the story shows their transactions' messages and calls.
 */
import { isFromPeer, type SendEvent } from "@gossip-glomers/history";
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
  // An overwrite can hide a write, but does not explain why an intermediate value was visible.
  if (cause !== undefined || anomaly.phenomenon === "intermediate-read") return cause;
  return explainLostUpdate(run, [missed.read, missed.write], key);
}

/**
 * If the reader saw only some of a transaction's writes, finds the peer message that delivered the seen write
 * without the missed one.
 */
export function findCarrierOfPart(context: TransactionContext, anomaly: Anomaly): SendEvent | undefined {
  const [miss] = anomaly.missedWrites ?? [];
  if (miss?.seenWrite === undefined) return undefined;
  const flow = ValueFlow.of(context.run);
  const seen = flow.writtenValues.find(miss.seenWrite.value, String(miss.seenWrite.key));
  const missed = flow.writtenValues.find(miss.toStep.value, String(miss.toStep.key));
  const receipt = seen && flow.firstReceiptsAt(context.nameNode(miss.from)).get(seen);
  if (receipt === undefined || !isFromPeer(receipt.message)) return undefined;
  return receipt.values.some((value) => value === missed) ? undefined : receipt.message;
}

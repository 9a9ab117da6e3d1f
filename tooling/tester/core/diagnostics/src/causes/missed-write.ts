/**
 * Explains why a read missed a write. Either a service returned a stale value, or the write was not
 * replicated between nodes. Applies to the log and transaction workloads, where clients never write the same
 * value to a key twice.
 */
import { type Datum, MessageIndex, type Operation, type Run } from "@gossip-glomers/trace";
import { mayCarry } from "../evidence/carriers.ts";
import { listHandlerCalls, listRoundTripPeers } from "../evidence/handler-activity.ts";
import { findHandling, type Handling } from "../evidence/handling.ts";
import { listServiceCalls } from "../evidence/service-calls.ts";
import { ValueFlow } from "../evidence/value-flow.ts";
import type { Cause, CauseWithFaults } from "../finding/cause.ts";
import { explainIsolatedNodes } from "./isolated-nodes.ts";
import { explainLoss, locateLoss } from "./lost-write.ts";
import { explainRestart } from "./restart.ts";
import { explainReadWithoutServiceCall, explainStaleInput } from "./service-reads.ts";

export interface MissedWrite {
  /** The completions of the two operations. */
  readonly write: Operation;
  readonly read: Operation;
  readonly key: string;
  readonly value: Datum;
}

export function explainMissedWrite(run: Run, missed: MissedWrite): CauseWithFaults | undefined {
  const { write, read, key } = missed;
  const writing = findHandling(run, write);
  const reading = findHandling(run, read);
  if (writing === null || reading === null) return undefined;
  // A read cannot be blamed for missing a write that no node had received yet.
  if (MessageIndex.of(run).arrivalPosition(writing.request) > reading.handlerReplyPosition) return undefined;
  if (listHandlerCalls(run, reading).length > 0) return explainServiceBackedRead(run, read, key);

  const restart = explainRestart(run, reading.node, write.time, read.time);
  if (restart !== undefined && !mayBeInService(run, missed.value, writing)) return restart;
  const isolation = writing.node === reading.node ? undefined : explainIsolatedNodes(run, reading.node);
  return (
    isolation ?? explainFate(run, missed, { writing, reading }) ?? explainReadWithoutServiceCall(run, read)
  );
}

/** Whether the value may have been stored in a service, where it would survive a restart. */
function mayBeInService(run: Run, value: Datum, writing: Handling): boolean {
  return listServiceCalls(run).some(
    ({ type, request }) => type !== "read" && request.at >= writing.request.at && mayCarry(request, value),
  );
}

/**
 * Explains a wrong read in one of two ways: a service returned a stale value, or the handler never called the
 * service.
 */
export function explainServiceBackedRead(run: Run, read: Operation, key: string): Cause | undefined {
  if (findHandling(run, read) === null) return undefined;
  return explainStaleInput(run, read, key) ?? explainReadWithoutServiceCall(run, read);
}

function explainFate(
  run: Run,
  { key, value }: MissedWrite,
  { writing, reading }: { readonly writing: Handling; readonly reading: Handling },
): Cause | undefined {
  const flow = ValueFlow.of(run);
  const written = flow.writtenValues.find(value, key);
  if (written === undefined) return undefined;
  // Do not blame replication if the read was forwarded and the handler's reply contained the value. In that
  // case, the forwarding node dropped the value.
  const handlerReply = reading.forwards.at(-1)?.reply;
  if (handlerReply && flow.mentionedIn(handlerReply).includes(written)) return undefined;
  // Do not blame replication if the handler queried the writer's node directly.
  const askedAt = MessageIndex.of(run).arrivalPosition(reading.request);
  const asked = listRoundTripPeers(run, reading.node, askedAt, reading.handlerReplyPosition);
  if (asked.includes(writing.node)) return undefined;
  // The read arrived while the same node was still handling the write, so the read may miss the write.
  if (writing.node === reading.node && askedAt < writing.handlerReplyPosition) return undefined;

  const carriers = flow.findCarriersTo(reading.node, written);
  const name = { value: String(written.value), key };
  const loss = locateLoss(run, { name, request: writing.request, carriers }, reading);
  return loss && explainLoss(loss);
}

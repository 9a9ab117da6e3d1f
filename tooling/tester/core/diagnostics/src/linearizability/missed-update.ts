/**
 * Proves from the trace that one result is stale.
 *
 *     c1 -> n0   write 3        c2 -> n0   write 5        n0 confirms 3, and then 5
 *     c3 -> n1   read, which begins after both were confirmed, and returns 3
 *
 * Clients see only that the two writes overlap, so 3 might be the later. But if one node executed both, as a
 * primary does, the order of its replies shows that 5 came last, and that the read missed it.
 */
import { isSameDatum } from "@gossip-glomers/checkers";
import { mayHaveWritten, type RegisterCall } from "./operations.ts";

/**
 * Returns an update that `call` must have missed. The update meets two conditions: it was confirmed before
 * `call` began, and it came after every possible write of the observed value.
 *
 * @param history all operations on the key
 */
export function findMissedUpdate(
  history: readonly RegisterCall[],
  call: RegisterCall,
): RegisterCall | undefined {
  if (call.expected === undefined) return undefined;
  const writers = listPossibleWriters(history, call);
  if (writers.length === 0) return undefined;
  return listUpdatesBefore(history, call).findLast(
    (update) => update.completedAt < call.invokedAt && writers.every((writer) => precedes(writer, update)),
  );
}

/** Whether `update` came after all possible writers of the value that `call` saw. */
export function followsAllWriters(
  history: readonly RegisterCall[],
  call: RegisterCall,
  update: RegisterCall,
): boolean {
  return listPossibleWriters(history, call).every((writer) => precedes(writer, update));
}

/** Lists the updates that may have written what `call` found, in the order of their invocations. */
export function listPossibleWriters(
  history: readonly RegisterCall[],
  call: RegisterCall,
): readonly RegisterCall[] {
  return listUpdatesBefore(history, call).filter(({ written }) => isSameDatum(written, call.expected));
}

/** Lists the updates that may have taken effect before `call`. */
function listUpdatesBefore(history: readonly RegisterCall[], call: RegisterCall): readonly RegisterCall[] {
  return history.filter(
    (other) => other !== call && mayHaveWritten(other) && other.invokedAt < call.completedAt,
  );
}

/**
 * Whether `a` definitely took effect before `b`. Either `a` completed before `b` began, or one node executed
 * both and replied to `a` first.
 */
function precedes(a: RegisterCall, b: RegisterCall): boolean {
  if (a.completedAt < b.invokedAt) return true;
  // An update whose outcome is unknown may take effect at any later time.
  if (a.outcome !== "ok") return false;
  const first = a.findHandling();
  const second = b.findHandling();
  if (first === null || second === null) return false;
  return first.node === second.node && first.handlerReplyPosition < second.handlerReplyPosition;
}

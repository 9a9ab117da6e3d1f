/**
 * Proves from the trace that one result is stale.
 *
 * Clients see only that two updates overlap. But if one node executed both, as a primary does, the order of its
 * replies shows which came last.
 */
import { isSameDatum } from "@gossip-glomers/checkers";
import type { RegisterCall } from "./operations.ts";

/**
 * Returns an update that was confirmed before `call` began, and that came after every update which may have
 * written what `call` found.
 *
 * @param history all operations on the key
 */
export function findMissedUpdate(
  history: readonly RegisterCall[],
  call: RegisterCall,
): RegisterCall | undefined {
  if (call.expected === undefined) return undefined;
  const updates = history.filter(
    (other) =>
      other !== call &&
      other.written !== undefined &&
      other.outcome !== "fail" &&
      other.invokedAt < call.completedAt,
  );
  const suppliers = updates.filter(({ written }) => isSameDatum(written, call.expected));
  if (suppliers.length === 0) return undefined;
  return updates.findLast(
    (update) =>
      update.completedAt < call.invokedAt && suppliers.every((supplier) => precedes(supplier, update)),
  );
}

function precedes(a: RegisterCall, b: RegisterCall): boolean {
  if (a.completedAt < b.invokedAt) return true;
  const first = a.findHandling();
  const second = b.findHandling();
  if (a.outcome !== "ok" || first === null || second === null) return false;
  return first.node === second.node && first.handlerReplyPosition < second.handlerReplyPosition;
}

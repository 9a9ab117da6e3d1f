/** Finds the line at which a node was blocked while a request waited. */
import { groupBy, type Nanoseconds } from "@gossip-glomers/history";
import type { Stall } from "./drafts.ts";

/** The time for which a client waited for a node. */
export interface Wait {
  readonly node: string;
  readonly from: Nanoseconds;
  readonly to: Nanoseconds;
}

/**
 * Returns the last stall at a statement that blocked the node for over half the wait. A shorter stall would
 * have left time to reply.
 */
export function findLongStall(
  stalls: readonly Stall[],
  { node, from, to }: Wait,
): (Stall & { readonly duration: Nanoseconds }) | undefined {
  const measureOverlap = (stall: Stall): Nanoseconds => Math.min(stall.to, to) - Math.max(stall.from, from);
  const overlapping = stalls.filter((stall) => stall.line.draft.node === node && measureOverlap(stall) > 0);
  for (const group of groupBy(overlapping, ({ line }) => line.statement).values()) {
    const duration = group.reduce((sum, stall) => sum + measureOverlap(stall), 0);
    // Pick a visit that is still recorded, because long loops drop some iterations.
    const last = group.findLast(({ line }) => line.draft.lines.includes(line));
    if (last !== undefined && duration > (to - from) / 2) return { ...last, duration };
  }
  return undefined;
}

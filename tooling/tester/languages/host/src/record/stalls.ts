/** Finds the line at which a node was blocked while a request waited. */
import type { Nanoseconds } from "@gossip-glomers/trace";
import type { Stall } from "./drafts.ts";

/** The time for which a client waited for a node. */
export interface Wait {
  readonly node: string;
  readonly from: Nanoseconds;
  readonly to: Nanoseconds;
}

/**
 * Finds a statement whose stalls add up to more than half of the client's wait. Returns that statement's last
 * stall. Shorter totals are ignored, because the node then had time to reply.
 */
export function findLongStall(
  stalls: readonly Stall[],
  { node, from, to }: Wait,
): (Stall & { readonly duration: Nanoseconds }) | undefined {
  const measureOverlap = (stall: Stall): Nanoseconds => Math.min(stall.to, to) - Math.max(stall.from, from);
  const overlapping = stalls.filter((stall) => stall.line.draft.node === node && measureOverlap(stall) > 0);
  for (const group of Map.groupBy(overlapping, ({ line }) => line.statement).values()) {
    const duration = group.reduce((sum, stall) => sum + measureOverlap(stall), 0);
    // Pick the last stall whose line is still in the recording. The recorder drops some iterations of long
    // loops.
    const last = group.findLast(({ line }) => line.draft.lines.includes(line));
    if (last !== undefined && duration > (to - from) / 2) return { ...last, duration };
  }
  return undefined;
}

/** Locates the end of a call in the history. */
import type { DescribedCall } from "@gossip-glomers/checkers";
import type { Nanoseconds } from "@gossip-glomers/trace";

/** The index of the call's completion, or of its invocation if the history ends first. */
export function getEndIndex({ invocation, completion }: DescribedCall): number {
  return (completion ?? invocation).index;
}

export function getEndTime({ invocation, completion }: DescribedCall): Nanoseconds {
  return (completion ?? invocation).time;
}

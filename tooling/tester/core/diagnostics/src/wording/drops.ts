/** Describes why the network dropped a message. */
import type { DropReason } from "@gossip-glomers/trace";

/**
 * Each clause continues "the message was lost". None says when the message was sent, because a fault also
 * drops the messages that are in flight when it begins.
 */
const DROP_CLAUSES: { readonly [reason in DropReason]: string } = {
  partition: " to a partition",
  "one-way": " to a one-way partition",
  loss: "",
  down: " while its receiver was down",
};

/** Returns a phrase such as "lost to a partition". `reason` is null if it is unknown, or if there are several. */
export function formatLost(reason: DropReason | null): string {
  return reason === null ? "lost" : `lost${DROP_CLAUSES[reason]}`;
}

/** Describes why the network dropped a message. */
import type { DropReason } from "@gossip-glomers/history";

/** Says why messages were dropped. Each clause continues a sentence such as "n1 sent value 5 to n0 3 times". */
export const DROP_CLAUSES: { readonly [reason in DropReason]: string } = {
  partition: " during a partition",
  "one-way": " during a one-way partition",
  loss: ", but the network lost it",
  down: " while it was down",
};

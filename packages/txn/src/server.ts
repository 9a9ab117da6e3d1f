/** Challenge 6, the final solution. `transactions.ts` has the algorithm, and `registers.ts` the replica. */
import type { NodeSetup } from "@gossip-glomers/protocol";
import type { TxnOptions } from "./options.ts";
import { Registers } from "./registers.ts";
import { serveTransactions } from "./transactions.ts";

export function createFinalServer({ interval }: TxnOptions): NodeSetup {
  return (node) => node.onInit(() => serveTransactions(node, new Registers(), interval));
}

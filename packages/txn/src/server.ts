/** Challenge 6, the final solution. `transactions.ts` has the algorithm, and `registers.ts` the replica. */
import type { Node } from "@gossip-glomers/protocol";
import { Registers } from "./registers.ts";
import { serveTransactions } from "./transactions.ts";

export function createFinalServer(intervalMs: number): (node: Node) => void {
  return (node) => node.onInit(() => serveTransactions(node, new Registers(), intervalMs));
}

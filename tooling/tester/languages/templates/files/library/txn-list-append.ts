/** A node for Maelstrom's workload txn-list-append. */
import { type Json, type Node, txnListAppend } from "@gossip-glomers/protocol";

/** Sets up one node. Keep its state in this function, so that a unit test can run several nodes in one process. */
export function server(node: Node): void {
  const store = new Map<Json, Json[]>();

  node.serve(txnListAppend, {
    txn: ({ txn }) => ({
      txn: txn.map(([f, key, value]) => {
        if (f === "r") return [f, key, store.get(key) ?? null];
        store.set(key, [...(store.get(key) ?? []), value]);
        return [f, key, value];
      }),
    }),
  });
}

/** A node for Maelstrom's workload txn-rw-register. */
import { type Json, type Node, txnRwRegister } from "@gossip-glomers/protocol";

/** Sets up one node. Keep its state in this function, so that a unit test can run several nodes in one process. */
export function server(node: Node): void {
  const store = new Map<Json, Json>();

  node.serve(txnRwRegister, {
    txn: ({ txn }) => ({
      txn: txn.map(([f, key, value]) => {
        if (f === "r") return [f, key, store.get(key) ?? null];
        store.set(key, value);
        return [f, key, value];
      }),
    }),
  });
}

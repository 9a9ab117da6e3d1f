/** A node for Maelstrom's workload txn-rw-register. */
import { type Json, type Node, txnRwRegister } from "@gossip-glomers/protocol";

/** Sets up one node. Keep its state inside this function: in unit tests, nodes share module-level variables. */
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

/** An attempt that fails: every tenth transaction aborts, but its writes are already in the registers. */
import { type Json, type Node, RpcError, txnRwRegister } from "@gossip-glomers/protocol";

const ABORT_EVERY_TXNS = 10;

export function server(node: Node): void {
  const registers = new Map<Json, Json>();
  let txnCount = 0;
  node.serve(txnRwRegister, {
    txn({ txn }) {
      const results = txn.map((op) => {
        const [operation, key, value] = op;
        if (operation === "r") return ["r", key, registers.get(key) ?? null] as const;
        registers.set(key, value);
        return op;
      });
      txnCount += 1;
      if (txnCount % ABORT_EVERY_TXNS === 0) throw RpcError.txnConflict("aborted");
      return { txn: results };
    },
  });
}

import {
  type Json,
  type Node,
  type TxnReadRegister,
  type TxnWrite,
  txnRwRegister,
} from "@gossip-glomers/protocol";

export function server(node: Node): void {
  const registers = new Map<Json, Json>();

  node.serve(txnRwRegister, {
    txn({ txn }) {
      const results: (TxnReadRegister | TxnWrite)[] = [];
      for (const [operation, key, value] of txn) {
        if (operation === "r") {
          const current = registers.get(key);
          if (current === undefined) throw new Error(`${key} has no value`);
          results.push(["r", key, current]);
          continue;
        }
        registers.set(key, value);
        results.push(["w", key, value]);
      }
      return { txn: results };
    },
  });
}

import {
  type Json,
  message,
  type Node,
  type TxnReadRegister,
  type TxnWrite,
  txnRwRegister,
} from "@gossip-glomers/protocol";

interface Write {
  readonly key: Json;
  readonly value: Json;
}

const replicateWrite = message<Write>("replicate");
const replicateWrites = message<{ writes: readonly Write[] }>("replicate");

/** Returns the node's map. Calls `onCommit` with the writes of each transaction. */
function serveClients(node: Node, onCommit: (writes: readonly Write[]) => void): Map<Json, Json> {
  // Keep a map from keys to values. If handlers run in threads, hold its lock for the whole transaction.
  const store = new Map<Json, Json>();
  node.serve(txnRwRegister, {
    txn({ txn }) {
      // Execute each transaction without interruption, and collect its writes in a list.
      const writes: Write[] = [];
      // Go through the steps in order. For `w`, store the value. For `r`, put the stored value, if there is
      // one, in place of `null`.
      const steps = txn.map(([operation, key, value]): TxnReadRegister | TxnWrite => {
        if (operation === "r") return ["r", key, store.get(key) ?? null];
        store.set(key, value);
        writes.push({ key, value });
        return ["w", key, value];
      });
      onCommit(writes);
      // Reply with `txn_ok`, and all steps in the field `txn`.
      return { txn: steps };
    },
  });
  return store;
}

/**
 * A partition may lose that message. So retry it in the background, every second, until it is acknowledged, as
 * in 3c.
 */
async function retry(call: () => Promise<unknown>): Promise<void> {
  let isAcknowledged = false;
  while (!isAcknowledged) {
    isAcknowledged = await call().then(
      () => true,
      () => false,
    );
  }
}

export function server6a(node: Node): void {
  serveClients(node, () => {});
}

export function server6b(node: Node): void {
  // Execute each transaction on the node’s own map, as in 6a.
  const store = serveClients(node, (writes) => {
    // Send each write to the other node in a custom message, such as `{"type":"replicate","key":1,"value":6}`,
    // as an RPC. Reply to the client without waiting for the other node.
    for (const peer of node.peers) {
      for (const write of writes)
        void retry(() => node.rpc(peer, replicateWrite, write, { timeoutMs: 1_000 }));
    }
  });
  // On `replicate`, store the value, and reply with `replicate_ok`.
  node.on(replicateWrite, ({ key, value }) => void store.set(key, value));
}

export function server6c(node: Node): void {
  const store = serveClients(node, (writes) => {
    // Afterwards, send the whole list to the other node in one `replicate` message, and retry it as in 6b.
    // Reply to the client without waiting for the other node.
    for (const peer of node.peers)
      void retry(() => node.rpc(peer, replicateWrites, { writes }, { timeoutMs: 1_000 }));
  });
  // On `replicate`, store all of the writes, in order and without interruption. Then reply with `replicate_ok`.
  node.on(replicateWrites, ({ writes }) => {
    for (const { key, value } of writes) store.set(key, value);
  });
}

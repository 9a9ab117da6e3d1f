/** A node for Maelstrom's workload lin-kv. */
import { type Json, linKvWorkload, type Node, RpcError } from "@gossip-glomers/protocol";

/** Sets up one node. Keep its state in this function, so that a unit test can run several nodes in one process. */
export function server(node: Node): void {
  const store = new Map<Json, Json>();

  function getValue(key: Json): Json {
    const value = store.get(key);
    if (value === undefined) throw RpcError.keyDoesNotExist("no such key");
    return value;
  }

  node.serve(linKvWorkload, {
    read: ({ key }) => ({ value: getValue(key) }),
    write({ key, value }) {
      store.set(key, value);
    },
    cas({ key, from, to }) {
      if (getValue(key) !== from) throw RpcError.preconditionFailed("it has another value");
      store.set(key, to);
    },
  });
}

import { gCounter, isRpcError, kv, type Node } from "@gossip-glomers/protocol";

export function server4(node: Node): void {
  let syncCount = 0;

  // Keep the total in the store, under the key `total`. If reading it returns error 20 (key does not exist),
  // the total is still 0.
  async function readTotal(): Promise<number> {
    try {
      const { value } = await node.rpc("seq-kv", kv.read, { key: "total" });
      return Number(value);
    } catch (error) {
      if (isRpcError(error) && error.code === 20) return 0;
      throw error;
    }
  }

  // On `add`, read the total. Then send a `cas` from that value to the value plus `delta`, with
  // `create_if_not_exists`. If that returns error 22 (precondition failed), another add came first: read again
  // and retry. Reply once the `cas` has succeeded.
  async function add(delta: number): Promise<void> {
    const from = await readTotal();
    try {
      await node.rpc("seq-kv", kv.cas, { key: "total", from, to: from + delta, create_if_not_exists: true });
    } catch (error) {
      if (isRpcError(error) && error.code === 22) return add(delta);
      throw error;
    }
  }

  node.serve(gCounter, {
    add: ({ delta }) => add(delta),
    async read() {
      // On `read`, first make the store catch up: set a second key, such as `sync`, to a value that has never
      // been written before, such as the node ID plus a counter (`"n0-17"`). Writing the same value again
      // changes nothing, and so does not help.
      syncCount += 1;
      await node.rpc("seq-kv", kv.write, { key: "sync", value: `${node.id}-${syncCount}` });
      // After that write, read `total`, and reply with it.
      return { value: await readTotal() };
    },
  });
}

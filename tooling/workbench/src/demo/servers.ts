/** The nodes of the demonstration: two with a mistake that everybody makes once, and one without it. */
import { broadcast, gCounter, type Json, kv, type Node, RpcError } from "@gossip-glomers/protocol";

/** Passes each new value on to its neighbours, and hopes that it arrives. */
export function hopefulBroadcast(node: Node): void {
  serveBroadcast(node, (neighbour, message) => node.send(neighbour, broadcast.broadcast, { message }));
}

/** Passes each new value on until the neighbour has acknowledged it. */
export function patientBroadcast(node: Node): void {
  serveBroadcast(node, async (neighbour, message) => {
    for (let isAcked = false; !isAcked; ) {
      isAcked = await node.rpc(neighbour, broadcast.broadcast, { message }).then(
        () => true,
        () => false,
      );
    }
  });
}

function serveBroadcast(node: Node, tell: (neighbour: string, message: Json) => unknown): void {
  const messages = new Set<Json>();
  let neighbours: readonly string[] = [];
  node.serve(broadcast, {
    topology: ({ topology }) => {
      neighbours = topology[node.id] ?? [];
    },
    broadcast: ({ message }) => {
      if (messages.has(message)) return;
      messages.add(message);
      for (const neighbour of neighbours) void tell(neighbour, message);
    },
    read: () => ({ messages: [...messages] }),
  });
}

const KEY = "total";

/** Reads the total and writes a larger one: whoever did the same in between is overwritten. */
export function hastyCounter(node: Node): void {
  const total = async (): Promise<number> => {
    const { value } = await node.rpc("seq-kv", kv.read, { key: KEY }).catch((error: unknown) => {
      if (error instanceof RpcError && error.code === 20) return { value: 0 };
      throw error;
    });
    return Number(value);
  };
  node.serve(gCounter, {
    add: async ({ delta }) => {
      await node.rpc("seq-kv", kv.write, { key: KEY, value: (await total()) + delta });
    },
    read: async () => ({ value: await total() }),
  });
}

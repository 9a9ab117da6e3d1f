/** The nodes of `glomers demo`: two with a classic bug, and a correct one. */
import { broadcast, gCounter, type Json, kv, type Node, RpcError } from "@gossip-glomers/protocol";

/** Bug: sends each new value to its neighbours only once, so a partition loses it. */
export function sendOnceBroadcast(node: Node): void {
  serveBroadcast(node, (neighbour, message) => node.send(neighbour, broadcast.broadcast, { message }));
}

/** Resends each new value until the neighbour acknowledges it. */
export function retryingBroadcast(node: Node): void {
  serveBroadcast(node, async (neighbour, message) => {
    let isAcknowledged = false;
    while (!isAcknowledged) {
      isAcknowledged = await node.rpc(neighbour, broadcast.broadcast, { message }).then(
        () => true,
        () => false,
      );
    }
  });
}

function serveBroadcast(node: Node, forward: (neighbour: string, message: Json) => unknown): void {
  const messages = new Set<Json>();
  let neighbours: readonly string[] = [];
  node.serve(broadcast, {
    topology: ({ topology }) => {
      neighbours = topology[node.id] ?? [];
    },
    broadcast: ({ message }) => {
      if (messages.has(message)) return;
      messages.add(message);
      for (const neighbour of neighbours) void forward(neighbour, message);
    },
    read: () => ({ messages: [...messages] }),
  });
}

const TOTAL_KEY = "total";
const KEY_DOES_NOT_EXIST = 20;

/** Bug (lost update): reads and then writes without compare-and-set, so concurrent adds are lost. */
export function racyCounter(node: Node): void {
  const readTotal = async (): Promise<number> => {
    const { value } = await node.rpc("seq-kv", kv.read, { key: TOTAL_KEY }).catch((error: unknown) => {
      if (error instanceof RpcError && error.code === KEY_DOES_NOT_EXIST) return { value: 0 };
      throw error;
    });
    return Number(value);
  };
  node.serve(gCounter, {
    add: async ({ delta }) => {
      const total = await readTotal();
      await node.rpc("seq-kv", kv.write, { key: TOTAL_KEY, value: total + delta });
    },
    read: async () => ({ value: await readTotal() }),
  });
}

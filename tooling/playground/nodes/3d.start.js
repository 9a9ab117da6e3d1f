import { broadcast } from "@gossip-glomers/protocol";

export function server(node) {
  const seen = new Set();
  let neighbours = [];

  async function tell(other, message) {
    try {
      await node.rpc(other, broadcast.broadcast, { message });
    } catch {
      tell(other, message);
    }
  }

  node.serve(broadcast, {
    broadcast({ message }, { src }) {
      if (seen.has(message)) return;
      seen.add(message);
      // 1. Return here if node.peers includes src, the sender.
      // 2. Loop over node.peers instead: all other nodes.
      for (const other of neighbours) tell(other, message);
    },

    read() {
      return { messages: [...seen] };
    },

    topology({ topology }) {
      neighbours = topology[node.id];
    },
  });
}

import { broadcast } from "@gossip-glomers/protocol";

export function server(node) {
  const seen = new Set();

  async function tell(other, message) {
    try {
      await node.rpc(other, broadcast.broadcast, { message });
    } catch {
      tell(other, message);
    }
  }

  node.serve(broadcast, {
    broadcast({ message }, { src }) {
      seen.add(message);
      // The node that sent it tells the others, too.
      if (node.peers.includes(src)) return;
      for (const other of node.peers) tell(other, message);
    },

    read() {
      return { messages: [...seen] };
    },

    // Not needed in this step.
    topology() {},
  });
}

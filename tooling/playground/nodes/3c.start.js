import { broadcast } from "@gossip-glomers/protocol";

export function server(node) {
  const seen = new Set();
  let neighbours = [];

  async function tell(other, message) {
    node.send(other, broadcast.broadcast, { message });
  }

  node.serve(broadcast, {
    broadcast({ message }) {
      if (seen.has(message)) return;
      seen.add(message);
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

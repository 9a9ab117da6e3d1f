import { broadcast } from "@gossip-glomers/protocol";

export function server(node) {
  const seen = new Set();
  let neighbours = [];

  node.serve(broadcast, {
    broadcast({ message }) {
      if (seen.has(message)) return;
      seen.add(message);
      for (const other of neighbours) {
        node.send(other, broadcast.broadcast, { message });
      }
    },

    read() {
      return { messages: [...seen] };
    },

    // Called once, at the start: who is next to whom.
    topology({ topology }) {
      neighbours = topology[node.id];
    },
  });
}

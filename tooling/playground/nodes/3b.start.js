import { broadcast } from "@gossip-glomers/protocol";

export function server(node) {
  const seen = new Set();
  let neighbours = [];

  node.serve(broadcast, {
    broadcast({ message }) {
      seen.add(message);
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

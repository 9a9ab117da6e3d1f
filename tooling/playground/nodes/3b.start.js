import { broadcast } from "@gossip-glomers/protocol";

export function server(node) {
  const seen = new Set();
  let neighbours = [];

  node.serve(broadcast, {
    topology({ topology }) {
      neighbours = topology[node.id];
    },
    broadcast({ message }) {
      seen.add(message);
    },
    read() {
      return { messages: [...seen] };
    },
  });
}

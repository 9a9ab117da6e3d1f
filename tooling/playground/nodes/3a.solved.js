import { broadcast } from "@gossip-glomers/protocol";

export function server(node) {
  const seen = new Set();

  node.serve(broadcast, {
    topology({ topology }) {},

    broadcast({ message }) {
      seen.add(message);
    },
    read() {
      return { messages: [...seen] };
    },
  });
}

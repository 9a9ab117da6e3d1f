import { broadcast, message } from "@gossip-glomers/protocol";

// Nodes send each other news. Only clients send broadcast.
const news = message("news");

export function server(node) {
  const seen = new Set();
  let neighbours = []; // node.peers lists all other nodes.

  // From another node.
  node.on(news, ({ number }) => {
    if (seen.has(number)) return {};
    seen.add(number);
    for (const other of neighbours) tell(other, number);
    return {};
  });

  node.serve(broadcast, {
    topology({ topology }) {
      neighbours = topology[node.id];
    },
    // From a client.
    broadcast({ message }) {
      seen.add(message);
      for (const other of neighbours) tell(other, message);
    },
    read() {
      return { messages: [...seen] };
    },
  });

  async function tell(other, number) {
    try {
      await node.rpc(other, news, { number });
    } catch {
      tell(other, number);
    }
  }
}

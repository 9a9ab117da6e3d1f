import { broadcast, message } from "@gossip-glomers/protocol";

// Nodes send each other news. Only clients send broadcast.
const news = message("news");

export function server(node) {
  const seen = new Set();
  let neighbours = [];

  function tell(to, number) {
    node.rpc(to, news, { number }).catch(() => tell(to, number));
  }

  node.on(news, ({ number }) => {
    if (seen.has(number)) return {};
    seen.add(number);
    for (const other of neighbours) tell(other, number);
    return {};
  });

  node.serve(broadcast, {
    broadcast({ message }) {
      seen.add(message);
      for (const other of neighbours) tell(other, message);
    },
    topology({ topology }) {
      neighbours = topology[node.id];
    },
    read() {
      return { messages: [...seen] };
    },
  });
}

import { broadcast, message } from "@gossip-glomers/protocol";

const news = message("news");

export function server(node) {
  const seen = new Set();

  // From another node.
  node.on(news, ({ number }) => {
    seen.add(number);
    return {};
  });

  node.serve(broadcast, {
    topology() {},

    // From a client.
    broadcast({ message }) {
      seen.add(message);
      for (const other of node.peers) tell(other, message);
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

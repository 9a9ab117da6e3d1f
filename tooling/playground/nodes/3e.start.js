import { broadcast, message } from "@gossip-glomers/protocol";

const news = message("news");

export function server(node) {
  const seen = new Set();

  function tell(to, numbers) {
    node.rpc(to, news, { numbers }).catch(() => tell(to, numbers));
  }

  node.on(news, ({ numbers }) => {
    for (const number of numbers) seen.add(number);
    return {};
  });

  node.serve(broadcast, {
    broadcast({ message }) {
      seen.add(message);
      for (const other of node.peers) tell(other, [message]);
    },
    topology() {},
    read() {
      return { messages: [...seen] };
    },
  });
}

import { broadcast, message, type Node, narrowValues } from "@gossip-glomers/protocol";

const workload = narrowValues(broadcast, (value) => typeof value === "number");
const rumour = message<{ readonly values: readonly number[] }>("rumour");

export function server(node: Node): void {
  const seen = new Set<number>();
  node.serve(workload, {
    topology: () => {},
    broadcast: ({ message }) => seen.add(message),
    read: () => ({ messages: [...seen] }),
  });
  node.on(rumour, ({ values }) => {
    for (const value of values) seen.add(value);
  });
  node.onInit(() => {
    node.every(100, () => {
      for (const peer of node.peers) node.send(peer, rumour, { values: [...seen] });
    });
  });
}

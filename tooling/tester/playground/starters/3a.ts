import { broadcast, type Json, type Node } from "@gossip-glomers/protocol";

export function server(node: Node): void {
  const seen = new Set<Json>();

  node.serve(broadcast, {
    topology() {
      // A single node has no neighbours.
    },
    broadcast({ message }) {
      // Returning acknowledges the number.
    },
    read() {
      return { messages: [...seen] };
    },
  });
}

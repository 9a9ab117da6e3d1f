import { type Node, uniqueIds } from "@gossip-glomers/protocol";

export function server2(node: Node): void {
  // Keep a counter in the node, and increment it for each `generate` request. If handlers run in threads,
  // increment and read it under one lock.
  let count = 0;
  node.serve(uniqueIds, {
    generate() {
      count += 1;
      // Reply with a string that combines the node ID and the counter, such as `"n0-7"`.
      return { id: `${node.id}-${count}` };
    },
  });
}

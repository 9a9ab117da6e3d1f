import { type Node, uniqueIds } from "@gossip-glomers/protocol";

export function server(node: Node): void {
  let count = 0;

  node.serve(uniqueIds, {
    generate() {
      count += 1;
      return { id: count };
    },
  });
}

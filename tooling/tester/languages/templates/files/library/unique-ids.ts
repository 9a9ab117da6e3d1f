/** A node for Maelstrom's workload unique-ids. */
import { type Node, uniqueIds } from "@gossip-glomers/protocol";

/** Sets up one node. Keep its state in this function, so that a unit test can run several nodes in one process. */
export function server(node: Node): void {
  let count = 0;

  node.serve(uniqueIds, {
    generate() {
      count += 1;
      return { id: `${node.id}-${count}` };
    },
  });
}

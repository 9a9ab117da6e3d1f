/** A node for Maelstrom's workload unique-ids. */
import { type Node, uniqueIds } from "@gossip-glomers/protocol";

/** Sets up one node. Keep its state in here: in a test that calls `simulate`, the nodes share this module. */
export function server(node: Node): void {
  let count = 0;

  node.serve(uniqueIds, {
    generate() {
      count += 1;
      return { id: `${node.id}-${count}` };
    },
  });
}

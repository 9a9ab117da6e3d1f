/** A node for Maelstrom's workload unique-ids. */
import { type Node, uniqueIds } from "@gossip-glomers/protocol";

/** Sets up one node. Keep its state inside this function: in unit tests, nodes share module-level variables. */
export function server(node: Node): void {
  let count = 0;

  node.serve(uniqueIds, {
    generate() {
      count += 1;
      return { id: `${node.id}-${count}` };
    },
  });
}

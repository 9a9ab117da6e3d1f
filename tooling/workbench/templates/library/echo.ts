/** A node for Maelstrom's workload echo. */
import { echo, type Node } from "@gossip-glomers/protocol";

/** Sets up one node. Keep its state in here: in a test that calls `simulate`, the nodes share this module. */
export function server(node: Node): void {
  node.serve(echo, {
    echo: ({ echo }) => ({ echo }),
  });
}

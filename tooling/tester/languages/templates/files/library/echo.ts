/** A node for Maelstrom's workload echo. */
import { echo, type Node } from "@gossip-glomers/protocol";

/** Sets up one node. Keep its state in this function, so that a unit test can run several nodes in one process. */
export function server(node: Node): void {
  node.serve(echo, {
    echo: ({ echo }) => ({ echo }),
  });
}

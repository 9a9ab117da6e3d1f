/** A node for Maelstrom's workload echo. */
import { echo, type Node } from "@gossip-glomers/protocol";

/** Sets up one node. Keep its state inside this function: in unit tests, nodes share module-level variables. */
export function server(node: Node): void {
  node.serve(echo, {
    echo: ({ echo }) => ({ echo }),
  });
}

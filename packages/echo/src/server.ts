/** Challenge 1: reply to each `echo` request with the value that it carries. */
import { echo, type Node } from "@gossip-glomers/protocol";

/** Registers the `echo` handler. The node itself handles `init`, and wraps the result in an `echo_ok`. */
export function server(node: Node): void {
  node.serve(echo, {
    echo: (request) => ({ echo: request.echo }),
  });
}

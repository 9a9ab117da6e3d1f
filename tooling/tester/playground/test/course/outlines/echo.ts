import { echo, type Node } from "@gossip-glomers/protocol";

export function server1(node: Node): void {
  node.serve(echo, {
    // Take the field `echo` from the body of the request.
    // Reply with a body whose `type` is `echo_ok`, and whose field `echo` has that value.
    echo: (request) => ({ echo: request.echo }),
  });
}

import { echo, type Node } from "@gossip-glomers/protocol";

export function server(node: Node): void {
  node.serve(echo, {
    echo(request) {
      return { echo: "hello" };
    },
  });
}

/** JavaScript rounds an integer such as 9007199254740993, so the echo would differ from the request. */
import { echo, type Node } from "@gossip-glomers/protocol";
import { server as serveEcho } from "./server.ts";

/** Registers the echo handler on a node. */
export function server(node: Node): void {
  // The call is optional because released versions accept a test double that has only `serve`.
  node.refuseRoundedNumbers?.(echo);
  serveEcho(node);
}

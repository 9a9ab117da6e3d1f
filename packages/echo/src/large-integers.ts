/** JavaScript rounds an integer such as 9007199254740993, so the echo would differ from the request. */
import { echo, type Node } from "@gossip-glomers/protocol";
import { server as serveEcho } from "./server.ts";

/** Registers the echo handler on a node. */
export function server(node: Node): void {
  // Released versions accept a stub with only `serve`, which a JavaScript test may pass.
  if ("refuseRoundedNumbers" in node) node.refuseRoundedNumbers(echo);
  serveEcho(node);
}

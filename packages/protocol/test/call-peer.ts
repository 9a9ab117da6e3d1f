import type { Node, NodeSetup } from "@gossip-glomers/protocol";
import { cluster } from "@gossip-glomers/protocol/testing";

/** Starts a cluster, and gives n0 a tenth of a second for a call. */
export async function callPeer<Reply>(
  server: NodeSetup,
  call: (node: Node) => Promise<Reply>,
): Promise<Reply> {
  const { node, advance } = await cluster(server);
  const [reply] = await Promise.all([call(node("n0").node), advance(100)]);
  return reply;
}

import { type Node, RpcError } from "@gossip-glomers/protocol";

/**
 * Guards the handler of a message between nodes, whose content the receiver trusts. A client's `decided`, for
 * example, would fill a slot that the store knows nothing of.
 * @throws {RpcError} `not-supported` (10), unless `src` is a peer
 */
export function requirePeer(node: Node, src: string): void {
  if (!node.peers.includes(src)) throw RpcError.notSupported("only another node may send this message");
}

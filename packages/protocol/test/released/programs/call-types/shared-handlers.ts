// Holds since release 97e378c32.
/** A handler fits every message with the same payloads. */
import {
  broadcast,
  echo,
  type Handler,
  type HandlerResult,
  type Json,
  message,
  type Node,
  type ReplyOf,
  type RequestContext,
} from "@gossip-glomers/protocol";

const gossip = message<{ readonly message: Json }>("gossip");
const relay = message<{ readonly echo: Json }, { readonly echo: Json }>("relay");

export function shareWithoutReply(
  node: Node,
  forClients: Handler<typeof broadcast.broadcast>,
  forPeers: Handler<typeof gossip>,
): void {
  node.on(gossip, forClients);
  node.on(broadcast.broadcast, forPeers);
  node.serve({ gossip, broadcast: broadcast.broadcast }, { gossip: forClients, broadcast: forPeers });
  node.on(broadcast.topology, (_, context) => forClients({ message: 0 }, context));
}

export function shareWithReply(
  node: Node,
  forClients: Handler<typeof echo.echo>,
  forPeers: Handler<typeof relay>,
): void {
  node.on(relay, forClients);
  node.on(echo.echo, forPeers);
}

export async function callHandler(
  handler: Handler<typeof broadcast.broadcast>,
  context: RequestContext,
): Promise<HandlerResult<ReplyOf<typeof gossip>>> {
  return handler({ message: 0 }, context);
}

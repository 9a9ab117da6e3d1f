/** Builds wrong and unusual nodes from correct ones, by intercepting their requests. */
import { type Json, message, type Node, RpcError } from "@gossip-glomers/protocol";
import { unreplicatedNodes } from "./unreplicated-nodes.ts";

export type Server = (node: Node) => void;
export type Body = { readonly [field: string]: Json };

export const UNAVAILABLE = 11;

/** Lets `intercept` handle each request of `server`, which it can pass on with `next`. */
export function wrap(
  server: Server,
  intercept: (node: Node, type: string, next: () => unknown, request: unknown, context: unknown) => unknown,
): Server {
  return (node) => {
    const original = node.serve;
    const serve = (protocol: object, handlers: { [type: string]: (...args: unknown[]) => unknown }): void => {
      const wrapped = Object.entries(handlers).map(([type, handle]) => [
        type,
        (...args: unknown[]) => intercept(node, type, () => handle(...args), args[0], args[1]),
      ]);
      Reflect.apply(original, node, [protocol, Object.fromEntries(wrapped)]);
    };
    server(Object.assign(node, { serve }));
  };
}

export function refuseWhen(server: Server, shouldRefuse: (node: Node, type: string) => boolean): Server {
  return wrap(server, (node, type, next) => {
    if (type !== "topology" && shouldRefuse(node, type)) throw new RpcError(UNAVAILABLE, "no leader");
    return next();
  });
}

/** Every node forwards sends and polls to n0. With `sharesCommits`, it also forwards commits. */
export function createProxiedLog(sharesCommits: boolean): Server {
  const forwarded = ["send", "poll", ...(sharesCommits ? ["commit_offsets", "list_committed_offsets"] : [])];
  return wrap(unreplicatedNodes.kafka, async (node, type, next, request) => {
    if (node.id === "n0" || !forwarded.includes(type)) return next();
    const { msgs, offset, offsets } = await node.rpc("n0", message<Body, Body>(type), Object(request));
    return JSON.parse(JSON.stringify({ msgs, offset, offsets }));
  });
}

// Holds since release 0f13afb5a.
/** `receive` can be passed as a callback, and wrapped. */
import type { Node } from "@gossip-glomers/protocol";

declare const node: Node;
declare const messages: readonly unknown[];

messages.forEach(node.receive, node);
messages.forEach(node.receive.bind(node));

export const wrappers: Node["receive"][] = [
  (message, receivedAt) => node.receive(message, receivedAt),
  (...args) => node.receive(...args),
];

declare const parameters: Parameters<Node["receive"]>;

export const pair: [message: unknown, receivedAt?: number | undefined] = parameters;

export const extended: Node["receive"] = (message, receivedAt, isDropped: boolean = false) => {
  if (!isDropped) node.receive(message, receivedAt);
};

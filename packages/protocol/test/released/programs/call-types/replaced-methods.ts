// Holds since release 97e378c32.
/** A function of one's own may stand in for a method of the node. */
import type { Definition, Node } from "@gossip-glomers/protocol";

declare function record<Request extends object>(
  dest: string,
  definition: Definition<Request, object>,
  payload: NoInfer<Request>,
): void;

export const senders: Node["send"][] = [
  record,
  (dest, definition, payload) => record(dest, definition, payload),
  (_dest, _definition, payload) => void Object.keys(payload),
];

declare const node: Node;

export const wrapper: Pick<Node, "send" | "rpc" | "on" | "serve"> = {
  send: (dest, definition, payload) => node.send(dest, definition, payload),
  rpc: (...args) => node.rpc(...args),
  on: (definition, handler) => node.on(definition, handler),
  serve: (contract, handlers) => node.serve(contract, handlers),
};

export const sendByRpc: Node["send"] = (dest, definition, payload) =>
  void node.rpc(dest, definition, payload);

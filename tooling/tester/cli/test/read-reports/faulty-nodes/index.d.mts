import type { Node } from "@gossip-glomers/protocol";

export const faultyNodes: {
  readonly [workload: string]: { readonly [bug: string]: (node: Node) => void };
};

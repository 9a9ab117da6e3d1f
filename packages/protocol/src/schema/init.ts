/** The `init` message, which gives a node its ID at the start of a run. */
import { list, string } from "./json-schema.ts";
import type { Protocol } from "./rpc.ts";

export const init: Protocol = {
  name: "init",
  exportName: "init",
  kind: "setup",
  description: "The first message that every node receives. The node must reply within 10 s.",
  guarantees: {},
  rpcs: [
    {
      type: "init",
      name: "Init",
      description: "Tells a node its own name and the names of all nodes.",
      request: {
        node_id: string("The name of the node that receives this."),
        node_ids: list(
          string("The name of a node."),
          "The names of all nodes, including the receiver, in the same order for every node.",
        ),
      },
      reply: {},
      replyIsOpen: true,
      examples: [{ request: { node_id: "n0", node_ids: ["n0", "n1", "n2"] }, reply: {} }],
    },
  ],
};

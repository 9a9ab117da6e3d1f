/** Workload `g-set`: a grow-only set. */
import { anything, listOrNull } from "./json-schema.ts";
import type { Protocol } from "./rpc.ts";

export const gSet: Protocol = {
  name: "g-set",
  exportName: "gSet",
  kind: "workload",
  description: "A grow-only set that must converge to the same elements on all nodes.",
  guarantees: {
    "g-set":
      "Eventual consistency. A read may miss elements, but must return only elements that clients added. After the faults have ended, each node's final read must include every acknowledged element.",
  },
  rpcs: [
    {
      type: "add",
      name: "GSetAdd",
      description: "Adds an element.",
      request: { element: anything("The element; Maelstrom sends 0, 1, 2, …, each once.") },
      reply: {},
      examples: [{ request: { element: 0 }, reply: {} }],
    },
    {
      type: "read",
      name: "GSetRead",
      description: "Requests all elements that the node knows.",
      request: {},
      reply: {
        value: listOrNull(anything("An element."), "All elements that the node knows, in any order."),
      },
      examples: [{ request: {}, reply: { value: [0, 1] } }],
    },
  ],
};

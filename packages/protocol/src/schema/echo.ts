/** Workload `echo`. */
import { anything } from "./json-schema.ts";
import type { Protocol } from "./rpc.ts";

export const echo: Protocol = {
  name: "echo",
  exportName: "echo",
  kind: "workload",
  description: "Nodes reply with the value of the request.",
  guarantees: {
    echo: "Every reply has the value of its request.",
  },
  rpcs: [
    {
      type: "echo",
      name: "Echo",
      description: "Asks the node to reply with the same value.",
      request: { echo: anything("Any value; Maelstrom sends a string.") },
      reply: { echo: anything("The value of the request, unchanged.") },
      examples: [{ request: { echo: "Please echo 35" }, reply: { echo: "Please echo 35" } }],
    },
  ],
};

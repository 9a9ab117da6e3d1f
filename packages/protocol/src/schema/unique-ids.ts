/** Workload `unique-ids`. */
import { anything } from "./json-schema.ts";
import type { Protocol } from "./rpc.ts";

export const uniqueIds: Protocol = {
  name: "unique-ids",
  exportName: "uniqueIds",
  kind: "workload",
  description: "Nodes generate globally unique IDs.",
  guarantees: {
    "unique-ids": "No two replies have the same ID, whichever nodes sent them.",
  },
  rpcs: [
    {
      type: "generate",
      name: "Generate",
      description: "Requests a new ID.",
      request: {},
      reply: {
        id: anything(
          "Any value. Preferably use only strings or only integers, as Maelstrom cannot sort mixed types.",
        ),
      },
      examples: [{ request: {}, reply: { id: "n1-123" } }],
    },
  ],
};

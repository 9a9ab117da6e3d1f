/** Service `lin-tso`: a timestamp oracle. */
import { integer } from "./json-schema.ts";
import type { Protocol } from "./rpc.ts";

export const tso: Protocol = {
  name: "lin-tso",
  exportName: "tso",
  kind: "service",
  description: "A timestamp service that returns 0, 1, 2, …",
  guarantees: {
    "lin-tso":
      "Linearizability. If any node received a timestamp before you sent your request, you get a greater timestamp.",
  },
  rpcs: [
    {
      type: "ts",
      name: "Timestamp",
      description: "Requests the next timestamp.",
      request: {},
      reply: { ts: integer("A number greater than all earlier timestamps.") },
      examples: [{ request: {}, reply: { ts: 123 } }],
    },
  ],
};

/** The envelope of every message, as Maelstrom accepts it from a node. */
import { integer, type JsonSchema, string } from "./json-schema.ts";

/**
 * Maelstrom stops reading from a node that adds a key, or whose body is a string, a number or an array.
 * It treats a missing or null body as `{}`.
 */
export const envelope: JsonSchema = {
  description:
    "The envelope is the outer JSON object of every message. It may contain only the keys below. If a node sends an invalid envelope, Maelstrom silently stops reading that node's output.",
  type: "object",
  properties: {
    id: integer("Set by Maelstrom. Nodes can omit it; Maelstrom ignores their value."),
    src: string("The sender: a node (`n0`), a client (`c0`) or a service (`lin-kv`)."),
    dest: string("The receiver, which must exist. If it is a client, it must still be awaiting the reply."),
    body: {
      description: "The content, which depends on its `type`.",
      type: ["object", "null"],
    },
  },
  required: ["src", "dest"],
  additionalProperties: false,
  examples: [
    { id: 0, src: "c0", dest: "n0", body: { type: "init", msg_id: 1, node_id: "n0", node_ids: ["n0"] } },
    { src: "n0", dest: "c0", body: { type: "init_ok", in_reply_to: 1 } },
  ],
};

/** The envelope of every message, as Maelstrom accepts it from a node (MAELSTROM.md 4.1). */
import { integer, type JsonSchema, string } from "./json-schema.ts";

/**
 * Maelstrom stops reading from a node that adds a key, or whose body is a string, a number or an array.
 * It treats a missing or null body as `{}`.
 */
export const envelope: JsonSchema = {
  description:
    "Every message has this envelope. Other keys are not allowed: if a node sends an invalid envelope, Maelstrom stops reading its output, without reporting it.",
  type: "object",
  properties: {
    id: integer("Set by Maelstrom. Nodes can omit it; Maelstrom ignores their value."),
    src: string("The sender: a node (`n0`), a client (`c0`) or a service (`lin-kv`)."),
    dest: string("The receiver. It must exist, and a client must still be waiting for the reply."),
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

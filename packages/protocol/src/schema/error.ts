/** The error reply. */
import { integer, type JsonSchema, literal, string } from "./json-schema.ts";

/**
 * The recommended shape. Maelstrom does not validate errors: it allows extra keys, and treats an error
 * without a code as unknown, and therefore indefinite.
 */
export const error: JsonSchema = {
  description: "The reply to a request that failed, or whose outcome is unknown.",
  type: "object",
  properties: {
    type: literal("error", "Marks the reply as an error."),
    in_reply_to: integer("The `msg_id` of the request."),
    msg_id: integer(
      "Number of this message, unique per sender. Optional, because nobody replies to a reply.",
    ),
    code: integer("The error code. Custom codes start at 1000 and are indefinite."),
    text: string("A description for humans."),
  },
  required: ["type", "in_reply_to", "code"],
  examples: [
    { type: "error", in_reply_to: 1, code: 11, text: "still reading the log, try again" },
    { type: "error", in_reply_to: 1, code: 1001, leader: "n2" },
  ],
};

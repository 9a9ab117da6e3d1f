/**
 * Describes an RPC as data, and derives the schemas of its request and reply.
 *
 * Requests may have additional keys. Replies may not: Maelstrom silently discards a reply with an unknown
 * key, which makes the node look slow rather than wrong.
 */
import type { Json } from "../message.ts";
import { integer, type JsonSchema, literal } from "./json-schema.ts";

export type Fields = { readonly [name: string]: JsonSchema };
export type Payload = { readonly [name: string]: Json };

export interface Rpc {
  /** The `type` of the request. The reply's type appends `_ok`. */
  readonly type: string;
  /** Stem of the generated names: `KvRead` gives `KvReadRequest` and `KvReadReply`. */
  readonly name: string;
  readonly description: string;
  /** Fields of the request other than `type` and `msg_id`. */
  readonly request: Fields;
  /** Those fields of the request that may be absent. */
  readonly optional?: readonly string[];
  /** Fields of the reply other than `type`, `msg_id` and `in_reply_to`. */
  readonly reply: Fields;
  /**
   * Allows extra fields in the reply. Set only for `init`, where Maelstrom checks just the reply's type.
   */
  readonly replyIsOpen?: true;
  /** The errors that have a specific meaning for this request, each with an example of its text. */
  readonly errors?: readonly { readonly code: number; readonly text: string }[];
  /** Pairs of a request and its reply, without the fields that every body has. */
  readonly examples: readonly { readonly request: Payload; readonly reply: Payload }[];
}

/** The RPCs of a workload, of a service, or of node initialisation. */
export interface Protocol {
  /** Maelstrom's name for it, and the name of the published schema file. */
  readonly name: string;
  /** The name under which the package exports the generated contract. */
  readonly exportName: string;
  readonly kind: "setup" | "workload" | "service";
  readonly description: string;
  /** TypeScript for the `@example` in the doc comment of the generated contract. */
  readonly usage?: string;
  /**
   * The consistency guarantees, keyed by Maelstrom's name for each workload or service that uses these RPCs.
   */
  readonly guarantees: { readonly [name: string]: string };
  readonly rpcs: readonly Rpc[];
}

export function replyType(rpc: Rpc): string {
  return `${rpc.type}_ok`;
}

/** The whole body of the request. */
export function requestSchema(rpc: Rpc): JsonSchema {
  const payload = requestPayloadSchema(rpc);
  return {
    type: "object",
    description: rpc.description,
    properties: {
      type: literal(rpc.type, "The type of the request."),
      msg_id: integer("Number of this message, unique per sender. If it is missing, no reply is expected."),
      ...rpc.request,
    },
    required: ["type", ...(payload.required ?? [])],
    examples: rpc.examples.map(({ request }) => ({ type: rpc.type, msg_id: 1, ...request })),
  };
}

const msg_id = integer(
  "Number of this message, unique per sender. Optional, because nobody replies to a reply.",
);

/** The whole body of the reply. */
export function replySchema(rpc: Rpc): JsonSchema {
  return {
    type: "object",
    description: `The reply to \`${rpc.type}\`.`,
    properties: {
      type: literal(replyType(rpc), "Confirms that the request succeeded."),
      in_reply_to: integer("The `msg_id` of the request."),
      ...(rpc.replyIsOpen ? {} : { msg_id }),
      ...rpc.reply,
    },
    required: ["type", "in_reply_to", ...Object.keys(rpc.reply)],
    ...(rpc.replyIsOpen ? {} : { additionalProperties: false }),
    examples: rpc.examples.map(({ reply }) => ({ type: replyType(rpc), in_reply_to: 1, ...reply })),
  };
}

/** The request without `type`, `msg_id` and `in_reply_to`, which `Node` handles. */
export function requestPayloadSchema(rpc: Rpc): JsonSchema {
  const optional = new Set(rpc.optional);
  return {
    type: "object",
    description: rpc.description,
    properties: rpc.request,
    required: Object.keys(rpc.request).filter((name) => !optional.has(name)),
    additionalProperties: false,
  };
}

/** The reply without `type`, `msg_id` and `in_reply_to`, which `Node` handles. */
export function replyPayloadSchema(rpc: Rpc): JsonSchema {
  return {
    type: "object",
    description: `The reply to \`${rpc.type}\`.`,
    properties: rpc.reply,
    required: Object.keys(rpc.reply),
    additionalProperties: false,
  };
}

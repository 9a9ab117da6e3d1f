/** The replies that each workload expects, as reports display them. */

import type { WorkloadName } from "@gossip-glomers/protocol";

export interface FieldShape {
  /** A sketch of the field's JSON, in which names stand for values. */
  readonly sketch: string;
  /** For a collection, the required format of each entry, if any. */
  readonly entry?: string;
}

/** The fields of a reply other than `type`, `msg_id` and `in_reply_to`. */
export type ReplyShape = Readonly<Record<string, FieldShape>>;

const ANY_VALUE: FieldShape = { sketch: "value" };
const INTEGER: FieldShape = { sketch: "integer" };
const LIST: FieldShape = { sketch: "[value, …]" };
const COUNTER = { read: { value: INTEGER } };

/**
 * The reply shapes, keyed by workload and request type. Unlisted replies contain only `type`, `msg_id` and
 * `in_reply_to`.
 */
export const REPLY_SHAPES: Readonly<Record<WorkloadName, Readonly<Record<string, ReplyShape>>>> = {
  broadcast: { read: { messages: LIST } },
  echo: { echo: { echo: ANY_VALUE } },
  "g-counter": COUNTER,
  "g-set": { read: { value: LIST } },
  kafka: {
    send: { offset: INTEGER },
    poll: { msgs: { sketch: "{key: [[offset, value], …]}", entry: "[offset, value]" } },
    list_committed_offsets: { offsets: { sketch: "{key: integer}", entry: "an integer" } },
  },
  "lin-kv": { read: { value: ANY_VALUE } },
  "pn-counter": COUNTER,
  "txn-list-append": {
    txn: { txn: { sketch: "[[op, key, value], …]", entry: '["r", key, list] or ["append", key, value]' } },
  },
  "txn-rw-register": {
    txn: { txn: { sketch: "[[op, key, value], …]", entry: '["r", key, value] or ["w", key, value]' } },
  },
  "unique-ids": { generate: { id: ANY_VALUE } },
};

/** `{"type": "read_ok", "messages": [value, …]}` */
export function sketchReply(replyType: string, shape: ReplyShape): string {
  const fields = Object.entries(shape).map(([name, { sketch }]) => `, "${name}": ${sketch}`);
  return `{"type": "${replyType}", "in_reply_to": msg_id${fields.join("")}}`;
}

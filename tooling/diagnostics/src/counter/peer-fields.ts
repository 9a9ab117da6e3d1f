/**
 * Lists the message fields that may carry counts between nodes. Every field is a candidate, whatever its
 * name.
 */

import {
  bodyField,
  type ExactJson,
  groupBy,
  isBetweenNodes,
  isExactRecord,
  perRun,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/history";
import { ENVELOPE_FIELDS } from "../evidence/message-body.ts";
import type { PeerField } from "../wording/phrases/counter.ts";

/** The maximum number of fields to examine. A node that uses ids as field names could produce very many. */
const MAX_FIELDS = 16;

export const listPeerMessages: (run: Run) => readonly SendEvent[] = perRun((run) =>
  [...run.messages.values()].filter(isBetweenNodes),
);

export const listPeerFields: (run: Run) => readonly PeerField[] = perRun((run) => {
  const fields: PeerField[] = [];
  for (const [type, messages] of groupBy(listPeerMessages(run), typeOf)) {
    const names = new Set(messages.flatMap(({ body }) => (isExactRecord(body) ? Object.keys(body) : [])));
    for (const field of names) {
      if (!ENVELOPE_FIELDS.includes(field)) fields.push({ type, field });
    }
  }
  return fields.slice(0, MAX_FIELDS);
});

/** Returns undefined for a message of another type. */
export function readPeerField({ type, field }: PeerField, message: SendEvent): ExactJson | undefined {
  return typeOf(message) === type ? bodyField(message, field) : undefined;
}

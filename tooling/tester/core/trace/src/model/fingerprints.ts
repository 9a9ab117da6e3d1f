/**
 * Compares message bodies without knowing the protocol that the nodes speak.
 *
 * A fingerprint is a string that two messages share if they are the same in some sense. There are three:
 *
 *     function              equal for                        ignores
 *     fingerprintMessage    a retransmission                 msg_id
 *     fingerprintPayload    a copy that any node passes on   also sender, receiver and the order of fields
 *     fingerprintFields     a copy under another type        also type and in_reply_to
 */
import { type ExactJson, isExactList, isExactRecord, printExactJson } from "../exact-json.ts";
import type { SendEvent } from "../trace/events.ts";
import { bodyField } from "./run.ts";

/** The fields that Maelstrom's protocol defines for every body. They say nothing about its content. */
export const ENVELOPE_FIELDS: readonly string[] = ["type", "msg_id", "in_reply_to"];

const messageFingerprints = new WeakMap<SendEvent, string>();

/** Serializes sender, receiver and body without the msg_id. */
export function fingerprintMessage(message: SendEvent): string {
  const cached = messageFingerprints.get(message);
  if (cached !== undefined) return cached;
  const { src, dest, body } = message;
  const fingerprint = `${src} ${dest} ${printExactJson(isExactRecord(body) ? { ...body, msg_id: null } : body)}`;
  messageFingerprints.set(message, fingerprint);
  return fingerprint;
}

/** Serializes a body without its msg_id. */
export function fingerprintPayload({ body }: SendEvent): string {
  return printExactJson(sortFields(body, ["msg_id"]));
}

/** Returns a test for whether a message has the same `fingerprintPayload` as `sample`. */
export function matchCopiesOf(sample: SendEvent): (message: SendEvent) => boolean {
  const payload = fingerprintPayload(sample);
  const fields = isExactRecord(sample.body) ? Object.entries(sample.body) : [];
  // Compare the scalar fields first, because fingerprinting every message of a storm takes seconds.
  const scalars = fields.filter(([name, value]) => name !== "msg_id" && typeof value !== "object");
  return (message) =>
    scalars.every(([name, value]) => bodyField(message, name) === value) &&
    fingerprintPayload(message) === payload;
}

/**
 * Serializes a body without its `ENVELOPE_FIELDS`. This omits `type`, because a node may change the type when
 * forwarding a value.
 */
export function fingerprintFields({ body }: SendEvent): string {
  return printExactJson(sortFields(body, ENVELOPE_FIELDS));
}

/**
 * Flattens message bodies into a map from field path to JSON value. Recurses into objects, but not into
 * lists.
 */
export function flattenFields(messages: readonly Pick<SendEvent, "body">[]): ReadonlyMap<string, string> {
  const fields = new Map<string, string>();
  function visit(path: string, value: ExactJson): void {
    const entries = isExactRecord(value) ? Object.entries(value) : [];
    if (entries.length === 0) fields.set(path, printExactJson(value));
    for (const [name, field = null] of entries) visit(`${path}/${name}`, field);
  }
  for (const [index, { body }] of messages.entries()) visit(String(index), sortFields(body, ENVELOPE_FIELDS));
  return fields;
}

/** Sorts the fields of objects by name, at every depth. `omitted` applies to the top level only. */
function sortFields(value: ExactJson, omitted: readonly string[] = []): ExactJson {
  if (isExactList(value)) return value.map((element) => sortFields(element));
  if (!isExactRecord(value)) return value;
  const fields: [name: string, value: ExactJson][] = [];
  for (const name of Object.keys(value).sort()) {
    const field = value[name];
    if (field !== undefined && !omitted.includes(name)) fields.push([name, sortFields(field)]);
  }
  return Object.fromEntries(fields);
}

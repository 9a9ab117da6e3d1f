/** Shortens a message body for use as a phrase parameter. A whole body can be megabytes long. */
import {
  ENVELOPE_FIELDS,
  isExactRecord,
  printExactJson,
  type SendEvent,
  typeOf,
  viewReceivedBody,
} from "@gossip-glomers/trace";

type Field = { readonly name: string; readonly json: string };

export type BodyExcerpt = {
  readonly type: string;
  /** The body's first few fields, excluding `ENVELOPE_FIELDS`. The last field's JSON may be truncated. */
  readonly fields: readonly Field[];
};

/** Keeps a quoted message, with its sender, receiver and type, within two diagram lines. */
const MAX_FIELDS_CHARS = 64;

export function excerptBody(message: SendEvent): BodyExcerpt {
  const body = viewReceivedBody(message);
  const fields: Field[] = [];
  if (!isExactRecord(body) || typeof body.type !== "string") return { type: typeOf(message), fields };
  for (const [name, value] of Object.entries(body)) {
    if (ENVELOPE_FIELDS.includes(name) || value === undefined) continue;
    fields.push({ name, json: printExactJson(value).slice(0, MAX_FIELDS_CHARS) });
    if (formatFields(fields).length > MAX_FIELDS_CHARS) break;
  }
  return { type: body.type, fields };
}

/** Whether a message has non-envelope fields, and they all fit into a sentence. */
export function hasShortBody(message: SendEvent): boolean {
  const { fields } = excerptBody(message);
  return fields.length > 0 && formatFields(fields).length <= MAX_FIELDS_CHARS;
}

/** `"ack": key 1, value 5` */
export function formatBodyExcerpt({ type, fields }: BodyExcerpt): string {
  if (fields.length === 0) return `"${type}"`;
  const text = formatFields(fields);
  return `"${type}": ${text.length > MAX_FIELDS_CHARS ? `${text.slice(0, MAX_FIELDS_CHARS)}…` : text}`;
}

function formatFields(fields: readonly Field[]): string {
  const formatName = (name: string) => (/^\w+$/.test(name) ? name : printExactJson(name));
  return fields.map(({ name, json }) => `${formatName(name)} ${json}`).join(", ");
}

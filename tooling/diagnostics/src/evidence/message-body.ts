/** Compares and searches message bodies without knowing the protocol that the nodes speak. */
import {
  type ExactJson,
  isExactList,
  isExactRecord,
  printExactJson,
  type SendEvent,
} from "@gossip-glomers/history";

/** The fields that Maelstrom's protocol defines for every body. They say nothing about its content. */
export const ENVELOPE_FIELDS: readonly string[] = ["type", "msg_id", "in_reply_to"];

const fingerprints = new WeakMap<SendEvent, string>();

/** Serializes sender, receiver and body without the msg_id. A retransmission has the same fingerprint. */
export function fingerprintMessage(message: SendEvent): string {
  const { src, dest, body } = message;
  const fingerprint =
    fingerprints.get(message) ??
    `${src} ${dest} ${printExactJson(isExactRecord(body) ? { ...body, msg_id: null } : body)}`;
  fingerprints.set(message, fingerprint);
  return fingerprint;
}

/** Serializes a body without its msg_id. Neither the sender nor the order of the fields matters. */
export function fingerprintPayload({ body }: SendEvent): string {
  return printWithout(body, ["msg_id"]);
}

/** Like `fingerprintPayload`, but also without the type: a node may forward a value under a type of its own. */
export function fingerprintFields({ body }: SendEvent): string {
  return printWithout(body, ENVELOPE_FIELDS);
}

function printWithout(body: ExactJson, omitted: readonly string[]): string {
  if (!isExactRecord(body)) return printExactJson(body);
  const fields = Object.entries(body).filter(([name]) => !omitted.includes(name));
  return printExactJson(Object.fromEntries(fields.sort(([a], [b]) => (a < b ? -1 : 1))));
}

/** Whether a string or number occurs anywhere in a body, as a value or a field name. Message ids do not count. */
export function mentions({ body }: Pick<SendEvent, "body">, wanted: string | number): boolean {
  if (isExactList(body)) return body.some((item) => mentions({ body: item }, wanted));
  if (!isExactRecord(body)) return body === wanted;
  return Object.entries(body).some(([name, field]) => {
    if (name === "msg_id" || name === "in_reply_to") return false;
    return name === wanted || (field !== undefined && mentions({ body: field }, wanted));
  });
}

/** Whether a body is an error or wraps one. A numeric `code` is enough, because nodes may pass on only that. */
export function containsError(body: ExactJson | undefined): boolean {
  if (!isExactRecord(body)) return false;
  return body.type === "error" || typeof body.code === "number" || Object.values(body).some(containsError);
}

const INTEGER = "(?:0|-?[1-9]\\d{0,14})";
const PACKED_INTEGERS = new RegExp(`^${INTEGER}([,;:| ]${INTEGER})*[,;]?$`);

/** Turns the string `"3,0,12"` into a list, and `"3"` into a number. Any other value is returned unchanged. */
export function parsePackedNumbers(value: ExactJson): ExactJson {
  if (typeof value !== "string" || !PACKED_INTEGERS.test(value)) return value;
  const numbers = value.match(/-?\d+/g)?.map(Number) ?? [];
  return numbers.length === 1 ? (numbers[0] ?? value) : numbers;
}

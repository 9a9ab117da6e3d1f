/** Searches message bodies without knowing the protocol that the nodes speak. */
import { type ExactJson, isExactList, isExactRecord, type SendEvent } from "@gossip-glomers/trace";

/**
 * Whether a string or number occurs anywhere in a body, as a value or a field name. Message ids do not count.
 */
export function mentions({ body }: Pick<SendEvent, "body">, wanted: string | number): boolean {
  if (isExactList(body)) return body.some((item) => mentions({ body: item }, wanted));
  if (!isExactRecord(body)) return body === wanted;
  return Object.entries(body).some(([name, field]) => {
    if (name === "msg_id" || name === "in_reply_to") return false;
    return name === wanted || (field !== undefined && mentions({ body: field }, wanted));
  });
}

/**
 * Whether the body or a nested object is an error. Lists are not searched. Any object with a numeric `code`
 * counts, because a node may forward only the error code.
 */
export function containsError(body: ExactJson | undefined): boolean {
  if (!isExactRecord(body)) return false;
  const isError = body.type === "error" || typeof body.code === "number";
  return isError || Object.values(body).some(containsError);
}

/** No leading zeros, and at most 15 digits, so that a `number` holds it exactly. */
const INTEGER = /^(?:0|-?[1-9]\d{0,14})$/;

/**
 * Whether the text is a delimited list of integers, with an optional trailing comma or semicolon. A single
 * regex would overflow the stack on a long list.
 */
function isPackedIntegers(text: string): boolean {
  if (!/^[-\d]/.test(text)) return false;
  return text
    .replace(/[,;]$/, "")
    .split(/[,;:| ]/)
    .every((part) => INTEGER.test(part));
}

/**
 * Turns the string `"3,0,12"` into a list, and `"3"` into a number. Any other value is returned unchanged.
 */
export function parsePackedNumbers(value: ExactJson): ExactJson {
  if (typeof value !== "string" || !isPackedIntegers(value)) return value;
  const numbers = value.match(/-?\d+/g)?.map(Number) ?? [];
  return numbers.length === 1 ? (numbers[0] ?? value) : numbers;
}

/** A word such as `append_entries`, or the name of a node or a client. */
const PLAIN_NAME = /^([a-z_-]*|[nc]\d+)$/;

/**
 * Whether the value contains a string that may be encoded data. Message types, plain names and lists of
 * integers do not count.
 */
export function hasOpaqueText(part: ExactJson | undefined): boolean {
  if (typeof part === "string") return !PLAIN_NAME.test(part) && !isPackedIntegers(part);
  if (isExactList(part)) return part.some(hasOpaqueText);
  if (!isExactRecord(part)) return false;
  return Object.entries(part).some(([name, field]) => name !== "type" && hasOpaqueText(field));
}

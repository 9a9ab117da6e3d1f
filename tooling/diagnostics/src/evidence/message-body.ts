/** What messages say, without their numbers: a message that is sent again says the same. */
import {
  type ExactJson,
  isExactList,
  isExactRecord,
  printExactJson,
  type SendEvent,
} from "@gossip-glomers/history";

const known = new WeakMap<SendEvent, string>();

export function fingerprintMessage(message: SendEvent): string {
  const { src, dest, body } = message;
  const content =
    known.get(message) ??
    `${src} ${dest} ${printExactJson(isExactRecord(body) ? { ...body, msg_id: null } : body)}`;
  known.set(message, content);
  return content;
}

/** Serializes a body without its msg_id. Equal payloads are equal whoever sent them, in any order of fields. */
export function fingerprintPayload({ body }: SendEvent): string {
  return printWithout(body, ["msg_id"]);
}

/** Like `payloadOf`, but also without the type: a node may forward a value under a type of its own. */
export function fingerprintFields({ body }: SendEvent): string {
  return printWithout(body, ["msg_id", "in_reply_to", "type"]);
}

function printWithout(body: ExactJson, omitted: readonly string[]): string {
  if (!isExactRecord(body)) return printExactJson(body);
  const fields = Object.entries(body).filter(([name]) => !omitted.includes(name));
  return printExactJson(Object.fromEntries(fields.sort(([a], [b]) => (a < b ? -1 : 1))));
}

/** Whether a text or a number stands anywhere in a message, be it as the name of a field. */
export function mentions({ body }: Pick<SendEvent, "body">, wanted: string | number): boolean {
  const isIn = (part: ExactJson): boolean => {
    if (isExactList(part)) return part.some(isIn);
    if (!isExactRecord(part)) return part === wanted;
    return Object.entries(part).some(
      ([name, inner]) =>
        !/^(msg_id|in_reply_to)$/.test(name) && (name === wanted || (inner !== undefined && isIn(inner))),
    );
  };
  return isIn(body);
}

/** Whether a body is an error, or has one within: nodes may tell each other only its code. */
export function containsError(body: ExactJson | undefined): boolean {
  if (!isExactRecord(body)) return false;
  return body.type === "error" || typeof body.code === "number" || Object.values(body).some(containsError);
}

const NUMBER = "(?:0|-?[1-9]\\d{0,14})";
const PACKED = new RegExp(`^${NUMBER}([,;:| ]${NUMBER})*[,;]?$`);

/** Numbers that were packed into a text, such as `3,0,12`, as a list; a single one as a number. Anything else stays as it is. */
export function parsePackedNumbers(part: ExactJson): ExactJson {
  if (typeof part !== "string" || !PACKED.test(part)) return part;
  const numbers = part.match(/-?\d+/g)?.map(Number) ?? [];
  return numbers.length === 1 ? (numbers[0] ?? part) : numbers;
}

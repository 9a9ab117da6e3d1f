/**
 * Tests whether a message may carry some data, without knowing the nodes' protocol.
 *
 * Keys and values are small numbers that repeat, so a term or sequence number may equal them by chance. This
 * test therefore has false positives. Use it to rule messages out, or to choose which to quote. To prove that
 * a message carried a value, use value-flow.ts.
 */
import {
  type Datum,
  ENVELOPE_FIELDS,
  type ExactJson,
  isExactList,
  isExactRecord,
  isRecord,
  isVector,
  printEdn,
  type SendEvent,
} from "@gossip-glomers/trace";
import { parseEmbeddedJson } from "./service-calls.ts";

/**
 * Whether the payload contains every string and number in `data`. Repeats count: to match a write of 0 to key
 * 0, the payload must contain two zeros.
 */
export function mayCarry({ body }: Pick<SendEvent, "body">, data: Datum): boolean {
  const fields = isExactRecord(body) ? Object.entries(body) : [];
  const payload = fields.filter(([name]) => !ENVELOPE_FIELDS.includes(name));
  const unused = payload.flatMap(([name, field]) => [name, ...listTokens(field)]);
  for (const scalar of listScalars(data)) {
    const index = unused.findIndex((token) => isTokenOf(token, String(scalar)));
    if (index < 0) return false;
    unused.splice(index, 1);
  }
  return true;
}

export function listScalars(data: Datum | undefined): readonly (string | number)[] {
  if (typeof data === "string" || typeof data === "number") return [data];
  if (isRecord(data)) return Object.values(data).flatMap(listScalars);
  return data !== undefined && isVector(data) ? data.flatMap(listScalars) : [];
}

/** Lists the field names and scalars of a value. */
function listTokens(json: ExactJson | undefined): readonly string[] {
  const value = parseEmbeddedJson(json);
  if (isExactList(value)) return value.flatMap(listTokens);
  if (!isExactRecord(value)) return [String(value)];
  return Object.entries(value).flatMap(([name, field]) => [name, ...listTokens(field)]);
}

/** Whether the token equals the scalar. A name such as "log-9" also matches 9. */
function isTokenOf(token: string, scalar: string): boolean {
  return token === scalar || /^[a-z]{2,}[-_:/]?(\d+)$/i.exec(token)?.[1] === scalar;
}

/** Lists the numbers inside a malformed element: 5 for `"5"`, or 1 and 2 for `[1, 2]`. */
export function listEmbeddedNumbers(element: Datum): readonly number[] {
  if (typeof element === "string") return [Number(element)];
  if (typeof element !== "object") return [];
  return (printEdn(element).match(/-?\b\d+/g) ?? []).map(Number);
}

/**
 * Decodes the keyed values in the messages of the test nodes.
 *
 * A proof may know these nodes' field names. An explanation must infer them.
 */
import type { SendEvent } from "@gossip-glomers/trace";
import type { Body } from "./raw-trace.ts";

/** No test writes a value as large as this. */
const VALUES_PER_KEY = 100_000;

/** Encodes a key and a value as one number, which is the form that a raw trace has for all workloads. */
export function pair(key: unknown, value: unknown): number {
  return (Number(key) + 1) * VALUES_PER_KEY + Number(value);
}

/**
 * Returns the encoded values of a message such as `{"txn":[["append",9,3]]}`, `{"writes":[[9,3]]}`,
 * `{"lists":{"9":[1,2,3]}}` or `{"key":9,"list":[1,2]}`.
 */
export function pairsIn(message: Pick<SendEvent, "body">): readonly number[] {
  const body: Body = Object(message.body);
  // A reply only repeats its request.
  if (body.in_reply_to !== undefined) return [];

  const entries: Body[] = [body.writes, body.lists, body.data, body.state, body.registers].flatMap(
    listEntries,
  );
  if (Array.isArray(body.txn)) entries.unshift(...body.txn.map(([, key, value]: Body) => [key, value]));
  if (body.key !== undefined) entries.push([body.key, body.value ?? body.list]);

  const pairs: number[] = [];
  for (const [key, values] of entries) {
    for (const value of [values].flat()) {
      if (typeof value === "number") pairs.push(pair(key, value));
    }
  }
  return pairs;
}

/** Accepts an object, a list of pairs, or a list of `{ key, value }`. */
function listEntries(table: Body): Body[] {
  if (!Array.isArray(table)) return Object.entries(Object(table));
  return table.map((row) => (Array.isArray(row) ? row : [row.key, row.value]));
}

/**
 * Converts between the fields of messages and the `:value` of operations.
 *
 * The layout follows Jepsen's habits, so that one workload reads both its own histories and other people's.
 * It depends on how many fields the request and the reply have together:
 *
 *     none      nil                                  acquire nil
 *     one       that field                           enqueue 3       dequeue nil, completed with 3
 *     several   a map, or a vector in their order    transfer {:from 0, :to 1, :amount 5}       cas [1 2]
 *
 * For several fields, the encoder writes a map, because maps are self-describing. The decoder also accepts:
 *
 * - `[key [from to]]` as three fields, because Jepsen's independent keys wrap a value as `[key value]`.
 * - A bare number, string or boolean for a request with one field, as in `add 2`.
 * - A vector for a map keyed by index, as in Clojure: the balances `[95 5]` mean `{0 95, 1 5}`.
 */
import { toJson } from "@gossip-glomers/checkers";
import type { Json } from "@gossip-glomers/protocol";
import {
  type Datum,
  type ExactJson,
  type ExactRecord,
  isExactList,
  isExactRecord,
  recordOf,
} from "@gossip-glomers/trace";
import type { Message } from "./definition.ts";
import { type Fields, findViolation, isPlainObject, sketchSchema } from "./schema.ts";

/** The fields of a request or a reply. */
export interface Payload {
  readonly [field: string]: Json;
}

/**
 * Lists the field names of the request and the reply, without duplicates. If both have a field, such as
 * `txn`, a completion holds the reply's value.
 */
function listFieldNames({ request, reply }: Message): readonly string[] {
  return Object.keys({ ...request, ...reply });
}

/** @param payload - the request's fields, and for a completion also the reply's */
export function encodeValue(message: Message, payload: ExactRecord): Datum {
  const names = listFieldNames(message);
  const entries: [string, Datum][] = [];
  for (const name of names) {
    const value = Object.hasOwn(payload, name) ? payload[name] : undefined;
    if (value !== undefined) entries.push([name, toDatum(value)]);
  }
  if (entries.length === 0) return null;
  return names.length === 1 ? (entries[0]?.[1] ?? null) : recordOf(entries);
}

/** Converts JSON to EDN. An object's keys become keywords only if they are all valid keyword names. */
function toDatum(json: ExactJson): Datum {
  if (isExactList(json)) return json.map(toDatum);
  if (!isExactRecord(json)) return json;
  const entries: [string, Datum][] = [];
  for (const [key, value] of Object.entries(json)) {
    if (value !== undefined) entries.push([key, toDatum(value)]);
  }
  return entries.every(([key]) => /^[a-z][\w-]*$/i.test(key)) ? recordOf(entries) : new Map(entries);
}

/**
 * Decodes a request from an invocation's value, or a reply from a completion's value. Returns null if the
 * value does not match the schema.
 */
export function decodeValue(message: Message, side: "request" | "reply", value: Datum): Payload | null {
  return decodeJson(message, side, toJson(value));
}

/** Like `decodeValue`, for a value that is JSON already. */
export function decodeJson(message: Message, side: "request" | "reply", json: Json): Payload | null {
  const requestNames = Object.keys(message.request);
  const isBareArgument = side === "request" && requestNames.length === 1 && typeof json !== "object";
  const names = isBareArgument ? requestNames : listFieldNames(message);
  const payload: { [field: string]: Json } = {};
  for (const [name, schema] of Object.entries(message[side])) {
    const found = findField(names, name, json);
    const field = schema.kind === "record" && Array.isArray(found) ? indexByPosition(found) : found;
    if (field !== undefined && findViolation(schema, field) === null) {
      payload[name] = field;
      continue;
    }
    // Treat nil as absent too, because vectors and bare values have no other way to omit a field.
    const isAbsent = field === undefined || field === null;
    if (!isAbsent || schema.kind !== "optional") return null;
  }
  return payload;
}

function indexByPosition(items: readonly Json[]): Json {
  return Object.fromEntries(items.entries());
}

function findField(names: readonly string[], name: string, json: Json): Json | undefined {
  if (names.length === 1) return json;
  if (isPlainObject(json)) return Object.hasOwn(json, name) ? json[name] : undefined;
  if (!Array.isArray(json)) return undefined;
  const isKeyed = names.length > 2 && json.length === 2 && Array.isArray(json[1]);
  const items: readonly Json[] = isKeyed ? [json[0], ...json[1]] : json;
  return items.length > names.length ? undefined : items[names.indexOf(name)];
}

/** Describes the expected shape of an operation's `:value`, such as `{:key string, :value integer}`. */
export function sketchValue(message: Message, fields: Fields): string {
  const entries = Object.entries(fields);
  const [first] = entries;
  if (first === undefined) return "nil";
  if (listFieldNames(message).length === 1) return sketchSchema(first[1]);
  return `{${entries.map(([name, schema]) => `:${name} ${sketchSchema(schema)}`).join(", ")}}`;
}

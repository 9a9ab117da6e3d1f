/** Converts, compares, prints and freezes the plain values that models work with. */
import { type Datum, type ExactJson, Float, isExactList, setOwn, wireJson } from "@gossip-glomers/trace";
import type { Json } from "./model.ts";

/** Returns a datum as frozen JSON. */
export function toJson(datum: Datum): Json {
  return freezeDeeply(toPlainJson(wireJson(datum)));
}

function toPlainJson(json: ExactJson): Json {
  // Use a string, because rounding could make different ids equal.
  if (typeof json === "bigint") return String(json);
  if (json === null || typeof json !== "object") return json;
  if (json instanceof Float) return json.value;
  if (isExactList(json)) return json.map(toPlainJson);
  const record: { [name: string]: Json } = {};
  for (const [name, value] of Object.entries(json)) setOwn(record, name, toPlainJson(value ?? null));
  return record;
}

export function isPlainObject(value: unknown): value is { readonly [name: string]: unknown } {
  if (typeof value !== "object" || value === null) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  // Not `=== Object.prototype`: under Jest, a value from a worker thread belongs to another realm.
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** Thrown for a value that is or contains something uninspectable, such as a function or a class instance. */
export class OpaqueValueError extends Error {}

/**
 * Prints a value so that two values have the same text exactly if they have the same content. The order of
 * fields and of the entries of maps and sets does not matter, and an undefined field counts as absent.
 *
 * @throws {OpaqueValueError}
 */
export function printCanonically(value: unknown): string {
  return print(value, true);
}

/**
 * Prints a value for people, with its fields and entries in their own order.
 *
 * @throws {OpaqueValueError}
 */
export function printValue(value: unknown): string {
  return print(value, false);
}

function print(value: unknown, isSorted: boolean): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "function" || typeof value === "symbol") {
    throw new OpaqueValueError(`a ${typeof value}`);
  }
  if (typeof value !== "object" || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map((item) => print(item, isSorted)).join(", ")}]`;
  if (isPlainObject(value)) return printFields(value, isSorted);
  const members: string[] = [];
  let prefix: string;
  if (value instanceof Set) {
    prefix = "Set ";
    for (const item of value) members.push(print(item, isSorted));
  } else if (value instanceof Map) {
    prefix = "Map ";
    for (const [key, item] of value) members.push(`${print(key, isSorted)}: ${print(item, isSorted)}`);
  } else {
    throw new OpaqueValueError(`an instance of ${value.constructor?.name}`);
  }
  if (isSorted) members.sort();
  return `${prefix}{${members.join(", ")}}`;
}

/** Concatenates instead of joining, because a join would copy a linked list's text once for each cell. */
function printFields(record: { readonly [name: string]: unknown }, isSorted: boolean): string {
  const names = Object.keys(record);
  if (isSorted) names.sort();
  let text = "";
  for (const name of names) {
    if (record[name] === undefined) continue;
    const label = /^\w+$/.test(name) ? name : JSON.stringify(name);
    text += `${text === "" ? "" : ", "}${label}: ${print(record[name], isSorted)}`;
  }
  return `{${text}}`;
}

/** Lists the keys and the primitive values at any depth of a value, each as a string. */
export function listLeaves(value: unknown): readonly string[] {
  if (value === null || value === undefined) return [];
  if (typeof value !== "object") return [String(value)];
  const isCollection = Array.isArray(value) || value instanceof Set || value instanceof Map;
  const members = isCollection ? [...value] : Object.entries(value);
  return members.flatMap(listLeaves);
}

/**
 * Compares a model's value with recorded JSON, much faster than by printing both. An undefined value counts
 * as null, and an undefined field as absent.
 *
 * @throws {OpaqueValueError} if the model's value is not JSON
 */
export function isSameJson(value: unknown, json: unknown): boolean {
  if (typeof value !== "object" || value === null) return (value ?? null) === json;
  if (Array.isArray(value)) {
    if (!Array.isArray(json) || json.length !== value.length) return false;
    return value.every((item, position) => isSameJson(item, json[position]));
  }
  if (!isPlainObject(value)) throw new OpaqueValueError(`an instance of ${value.constructor?.name}`);
  if (!isPlainObject(json)) return false;
  let fieldCount = 0;
  for (const name in value) {
    if (value[name] === undefined) continue;
    if (!Object.hasOwn(json, name) || !isSameJson(value[name], json[name])) return false;
    fieldCount++;
  }
  // All fields of `value` match. Now check that `json` has no extra fields.
  return fieldCount === Object.values(json).filter((field) => field !== undefined).length;
}

const COLLECTION_MUTATORS = ["set", "add", "delete", "clear"];

/** Freezes a value and all that it contains, so that a mutation throws at the line that attempts it. */
export function freezeDeeply<Value>(value: Value): Value {
  // Use a stack instead of recursion, because a state may be a long linked list.
  const unvisited: unknown[] = [value];
  while (unvisited.length > 0) {
    const next = unvisited.pop();
    // A typed array cannot be frozen.
    if (typeof next !== "object" || next === null || Object.isFrozen(next) || ArrayBuffer.isView(next))
      continue;
    const isCollection = next instanceof Map || next instanceof Set;
    if (isCollection) {
      // `Object.freeze` does not protect the entries of a collection.
      for (const name of COLLECTION_MUTATORS) {
        if (name in next) Object.defineProperty(next, name, { value: rejectMutation });
      }
    }
    Object.freeze(next);
    for (const item of isCollection ? next.values() : Object.values(next)) unvisited.push(item);
  }
  return value;
}

function rejectMutation(): never {
  throw new FrozenCollectionError("Cannot change a frozen Map or Set");
}

class FrozenCollectionError extends TypeError {}

/** Matches V8's messages for a write to a frozen object, which has no dedicated error class. */
const FROZEN_OBJECT_MESSAGE = /read only property|not extensible|^Cannot (delete|remove|redefine) property/;

/** Whether an error came from an attempt to change a frozen value. */
export function isMutationError(error: unknown): boolean {
  if (error instanceof FrozenCollectionError) return true;
  return error instanceof TypeError && FROZEN_OBJECT_MESSAGE.test(error.message);
}

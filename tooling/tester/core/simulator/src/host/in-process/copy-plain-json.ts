/**
 * Copies a message without serializing and parsing it, but with the same result. Serializing and parsing
 * would account for a fifth of the work in a virtual-time run.
 */
import { type ExactJson, setOwn } from "@gossip-glomers/trace";

/** Stops the recursion on cyclic values. Ordinary messages are never nested this deeply. */
const MAX_DEPTH = 32;

/**
 * A faster equivalent of `readExactJson(JSON.stringify(value))`. Returns undefined for anything that JSON
 * changes or rejects, such as a Date, NaN or a bigint. The caller must then fall back to serializing.
 */
export function copyPlainJson(value: unknown, depth = 0): ExactJson | undefined {
  if (typeof value === "string" || typeof value === "boolean" || value === null) return value;
  // Adding 0 turns −0 into 0, as JSON does.
  if (typeof value === "number") return Math.abs(value) <= Number.MAX_SAFE_INTEGER ? value + 0 : undefined;
  if (typeof value !== "object" || depth > MAX_DEPTH || "toJSON" in value) return undefined;
  if (Array.isArray(value)) return copyList(value, depth + 1);
  return Object.getPrototypeOf(value) === Object.prototype ? copyRecord(value, depth + 1) : undefined;
}

function copyList(list: readonly unknown[], depth: number): ExactJson | undefined {
  // Allocate the exact length to save memory, because the trace keeps every message. `push` would reserve
  // room for 17 items.
  const copy = new Array<ExactJson>(list.length);
  for (let index = 0; index < list.length; index++) {
    const item = copyPlainJson(list[index], depth);
    if (item === undefined) return undefined;
    copy[index] = item;
  }
  return copy;
}

function copyRecord(record: object, depth: number): ExactJson | undefined {
  const copy: { [key: string]: ExactJson } = {};
  for (const key of Object.keys(record)) {
    const original: unknown = Reflect.get(record, key);
    if (original === undefined) continue;
    const item = copyPlainJson(original, depth);
    if (item === undefined) return undefined;
    setOwn(copy, key, item);
  }
  return copy;
}

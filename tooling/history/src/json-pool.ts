/**
 * Stores equal lists and objects only once (hash consing). A run keeps all its messages in memory, where parsed
 * JSON takes five times the size of its text. Heavy traffic mostly repeats itself, as when a node gossips its
 * whole state or resends a log, so sharing saves most of that memory, and the time to collect garbage in it.
 */
import { Float, setOwn } from "./datum.ts";
import { type ExactJson, type ExactRecord, isExactList, isExactRecord } from "./exact-json.ts";

/** Limits the pool to a million values. A collision replaces the older value, which only loses some sharing. */
const HASH_MASK = 2 ** 20 - 1;

/** A hash covers this many items of a list or object, so that hashing a long one is cheap. */
const HASHED_ITEMS = 8;

export class JsonPool {
  readonly #valuesByHash = new Map<number, ExactJson>();

  /** Returns a value that prints exactly like `value`, built from earlier values where possible. */
  share(value: ExactJson): ExactJson {
    if (!isExactList(value) && !isExactRecord(value)) return value;
    const hash = computeHash(value) & HASH_MASK;
    const earlier = this.#valuesByHash.get(hash);
    if (earlier !== undefined && printsAlike(earlier, value)) return earlier;
    const shared = this.#shareItems(value);
    this.#valuesByHash.set(hash, shared);
    return shared;
  }

  #shareItems(value: readonly ExactJson[] | ExactRecord): ExactJson {
    if (isExactList(value)) return value.map((item) => this.share(item));
    const copy: { [key: string]: ExactJson } = {};
    for (const key of Object.keys(value)) setOwn(copy, key, this.share(value[key] ?? null));
    return copy;
  }
}

function computeHash(value: ExactJson | undefined): number {
  if (typeof value === "number") return value | 0;
  if (typeof value === "string") {
    let hash = 0;
    for (let index = 0; index < value.length; index++) hash = mix(hash, value.charCodeAt(index));
    return hash;
  }
  const items = isExactRecord(value) ? Object.values(value) : value;
  if (!isExactList(items)) return 0;
  let hash = items.length;
  const count = Math.min(items.length, HASHED_ITEMS);
  for (let index = 0; index < count; index++) hash = mix(hash, computeHash(items[index]));
  return hash;
}

/** One step of a multiplicative hash. The shift carries the high bits into those that the mask keeps. */
function mix(hash: number, item: number): number {
  const product = Math.imul(hash ^ item, 0x9e3779b1);
  return product ^ (product >>> 15);
}

/** Unlike equality in Clojure, this compares the order of keys too. */
function printsAlike(a: ExactJson | undefined, b: ExactJson | undefined): boolean {
  if (isExactList(a)) {
    return isExactList(b) && a.length === b.length && a.every((item, index) => printsAlike(item, b[index]));
  }
  if (a instanceof Float) return b instanceof Float && Object.is(a.value, b.value);
  if (!isExactRecord(a) || !isExactRecord(b)) return a === b;
  const keys = Object.keys(a);
  const otherKeys = Object.keys(b);
  if (keys.length !== otherKeys.length) return false;
  return keys.every((key, index) => key === otherKeys[index] && printsAlike(a[key], b[key]));
}

/**
 * Stores equal lists and objects only once (hash consing). A run keeps all its messages in memory, where
 * parsed JSON takes five times the size of its text. Heavy traffic mostly repeats itself, as when a node
 * gossips its whole state or resends a log, so sharing saves most of that memory, and the time to collect
 * garbage in it.
 */
import { Float, setOwn } from "./datum.ts";
import { type ExactJson, type ExactRecord, isExactList, isExactRecord } from "./exact-json.ts";

/** Pooling costs time, so it applies only to long texts, and only once they add up to this much. */
const MIN_TEXT_CHARS = 2_000;
const MIN_TOTAL_CHARS = 64 * 2 ** 20;

/**
 * Limits the pool to a million values. A collision replaces the older value, which only loses some sharing.
 */
const HASH_MASK = 2 ** 20 - 1;

/** A hash covers only the start of a long list, object or string, so that it is cheap. */
const HASHED_ITEMS = 8;
const HASHED_CHARS = 64;

/**
 * The pool gives up once its misses outnumber its hits by this many, because it then only costs time. Each
 * value misses once, so the limit must exceed the number of distinct values in the nodes' state.
 */
const MAX_EXCESS_MISSES = 500_000;

export class JsonPool {
  readonly #valuesByHash = new Map<number, ExactJson>();
  #excessMisses = 0;
  #totalChars = 0;

  /** Like `share`, but only for heavy traffic. `chars` is the length of the value's JSON text. */
  shareIfHeavy(value: ExactJson, chars: number): ExactJson {
    if (chars < MIN_TEXT_CHARS) return value;
    this.#totalChars += chars;
    return this.#totalChars < MIN_TOTAL_CHARS ? value : this.share(value);
  }

  /** Returns a value that prints exactly like `value`, built from earlier values where possible. */
  share(value: ExactJson): ExactJson {
    if (!isExactList(value) && !isExactRecord(value)) return value;
    if (this.#excessMisses > MAX_EXCESS_MISSES) return value;
    const hash = computeHash(value) & HASH_MASK;
    const earlier = this.#valuesByHash.get(hash);
    const isHit = earlier !== undefined && printsAlike(earlier, value);
    this.#excessMisses += isHit ? -1 : 1;
    if (isHit) return earlier;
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
    let hash = value.length;
    const count = Math.min(value.length, HASHED_CHARS);
    for (let index = 0; index < count; index++) hash = mix(hash, value.charCodeAt(index));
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

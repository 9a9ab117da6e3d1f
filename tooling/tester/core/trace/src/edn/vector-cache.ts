import type { Datum } from "../datum.ts";

/**
 * The cache's size. It must be a power of two, and fit the values of all operations that are in flight
 * together.
 */
const SLOT_COUNT = 4096;

/**
 * Shares recently read vectors that have identical items (hash-consing). A completion repeats most of its
 * invocation, and consecutive reads return the same list, so this saves a third of a history's memory.
 *
 * The cache is direct-mapped: a vector evicts any other with the same hash. Items are compared with `===`.
 * This works for nested vectors too, because inner vectors are deduplicated first.
 */
export class VectorCache {
  readonly #slots = new Array<readonly Datum[]>(SLOT_COUNT).fill([]);
  /**
   * The hash of each slot's vector. We compare hashes first, because reading the vector may cause a CPU cache
   * miss.
   */
  readonly #hashes = new Int32Array(SLOT_COUNT);

  /** Returns a vector that equals `items.slice(start, end)`. */
  get(items: readonly Datum[], start: number, end: number): readonly Datum[] {
    const hash = hashRange(items, start, end);
    const slot = hash & (SLOT_COUNT - 1);
    const cached = this.#hashes[slot] === hash ? this.#slots[slot] : undefined;
    if (cached !== undefined && equalsRange(cached, items, start, end)) return cached;
    const vector = copyRange(items, start, end);
    this.#slots[slot] = vector;
    this.#hashes[slot] = hash;
    return vector;
  }
}

/** Hashes only numbers and vector lengths, because those are what varies in a history. */
function hashRange(items: readonly Datum[], start: number, end: number): number {
  let hash = 0;
  for (let i = start; i < end; i++) {
    const item = items[i];
    let part = 0;
    if (typeof item === "number") part = item | 0;
    else if (Array.isArray(item)) part = ~item.length;
    hash = (Math.imul(hash, 131) + part + 1) | 0;
  }
  return hash;
}

function equalsRange(vector: readonly Datum[], items: readonly Datum[], start: number, end: number): boolean {
  if (vector.length !== end - start) return false;
  for (let i = start; i < end; i++) {
    if (vector[i - start] !== items[i]) return false;
  }
  return true;
}

/**
 * Equivalent to `slice`, but uses array literals for the common short vectors. V8 notices when arrays from
 * one literal are long-lived, and then allocates them directly in the old generation.
 */
function copyRange(items: readonly Datum[], start: number, end: number): readonly Datum[] {
  const first = items[start] ?? null;
  switch (end - start) {
    case 1:
      return [first];
    case 2:
      return [first, items[start + 1] ?? null];
    case 3:
      return [first, items[start + 1] ?? null, items[start + 2] ?? null];
    default:
      return items.slice(start, end);
  }
}

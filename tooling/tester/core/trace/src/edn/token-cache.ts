/**
 * The cache's size, which must be a power of two. It is ample, because a history repeats only a few dozen
 * distinct keywords and strings.
 */
const SLOT_COUNT = 1024;
/** Longer tokens rarely repeat, and should not be kept alive. */
const MAX_TOKEN_BYTES = 32;

interface Entry<Value> {
  readonly token: Uint8Array;
  readonly value: Value;
}

/**
 * Interns tokens by their bytes, so that a repeated token is neither decoded nor allocated again.
 *
 * The cache is direct-mapped: a token evicts any other with the same hash. So its size is bounded, and equal
 * tokens usually, but not always, give the same object.
 */
export class TokenCache<Value> {
  readonly #slots = new Array<Entry<Value> | undefined>(SLOT_COUNT).fill(undefined);
  readonly #create: (token: Uint8Array) => Value;

  constructor(create: (token: Uint8Array) => Value) {
    this.#create = create;
  }

  /** Returns the value of the token from `start` up to `end`. */
  get(bytes: Uint8Array, start: number, end: number): Value {
    const length = end - start;
    if (length > MAX_TOKEN_BYTES) return this.#create(bytes.subarray(start, end));

    // Hash only three bytes and the length. That is enough for a history's few distinct tokens, and faster
    // than hashing every byte.
    const first = bytes[start] ?? 0;
    const middle = bytes[start + (length >> 1)] ?? 0;
    const last = bytes[end - 1] ?? 0;
    const slot = (((length * 31 + first) * 31 + middle) * 31 + last) & (SLOT_COUNT - 1);
    const entry = this.#slots[slot];
    if (entry !== undefined && entry.token.length === length && startsWith(bytes, start, entry.token)) {
      return entry.value;
    }
    const token = bytes.slice(start, end);
    const value = this.#create(token);
    this.#slots[slot] = { token, value };
    return value;
  }
}

export function startsWith(bytes: Uint8Array, offset: number, prefix: Uint8Array): boolean {
  for (let i = 0; i < prefix.length; i++) {
    if (bytes[offset + i] !== prefix[i]) return false;
  }
  return true;
}

/**
 * A seeded, splittable pseudorandom number generator.
 *
 * A run draws numbers for its workload, latencies, faults and nodes. With a single stream, one extra draw by
 * a node would change all later latencies, and a failing run could not be shrunk. So each purpose gets its
 * own stream, which depends only on the seed and the stream's name.
 *
 *     const seed = Random.fromSeed(42);
 *     const latency = seed.split("latency");
 *     const n0 = seed.split("nodes").split("n0");
 */
import { fnv1a64, mix64, splitMix64, type Word64, word64, xor64 } from "./splitmix.ts";

const TWO_32 = 2 ** 32;
const TWO_53 = 2 ** 53;

export class Random {
  readonly #key: Word64;
  readonly #initialState: XoshiroState;
  readonly #generator: Xoshiro128;
  #isFresh = true;
  /** Caches `mix64(#key)` for `split`, which a generator calls once per operation. */
  #mixedKey: Word64 | null = null;

  private constructor(key: Word64, initialState: XoshiroState = seedState(key)) {
    this.#key = key;
    this.#initialState = initialState;
    this.#generator = new Xoshiro128(initialState);
  }

  /** @param seed - a safe integer */
  static fromSeed(seed: number): Random {
    if (!Number.isSafeInteger(seed)) {
      throw new RangeError(
        `Random.fromSeed: ${seed} is no seed; pass an integer between -(2^53 - 1) and 2^53 - 1`,
      );
    }
    return new Random(mix64(word64(seed)));
  }

  /** Recreates a stream from its `key`, for example in another thread. It starts at its first draw. */
  static fromKey(key: Word64): Random {
    return new Random(key);
  }

  get key(): Word64 {
    return this.#key;
  }

  /** Derives the child stream named `purpose`. It is independent of the draws made from this stream. */
  split(purpose: string): Random {
    // Mix the key before adding the name, so that the order of splits matters. Splitting by "a" then "b" is
    // unrelated to splitting by "b" then "a".
    this.#mixedKey ??= mix64(this.#key);
    return new Random(mix64(xor64(this.#mixedKey, fnv1a64(purpose))));
  }

  rewound(): Random {
    return new Random(this.#key, this.#initialState);
  }

  /** Whether this stream is still unused. */
  get isFresh(): boolean {
    return this.#isFresh;
  }

  /** A number in [0, 1) with 53 random bits. */
  float(): number {
    return this.#next53() / TWO_53;
  }

  /** A uniform integer in [0, bound), for a bound from 1 to 2^53. */
  integer(bound: number): number {
    if (!Number.isInteger(bound) || bound < 1 || bound > TWO_53) {
      throw new RangeError(`Random.integer: ${bound} is no bound; pass an integer from 1 to 2^53`);
    }
    // Rejection sampling: a plain remainder would favour small results (modulo bias).
    const range = bound <= TWO_32 ? TWO_32 : TWO_53;
    const unbiasedLimit = range - (range % bound);
    for (;;) {
      const draw = range === TWO_32 ? this.#next32() : this.#next53();
      if (draw < unbiasedLimit) return draw % bound;
    }
  }

  /** An exponentially distributed number, by inversion (Devroye 1986, section II.2). */
  exponential(mean: number): number {
    return -mean * Math.log(1 - this.float());
  }

  /**
   * Picks one of `items` uniformly.
   * @throws {RangeError} if `items` is empty
   */
  choice<T extends NonNullable<unknown>>(items: readonly T[]): T {
    const item = items.length === 0 ? undefined : items[this.integer(items.length)];
    if (item === undefined) {
      throw new RangeError("Random.choice: there is nothing to choose from; pass at least one item");
    }
    return item;
  }

  /** Returns a uniformly shuffled copy (Fisher and Yates; Durstenfeld 1964, Algorithm 235). */
  shuffle<T extends NonNullable<unknown>>(items: readonly T[]): T[] {
    const shuffled = [...items];
    for (let last = shuffled.length - 1; last > 0; last--) {
      const swapIndex = this.integer(last + 1);
      const a = shuffled[last];
      const b = shuffled[swapIndex];
      if (a === undefined || b === undefined) throw new RangeError("Random.shuffle: an item is undefined");
      shuffled[last] = b;
      shuffled[swapIndex] = a;
    }
    return shuffled;
  }

  #next53(): number {
    const high = this.#next32() >>> 5;
    const low = this.#next32() >>> 6;
    return high * 2 ** 26 + low;
  }

  #next32(): number {
    this.#isFresh = false;
    return this.#generator.next();
  }
}

type XoshiroState = ConstructorParameters<typeof Xoshiro128>[0];

function seedState(key: Word64): XoshiroState {
  const first = splitMix64(key, 1);
  const second = splitMix64(key, 2);
  return [first.low, first.high, second.low, second.high];
}

/**
 * xoshiro128** 1.1: 32 random bits per step, period 2^128 − 1, without BigInt (David Blackman, Sebastiano
 * Vigna, "Scrambled linear pseudorandom number generators", ACM TOMS 47(4), 2021).
 */
export class Xoshiro128 {
  #a: number;
  #b: number;
  #c: number;
  #d: number;

  /**
   * @param state - four 32-bit words. At least one must be nonzero, or the generator outputs only zeros. Two
   * consecutive SplitMix64 outputs are always safe, because SplitMix64 maps only one input to zero.
   */
  constructor(state: readonly [number, number, number, number]) {
    const [a, b, c, d] = state;
    this.#a = a;
    this.#b = b;
    this.#c = c;
    this.#d = d;
  }

  /** The next integer in [0, 2^32). */
  next(): number {
    const result = Math.imul(rotateLeft(Math.imul(this.#b, 5), 7), 9) >>> 0;
    const t = this.#b << 9;
    this.#c ^= this.#a;
    this.#d ^= this.#b;
    this.#b ^= this.#c;
    this.#a ^= this.#d;
    this.#c ^= t;
    this.#d = rotateLeft(this.#d, 11);
    return result;
  }
}

function rotateLeft(word: number, bits: number): number {
  return (word << bits) | (word >>> (32 - bits));
}

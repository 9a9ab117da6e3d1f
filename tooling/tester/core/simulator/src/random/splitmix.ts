/**
 * SplitMix64, which expands a 64-bit key into well-mixed numbers that seed other generators.
 *
 * Guy L. Steele Jr., Doug Lea, Christine H. Flood, "Fast splittable pseudorandom number generators", OOPSLA
 * 2014. The constants are those of Vigna's public-domain `splitmix64.c`.
 *
 * A run splits off one stream per operation, up to several hundred thousand. With BigInt that took a tenth of
 * the run time, so 64-bit arithmetic is done on 32-bit halves.
 */

/** A 64-bit number: its upper and its lower 32 bits, each an integer in [0, 2^32). */
export interface Word64 {
  readonly high: number;
  readonly low: number;
}

const GOLDEN_GAMMA: Word64 = { high: 0x9e3779b9, low: 0x7f4a7c15 };
const FIRST_MULTIPLIER: Word64 = { high: 0xbf58476d, low: 0x1ce4e5b9 };
const SECOND_MULTIPLIER: Word64 = { high: 0x94d049bb, low: 0x133111eb };

/** Converts a safe integer to a 64-bit word, modulo 2^64. */
export function word64(integer: number): Word64 {
  return { high: Math.floor(integer / 2 ** 32) >>> 0, low: integer >>> 0 };
}

export function xor64(a: Word64, b: Word64): Word64 {
  return { high: (a.high ^ b.high) >>> 0, low: (a.low ^ b.low) >>> 0 };
}

/** The SplitMix64 finalizer: a bijection in which every input bit affects every output bit. */
export function mix64(value: Word64): Word64 {
  const first = multiply(xorShift(value, 30), FIRST_MULTIPLIER);
  const second = multiply(xorShift(first, 27), SECOND_MULTIPLIER);
  return xorShift(second, 31);
}

/** The `index`-th number (from 1) of the sequence that starts at `seed`. */
export function splitMix64(seed: Word64, index: number): Word64 {
  return mix64(add(seed, multiply(GOLDEN_GAMMA, word64(index))));
}

/** The 64-bit FNV-1a hash (Fowler, Noll, Vo) of a string's UTF-8 bytes. Turns stream names into keys. */
export function fnv1a64(text: string): Word64 {
  let high = 0xcbf29ce4;
  let low = 0x84222325;
  for (const byte of encodeUtf8(text)) {
    low = (low ^ byte) >>> 0;
    // Multiply by the FNV prime, 2^40 + 0x1b3. `low * 0x1b3` needs at most 32 + 9 bits, so a double holds it
    // exactly.
    const product = low * 0x1b3;
    high = (Math.imul(high, 0x1b3) + Math.floor(product / 2 ** 32) + (low << 8)) >>> 0;
    low = product >>> 0;
  }
  return { high, low };
}

/** Encodes as UTF-8. Stream names are nearly always short ASCII, for which a loop beats `TextEncoder`. */
function encodeUtf8(text: string): Iterable<number> {
  const bytes: number[] = [];
  for (let index = 0; index < text.length; index++) {
    const unit = text.charCodeAt(index);
    if (unit >= 0x80) return new TextEncoder().encode(text);
    bytes.push(unit);
  }
  return bytes;
}

/** `value ^ (value >> shift)`, for a shift of less than 32. */
function xorShift({ high, low }: Word64, shift: number): Word64 {
  const shiftedLow = (low >>> shift) | (high << (32 - shift));
  return { high: (high ^ (high >>> shift)) >>> 0, low: (low ^ shiftedLow) >>> 0 };
}

function add(a: Word64, b: Word64): Word64 {
  const low = a.low + b.low;
  const carry = low >= 2 ** 32 ? 1 : 0;
  return { high: (a.high + b.high + carry) >>> 0, low: low >>> 0 };
}

/** Multiplies modulo 2^64. The low halves are split into 16-bit limbs, as a double has only 53 bits. */
function multiply(a: Word64, b: Word64): Word64 {
  const a1 = a.low >>> 16;
  const a0 = a.low & 0xffff;
  const b1 = b.low >>> 16;
  const b0 = b.low & 0xffff;
  const lowest = a0 * b0;
  const middleA = a1 * b0 + (lowest >>> 16);
  const middleB = a0 * b1 + (middleA & 0xffff);
  const carried = a1 * b1 + (middleA >>> 16) + (middleB >>> 16);
  const crossTerms = Math.imul(a.high, b.low) + Math.imul(a.low, b.high);
  return { high: (carried + crossTerms) >>> 0, low: ((middleB << 16) | (lowest & 0xffff)) >>> 0 };
}

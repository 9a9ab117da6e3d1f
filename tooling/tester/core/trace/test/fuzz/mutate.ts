/** Seeded random mutations of bytes, like those from a broken download, a full disk or a crafted file. */

/** A 32-bit SplitMix (Steele, Lea and Flood). A seed gives the same mutations on every machine. */
export class SeededRandom {
  #state: number;

  constructor(seed: number) {
    this.#state = seed >>> 0;
  }

  /** Returns an integer from 0 to `bound` − 1. */
  nextInt(bound: number): number {
    this.#state = (this.#state + 0x9e3779b9) >>> 0;
    let mixed = this.#state;
    mixed = Math.imul(mixed ^ (mixed >>> 16), 0x21f0aaad);
    mixed = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97);
    return ((mixed ^ (mixed >>> 15)) >>> 0) % bound;
  }

  pick<T>(items: readonly T[]): T {
    const item = items[this.nextInt(items.length)];
    if (item === undefined) throw new Error("There is nothing to pick from");
    return item;
  }
}

/**
 * Returns one of the inputs with one to four mutations.
 *
 * @param dictionary - tokens to insert that are likely to reach edge cases of the parser
 */
export function mutate(
  inputs: readonly Uint8Array[],
  dictionary: readonly Uint8Array[],
  random: SeededRandom,
): Uint8Array {
  let bytes = random.pick(inputs);
  for (let times = 1 + random.nextInt(4); times > 0; times--)
    bytes = mutateOnce(bytes, inputs, dictionary, random);
  return bytes;
}

function mutateOnce(
  bytes: Uint8Array,
  inputs: readonly Uint8Array[],
  dictionary: readonly Uint8Array[],
  random: SeededRandom,
): Uint8Array {
  const start = random.nextInt(bytes.length + 1);
  const end = Math.min(bytes.length, start + 1 + random.nextInt(16));
  const before = bytes.subarray(0, start);
  const part = bytes.subarray(start, end);
  const after = bytes.subarray(end);
  switch (random.nextInt(8)) {
    case 0: // Replace a byte.
      return concat(before, Uint8Array.of(random.nextInt(256)), bytes.subarray(start + 1));
    case 1: // Flip a bit.
      return concat(
        before,
        flipRandomBit(bytes.subarray(start, start + 1), random),
        bytes.subarray(start + 1),
      );
    case 2: // Truncate.
      return before;
    case 3: // Delete a range.
      return concat(before, after);
    case 4: // Duplicate a range.
      return concat(before, part, part, after);
    case 5: // Splice in the tail of another input, so that its back references point at other values.
      return concat(before, random.pick(inputs).subarray(start));
    case 6: // Insert a token.
      return concat(before, random.pick(dictionary), bytes.subarray(start));
    default:
      // Replace a range with a token.
      return concat(before, random.pick(dictionary), after);
  }
}

function flipRandomBit(part: Uint8Array, random: SeededRandom): Uint8Array {
  return part.map((byte) => byte ^ (1 << random.nextInt(8)));
}

function concat(...parts: readonly Uint8Array[]): Uint8Array {
  return new Uint8Array(Buffer.concat(parts));
}

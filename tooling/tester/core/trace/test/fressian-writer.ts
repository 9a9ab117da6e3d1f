/**
 * Writes Fressian like `org.fressian.FressianWriter`. The reader is tested against this independent
 * implementation of the format. Strings and names are cached, as in Maelstrom's journals.
 */
import { type Datum, EdnList, EdnSymbol, Float, isRecord, isVector, Keyword } from "../src/datum.ts";

export class FressianWriter {
  readonly #bytes: number[] = [];
  readonly #cached = new Map<string, number>();
  readonly #structTypes = new Map<string, number>();
  readonly #chunkLength: number;

  /** @param chunkLength - the number of UTF-16 code units per chunk of a long string */
  constructor(chunkLength = 21_845) {
    this.#chunkLength = chunkLength;
  }

  get bytes(): Uint8Array {
    return Uint8Array.from(this.#bytes);
  }

  raw(...bytes: number[]): this {
    this.#bytes.push(...bytes);
    return this;
  }

  /** Writes a struct. The callback `fields` must write its fields. */
  struct(tag: string, fieldCount: number, fields: () => void): this {
    const slot = this.#structTypes.get(tag);
    if (slot === undefined) {
      this.#structTypes.set(tag, this.#structTypes.size);
      this.raw(0xef).#string(tag).integer(fieldCount);
    } else if (slot < 16) {
      this.raw(0xa0 + slot);
    } else {
      this.raw(0xf0).integer(slot);
    }
    fields();
    return this;
  }

  integer(value: number | bigint): this {
    const exact = BigInt(value);
    if (exact >= -1n && exact < 64n) return this.raw(Number(exact & 0xffn));
    const packedRanges: readonly [middleCode: number, lowBytes: number, highLimit: bigint][] = [
      [0x50, 1, 0x10n],
      [0x68, 2, 0x8n],
      [0x72, 3, 0x2n],
      [0x76, 4, 0x2n],
      [0x7a, 5, 0x2n],
      [0x7e, 6, 0x2n],
    ];
    for (const [middleCode, count, highLimit] of packedRanges) {
      const high = exact >> BigInt(8 * count);
      if (high >= -highLimit && high < highLimit)
        return this.raw(middleCode + Number(high)).#bigEndian(exact, count);
    }
    if (BigInt.asIntN(64, exact) === exact) return this.raw(0xf8).#bigEndian(exact, 8);
    let count = 9;
    while (BigInt.asIntN(8 * count, exact) !== exact) count++;
    return this.raw(0xc6, 0xd9).integer(count).#bigEndian(exact, count);
  }

  datum(datum: Datum): this {
    if (datum === null) return this.raw(0xf7);
    if (typeof datum === "boolean") return this.raw(datum ? 0xf5 : 0xf6);
    if (typeof datum === "bigint") return this.integer(datum);
    if (typeof datum === "number") return Number.isInteger(datum) ? this.integer(datum) : this.double(datum);
    if (typeof datum === "string") return this.#cache(`"${datum}`, () => this.#string(datum));
    if (datum instanceof Float) return this.double(datum.value);
    if (datum instanceof Keyword) return this.#cache(`:${datum.name}`, () => this.#name(0xca, datum.name));
    if (datum instanceof EdnSymbol) return this.#cache(`'${datum.name}`, () => this.#name(0xc9, datum.name));
    if (isVector(datum)) return this.#list(datum);
    if (datum instanceof EdnList) return this.#list(datum.items);
    if (datum instanceof Set) return this.raw(0xc1).#list([...datum]);
    if (datum instanceof Map) return this.#map([...datum]);
    if (!isRecord(datum)) throw new TypeError("This writer does not support tagged values");
    return this.#map(Object.entries(datum).map(([key, value]) => [new Keyword(key), value ?? null]));
  }

  double(value: number): this {
    if (Object.is(value, 0)) return this.raw(0xfb);
    if (value === 1) return this.raw(0xfc);
    const view = new DataView(new ArrayBuffer(8));
    view.setFloat64(0, value);
    return this.raw(0xfa, ...new Uint8Array(view.buffer));
  }

  #bigEndian(value: bigint, count: number): this {
    for (let position = count - 1; position >= 0; position--) {
      this.raw(Number((value >> BigInt(8 * position)) & 0xffn));
    }
    return this;
  }

  #string(text: string): this {
    let rest = text;
    for (; rest.length > this.#chunkLength; rest = rest.slice(this.#chunkLength)) {
      const units = encodeCesu8(rest.slice(0, this.#chunkLength));
      this.raw(0xe2)
        .integer(units.length)
        .raw(...units);
    }
    const units = encodeCesu8(rest);
    if (units.length < 8) return this.raw(0xda + units.length, ...units);
    return this.raw(0xe3)
      .integer(units.length)
      .raw(...units);
  }

  #name(code: number, name: string): this {
    return this.raw(code, 0xf7).#cache(`"${name}`, () => this.#string(name));
  }

  #cache(cacheKey: string, write: () => void): this {
    const slot = this.#cached.get(cacheKey);
    if (slot !== undefined) return slot < 32 ? this.raw(0x80 + slot) : this.raw(0xcc).integer(slot);
    this.#cached.set(cacheKey, this.#cached.size);
    this.raw(0xcd);
    write();
    return this;
  }

  #list(items: readonly Datum[]): this {
    if (items.length < 8) this.raw(0xe4 + items.length);
    else this.raw(0xec).integer(items.length);
    for (const item of items) this.datum(item);
    return this;
  }

  /** Writes the entries as a closed list without a length, as Clojure's handler does. */
  #map(entries: readonly (readonly [Datum, Datum])[]): this {
    this.raw(0xc0, 0xed);
    for (const [key, value] of entries) this.datum(key).datum(value);
    return this.raw(0xfd);
  }
}

/** Encodes each UTF-16 code unit separately, in one to three bytes. */
function encodeCesu8(text: string): number[] {
  const bytes: number[] = [];
  for (let position = 0; position < text.length; position++) {
    const unit = text.charCodeAt(position);
    if (unit < 0x80) bytes.push(unit);
    else if (unit < 0x800) bytes.push(0xc0 | (unit >> 6), 0x80 | (unit & 0x3f));
    else bytes.push(0xe0 | (unit >> 12), 0x80 | ((unit >> 6) & 0x3f), 0x80 | (unit & 0x3f));
  }
  return bytes;
}

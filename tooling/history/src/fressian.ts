/**
 * Fressian, the binary notation of Datomic, as Maelstrom writes its journal of messages in it
 * (https://github.com/Datomic/fressian/wiki, and `org.fressian.impl.Codes` of its reference implementation, which is the fuller source).
 *
 * Values are read as the JSON that was on the wire: a keyword is its name, and a set a list. Uuids, dates and the like are errors, because
 * no message has them. The file is not trusted: damaged bytes cost no more time and memory than their number. A length is
 * believed only as far as there are bytes, nesting is bounded, and a cache holds only what cannot hold others.
 */
import { Float, setOwn } from "./datum.ts";
import type { ExactJson } from "./exact-json.ts";

/** The bytes are not Fressian, or not of the kind that Maelstrom writes. */
export class FressianError extends Error {
  override readonly name: string = "FressianError";
  /** Where in the file the value begins that cannot be read, in bytes from its start. */
  readonly offset: number;

  constructor(offset: number, problem: string = "no value that a journal has begins here") {
    super(`Fressian, byte ${offset}: ${problem}`);
    this.offset = offset;
  }
}

/** A value of a kind of its own, for instance one event of a journal. */
export class Struct {
  readonly tag: string;
  readonly fields: readonly Value[];

  constructor(tag: string, fields: readonly Value[]) {
    this.tag = tag;
    this.fields = fields;
  }
}

/** What Fressian's bytes say. Structs stand only at the top, and in structs. */
export type Value = ExactJson | Struct;

/** Deeper than any message that Maelstrom could have read, and far from the end of the stack. */
const DEEPEST = 500;

// The bytes that begin a value. What is called `…S` is the first of a range: what it stands for is in the byte itself, for instance the
// length of a short string.

/** Values that an earlier byte has put into the cache: places 0 to 31. */
const CACHED_VALUES = 0x80;
/** Structs of a kind that was described before: kinds 0 to 15. */
const STRUCTS = 0xa0;
const MAP = 0xc0;
const SET = 0xc1;
const BIG_INTEGER = 0xc6;
const SYMBOL = 0xc9;
const KEYWORD = 0xca;
const GET_CACHED = 0xcc;
const PUT_CACHED = 0xcd;
/** Up to 7 bytes; then come the codes of a chunk and of the last, which have a length. */
const BYTES = 0xd0;
const STRINGS = 0xda;
/** Up to 7 items. */
const LISTS = 0xe4;
const LIST = 0xec;
/** A list up to END_COLLECTION, and one that may also end with the file. */
const CLOSED_LIST = 0xed;
const OPEN_LIST = 0xee;
/** Describes a kind of struct (a tag, a number of fields) and is its first one. */
const STRUCT_TYPE = 0xef;
const STRUCT = 0xf0;
const TRUE = 0xf5;
const FALSE = 0xf6;
const NULL = 0xf7;
const INTEGER = 0xf8;
const FLOAT = 0xf9;
const DOUBLE = 0xfa;
const DOUBLE_0 = 0xfb;
const DOUBLE_1 = 0xfc;
const END_COLLECTION = 0xfd;
const RESET_CACHES = 0xfe;
const MINUS_ONE = 0xff;

/** Reads values one after the other; the caches live as long as the reader. */
export class FressianReader {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  #at = 0;
  #depth = 0;
  /** Null stands for a value that is being read, and that nothing may refer to yet. */
  #cache: (string | null)[] = [];
  #kinds: { readonly tag: string; readonly fieldCount: number }[] = [];

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }

  get offset(): number {
    return this.#at;
  }

  get atEnd(): boolean {
    return this.#at >= this.#bytes.length;
  }

  /** @throws {FressianError} if the bytes end within the value, or are none that a journal has */
  read(): Value {
    const start = this.#at;
    this.#depth++;
    if (this.#depth > DEEPEST) throw new FressianError(start, `values are nested more than ${DEEPEST} deep`);
    const value = this.#readCoded(this.#byte(), start);
    this.#depth--;
    return value;
  }

  #readCoded(code: number, start: number): Value {
    const integer = this.#packedInteger(code);
    if (integer !== null) return integer;
    if (code < STRUCTS) return this.#cached(code - CACHED_VALUES, start);
    if (code < STRUCTS + 16) return this.#struct(code - STRUCTS, start);
    if (code >= STRINGS && code < LISTS) return this.#pieces(code, STRINGS, start, decodeUnits);
    if (code >= LISTS && code < LIST) return this.#items(code - LISTS);
    switch (code) {
      case NULL:
        return null;
      case TRUE:
        return true;
      case FALSE:
        return false;
      case INTEGER:
        return compact(this.#view.getBigInt64(this.#take(8)));
      case FLOAT:
        return floating(this.#view.getFloat32(this.#take(4)));
      case DOUBLE:
        return floating(this.#view.getFloat64(this.#take(8)));
      case DOUBLE_0:
      case DOUBLE_1:
        return new Float(code - DOUBLE_0);
      case BIG_INTEGER:
        return this.#bigInteger(start);
      case KEYWORD:
      case SYMBOL:
        return this.#name(start);
      case MAP:
        return recordOf(this.#list(start), start);
      case SET:
        return this.#list(start);
      case LIST:
        return this.#items(this.#count());
      case CLOSED_LIST:
      case OPEN_LIST:
        return this.#itemsToEnd(code === OPEN_LIST);
      case PUT_CACHED:
        return this.#readAndCache(start);
      case GET_CACHED:
        return this.#cached(this.#count(), start);
      case STRUCT_TYPE: {
        const tag = this.read();
        if (typeof tag !== "string") throw new FressianError(start);
        this.#kinds.push({ tag, fieldCount: this.#count() });
        return this.#struct(this.#kinds.length - 1, start);
      }
      case STRUCT:
        return this.#struct(this.#count(), start);
      case RESET_CACHES:
        this.#cache = [];
        this.#kinds = [];
        return this.read();
      default:
        throw new FressianError(start);
    }
  }

  /** Steps over `count` bytes, and gives the offset of the first of them. */
  #take(count: number): number {
    const start = this.#at;
    if (count > this.#bytes.length - start)
      throw new FressianError(this.#bytes.length, "the file ends within a value");
    this.#at = start + count;
    return start;
  }

  #byte(): number {
    return this.#bytes[this.#take(1)] ?? 0;
  }

  /**
   * The integer that `code` begins, or null if it begins something else. Integers up to six bytes share their first
   * byte with their length: 0x50 is the middle of those of two bytes, so `50 05` is 5 and `4f ff` is −1.
   */
  #packedInteger(code: number): number | null {
    if (code < 0x40) return code;
    if (code === MINUS_ONE) return -1;
    if (code < 0x60) return this.#afterHighest(code - 0x50, 1);
    if (code < 0x70) return this.#afterHighest(code - 0x68, 2);
    if (code < 0x74) return this.#afterHighest(code - 0x72, 3);
    if (code < 0x78) return this.#afterHighest(code - 0x76, 4);
    if (code < 0x7c) return this.#afterHighest(code - 0x7a, 5);
    return code < 0x80 ? this.#afterHighest(code - 0x7e, 6) : null;
  }

  /** Multiplies, because shifts are of 32 bits; 50 bits are exact in a double. */
  #afterHighest(highest: number, count: number): number {
    let value = highest;
    for (let left = count; left > 0; left--) value = value * 256 + this.#byte();
    return value;
  }

  #count(): number {
    const start = this.#at;
    const count = Number(this.read());
    if (Number.isInteger(count) && count >= 0) return count;
    throw new FressianError(start);
  }

  /** Converts a text or a big integer, which may be whole or in chunks; `first` is the code that began it, of those from `base` on. */
  #pieces(first: number, base: number, start: number, convert: typeof decodeUnits): string {
    let text = "";
    for (let code = first; ; code = this.#byte()) {
      if (code < base || code > base + 9) throw new FressianError(start);
      const from = this.#take(code < base + 8 ? code - base : this.#count());
      const piece = convert(this.#bytes, from, this.#at);
      if (piece === null) throw new FressianError(start);
      text += piece;
      if (code !== base + 8) return text;
    }
  }

  /** A two's-complement integer of any length, as bytes, highest first. */
  #bigInteger(start: number): number | bigint {
    // By way of hexadecimal text, as putting numbers together piece by piece would cost the square of their length.
    const digits = this.#pieces(this.#byte(), BYTES, start, (bytes, from, to) =>
      Array.from(bytes.subarray(from, to), (byte) => byte.toString(16).padStart(2, "0")).join(""),
    );
    return compact(BigInt.asIntN(digits.length * 4, BigInt(`0x0${digits}`)));
  }

  /** The name of a keyword or a symbol: a namespace, which may be null, and a name. */
  #name(start: number): string {
    const [namespace, name] = [this.read(), this.read()];
    if (typeof name !== "string" || (namespace !== null && typeof namespace !== "string"))
      throw new FressianError(start);
    return namespace === null ? name : `${namespace}/${name}`;
  }

  #list(start: number): readonly ExactJson[] {
    const list = this.read();
    if (!Array.isArray(list)) throw new FressianError(start);
    return list;
  }

  #items(count: number): readonly ExactJson[] {
    const items: ExactJson[] = [];
    // Not `new Array(count)`: the count is only what the file says.
    for (let position = 0; position < count; position++) items.push(this.#json());
    return items;
  }

  #itemsToEnd(isOpen: boolean): readonly ExactJson[] {
    const items: ExactJson[] = [];
    while (this.#bytes[this.#at] !== END_COLLECTION) {
      if (isOpen && this.atEnd) return items;
      items.push(this.#json());
    }
    this.#at++;
    return items;
  }

  #json(): ExactJson {
    const start = this.#at;
    const value = this.read();
    if (value instanceof Struct) throw new FressianError(start);
    return value;
  }

  /** The place is taken before the value is read, so that a keyword comes before the text of its name. */
  #readAndCache(start: number): Value {
    const place = this.#cache.push(null) - 1;
    const value = this.read();
    if (typeof value !== "string") throw new FressianError(start);
    this.#cache[place] = value;
    return value;
  }

  #cached(place: number, start: number): Value {
    const value = this.#cache[place] ?? null;
    if (value === null) throw new FressianError(start);
    return value;
  }

  #struct(place: number, start: number): Struct {
    const kind = this.#kinds[place];
    if (kind === undefined) throw new FressianError(start);
    const fields: Value[] = [];
    for (let position = 0; position < kind.fieldCount; position++) fields.push(this.read());
    return new Struct(kind.tag, fields);
  }
}

function recordOf(items: readonly ExactJson[], start: number): ExactJson {
  if (items.length % 2 !== 0) throw new FressianError(start);
  const record: { [name: string]: ExactJson } = {};
  for (let at = 0; at < items.length; at += 2) {
    const key = items[at];
    if (typeof key === "object") throw new FressianError(start);
    setOwn(record, String(key), items[at + 1] ?? null);
  }
  return record;
}

/** JSON has no NaN and no infinities. */
function floating(value: number): ExactJson {
  return Number.isInteger(value) ? new Float(value) : Number.isFinite(value) ? value : String(value);
}

/** As everywhere, a number where it is exact. */
function compact(value: bigint): number | bigint {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : value;
}

/**
 * The text in these bytes; null if it is none. Fressian writes each UTF-16 unit by itself, in one to three bytes (Java's "modified
 * UTF-8", but with a plain zero byte for NUL). Outside of the basic plane that is not UTF-8: 😀 is two units of three bytes, which any
 * UTF-8 decoder would turn into replacement characters. Long texts are broken only between units.
 */
function decodeUnits(bytes: Uint8Array, from: number, to: number): string | null {
  let text = "";
  for (let at = from; at < to; ) {
    const first = bytes[at++] ?? 0;
    const more = first < 0x80 ? 0 : first >> 5 === 0b110 ? 1 : first >> 4 === 0b1110 ? 2 : -1;
    if (more < 0 || at + more > to) return null;
    let unit = more === 0 ? first : first & (0x3f >> more);
    for (const end = at + more; at < end; at++) {
      const byte = bytes[at] ?? 0;
      if (byte >> 6 !== 0b10) return null;
      unit = (unit << 6) | (byte & 0x3f);
    }
    text += String.fromCharCode(unit);
  }
  return text;
}

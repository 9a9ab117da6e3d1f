/**
 * Packs values into typed arrays, to pass them between threads.
 *
 * JSON text would need several passes on each side, because it has no exact numbers, keywords or maps. A structured
 * clone loses their classes, and is slower still. This format takes one pass on each side, and is never stored.
 *
 * A value starts with a 32-bit word: a tag in the low bits, and a payload in the others. The payload is a small
 * integer, an index into the doubles or the strings, or the size of a collection, whose contents follow.
 */
import {
  type Datum,
  type DatumRecord,
  datumFromJson,
  datumToJson,
  type ExactJson,
  isExactList,
  isExactRecord,
  isRecord,
  isVector,
  Keyword,
  printExactJson,
  readExactJson,
  setOwn,
} from "@gossip-glomers/history";

/** All parts are outside the heap, so a worker can keep them at no cost to its garbage collector. */
export interface PackedValues {
  readonly words: Int32Array;
  readonly doubles: Float64Array;
  /** A JSON list, in UTF-8. */
  readonly strings: Uint8Array;
}

const TAG = {
  integer: 0,
  double: 1,
  string: 2,
  null: 3,
  boolean: 4,
  list: 5,
  record: 6,
  keyword: 7,
  map: 8,
  /** A rare value, written as in a trace. */
  text: 9,
} as const;

const TAG_BITS = 4;
const TAG_MASK = (1 << TAG_BITS) - 1;

const INITIAL_WORDS = 4096;

/** Names and keys repeat, so they are stored once. Longer strings seldom do, and take time to hash. */
const MAX_SHARED_STRING_LENGTH = 64;

export class ValueWriter {
  #words = new Int32Array(INITIAL_WORDS);
  #wordCount = 0;
  readonly #doubles: number[] = [];
  readonly #strings: string[] = [];
  readonly #stringIndexes = new Map<string, number>();

  finish(): PackedValues {
    return {
      words: this.#words.slice(0, this.#wordCount),
      doubles: new Float64Array(this.#doubles),
      strings: Buffer.from(JSON.stringify(this.#strings)),
    };
  }

  writeNumber(value: number): void {
    const fitsPayload = (value << TAG_BITS) >> TAG_BITS === value;
    if (fitsPayload) this.#writeWord(TAG.integer, value);
    else this.#writeWord(TAG.double, this.#doubles.push(value) - 1);
  }

  writeString(value: string): void {
    this.#writeWord(TAG.string, this.#addString(value));
  }

  /** Keeps the order of a record's keys. Writes undefined as null. */
  writeJson(value: ExactJson | undefined): void {
    if (typeof value === "number" && Number.isFinite(value)) {
      this.writeNumber(value);
    } else if (typeof value === "string") {
      this.writeString(value);
    } else if (typeof value === "boolean") {
      this.#writeWord(TAG.boolean, Number(value));
    } else if (value === null || value === undefined) {
      this.#writeWord(TAG.null, 0);
    } else if (isExactList(value)) {
      this.#writeWord(TAG.list, value.length);
      for (let index = 0; index < value.length; index++) this.writeJson(value[index]);
    } else if (isExactRecord(value)) {
      const keys = listDefinedKeys(value);
      this.#writeKeys(keys);
      for (const key of keys) this.writeJson(value[key]);
    } else {
      this.#writeWord(TAG.text, this.#addString(printExactJson(value)));
    }
  }

  /** The reader gets the value as a stored trace has it: with sorted keys, and with bigints beyond 2^53. */
  writeDatum(value: Datum | undefined): void {
    if (typeof value === "number" && Math.abs(value) <= Number.MAX_SAFE_INTEGER && !Object.is(value, -0)) {
      this.writeNumber(value);
    } else if (
      typeof value === "string" ||
      typeof value === "boolean" ||
      value === null ||
      value === undefined
    ) {
      this.writeJson(value);
    } else if (isVector(value)) {
      this.#writeWord(TAG.list, value.length);
      for (let index = 0; index < value.length; index++) this.writeDatum(value[index]);
    } else if (value instanceof Keyword) {
      this.#writeWord(TAG.keyword, this.#addString(value.name));
    } else if (value instanceof Map) {
      this.#writeWord(TAG.map, value.size);
      for (const [key, item] of value) {
        this.writeDatum(key);
        this.writeDatum(item);
      }
    } else if (isRecord(value)) {
      const keys = listDefinedKeys(value).sort();
      this.#writeKeys(keys);
      for (const key of keys) this.writeDatum(value[key]);
    } else {
      this.#writeWord(TAG.text, this.#addString(JSON.stringify(datumToJson(value))));
    }
  }

  #writeKeys(keys: readonly string[]): void {
    this.#writeWord(TAG.record, keys.length);
    for (const key of keys) this.writeString(key);
  }

  #addString(value: string): number {
    if (value.length > MAX_SHARED_STRING_LENGTH) return this.#strings.push(value) - 1;
    let index = this.#stringIndexes.get(value);
    if (index === undefined) {
      index = this.#strings.push(value) - 1;
      this.#stringIndexes.set(value, index);
    }
    return index;
  }

  #writeWord(tag: number, payload: number): void {
    if (this.#wordCount === this.#words.length) {
      const grown = new Int32Array(2 * this.#wordCount);
      grown.set(this.#words);
      this.#words = grown;
    }
    this.#words[this.#wordCount++] = (payload << TAG_BITS) | tag;
  }
}

function listDefinedKeys(record: DatumRecord): string[] {
  const keys = Object.keys(record);
  const isDefined = (key: string): boolean => record[key] !== undefined;
  return keys.every(isDefined) ? keys : keys.filter(isDefined);
}

/** Reads values in the order in which they were written, each with the matching method. */
export class ValueReader {
  readonly #words: Int32Array;
  readonly #doubles: Float64Array;
  readonly #strings: readonly string[];
  #position = 0;

  constructor({ words, doubles, strings }: PackedValues) {
    this.#words = words;
    this.#doubles = doubles;
    this.#strings = JSON.parse(new TextDecoder().decode(strings));
  }

  get isAtEnd(): boolean {
    return this.#position >= this.#words.length;
  }

  /** Consumes the next value if it is null, and returns whether it was. */
  skipNull(): boolean {
    if (this.#words[this.#position] !== TAG.null) return false;
    this.#position += 1;
    return true;
  }

  readNumber(): number {
    const isInteger = this.#peekTag() === TAG.integer;
    const payload = this.#readPayload();
    return isInteger ? payload : (this.#doubles[payload] ?? 0);
  }

  readString(): string {
    return this.#strings[this.#readPayload()] ?? "";
  }

  readJson(): ExactJson {
    // This is the boundary between the threads. `writeJson` writes none of the types that only a datum has.
    return this.readDatum() as ExactJson;
  }

  readDatum(): Datum {
    switch (this.#peekTag()) {
      case TAG.integer:
        return this.#readPayload();
      case TAG.string:
        return this.readString();
      case TAG.list:
        return this.#readList();
      case TAG.record:
        return this.#readRecord();
      case TAG.keyword:
        return new Keyword(this.readString());
      case TAG.double:
        return this.readNumber();
      case TAG.boolean:
        return this.#readPayload() === 1;
      case TAG.map:
        return this.#readMap();
      case TAG.text:
        return datumFromJson(readExactJson(this.readString()));
      default:
        this.#position += 1;
        return null;
    }
  }

  #readList(): Datum {
    // An array that grows by `push` reserves room for 17 items.
    const list = new Array<Datum>(this.#readPayload());
    for (let index = 0; index < list.length; index++) list[index] = this.readDatum();
    return list;
  }

  #readRecord(): Datum {
    const keys = new Array<string>(this.#readPayload());
    for (let index = 0; index < keys.length; index++) keys[index] = this.readString();
    const record = allocateRecord(keys);
    for (const key of keys) setOwn(record, key, this.readDatum());
    return record;
  }

  #readMap(): Datum {
    const map = new Map<Datum, Datum>();
    for (let remaining = this.#readPayload(); remaining > 0; remaining--) {
      const key = this.readDatum();
      map.set(key, this.readDatum());
    }
    return map;
  }

  #peekTag(): number {
    return (this.#words[this.#position] ?? TAG.null) & TAG_MASK;
  }

  #readPayload(): number {
    return (this.#words[this.#position++] ?? 0) >> TAG_BITS;
  }
}

/**
 * Assigning the key "900" to an empty object makes V8 reserve 11 KB, as for an array. `JSON.parse` sees all keys
 * first, and chooses a compact layout. Integer keys come before those that start with a letter.
 */
function allocateRecord(keys: readonly string[]): { [key: string]: Datum } {
  const mayHaveIntegerKeys = (keys[0] ?? "").charCodeAt(0) <= "9".charCodeAt(0);
  if (!mayHaveIntegerKeys) return {};
  return JSON.parse(`{${keys.map((key) => `${JSON.stringify(key)}:null`).join(",")}}`);
}

/**
 * Finds the operations in an EDN or JSON history. They may follow each other, as Jepsen writes them, or be in
 * one vector or list, as in the files of Knossos and elle-cli. That vector may be a field of a wrapper, such
 * as `{"history": […]}`.
 */
import { type Datum, type DatumRecord, isRecord, itemsOf, setOwn, Tagged } from "../datum.ts";
import {
  CLOSE_BRACE,
  CLOSE_BRACKET,
  CLOSE_PAREN,
  EdnReader,
  END_OF_INPUT,
  HASH,
  OPEN_BRACE,
  OPEN_BRACKET,
  OPEN_PAREN,
  type Syntax,
} from "../edn/read.ts";
import { decodeExcerpt, excerpt } from "../text.ts";
import { HistorySyntaxError } from "./errors.ts";
import { toName } from "./operation-datum.ts";

/** Receives an operation's fields, and the offset at which the operation starts. */
type Visit = (fields: DatumRecord, start: number) => void;

export class OperationMaps {
  readonly #bytes: Uint8Array;
  readonly #syntax: Syntax;
  readonly #reader: EdnReader;
  readonly #isWrapped: boolean;

  /** @throws {EdnSyntaxError} if the start of the text is malformed */
  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.#syntax = detectSyntax(bytes);
    const wrappedOffset = findWrappedHistory(new EdnReader(bytes, this.#syntax));
    this.#isWrapped = wrappedOffset !== null;
    this.#reader = new EdnReader(bytes, this.#syntax, wrappedOffset ?? 0);
  }

  /** See `EdnReader`. */
  get unusualAtomCount(): number {
    return this.#reader.unusualAtomCount;
  }

  /**
   * Reads the file, one operation at a time. Call this only once.
   *
   * @throws {EdnSyntaxError} if the text is malformed
   * @throws {HistorySyntaxError} if it has something other than operations
   */
  forEach(visit: Visit): void {
    const reader = this.#reader;
    if (isSequenceStart(reader.peek())) {
      this.#visitSequence(visit);
      if (!this.#isWrapped) reader.expectEnd();
    } else {
      while (reader.peek() !== END_OF_INPUT) this.#visitOperation(visit);
    }
  }

  /** Returns the offset of a field in the operation at `start`, or `start` if the field is missing. */
  findField(start: number, field: string): number {
    // Start at the opening brace, to skip any record tag such as `#jepsen.history.Op`.
    const reader = new EdnReader(this.#bytes, this.#syntax, this.#bytes.indexOf(OPEN_BRACE, start));
    reader.enter();
    while (reader.peek() !== CLOSE_BRACE) {
      const offset = reader.offset;
      if (toName(reader.read()) === field) return offset;
      reader.read();
    }
    return start;
  }

  #visitSequence(visit: Visit): void {
    const close = this.#reader.peek() === OPEN_BRACKET ? CLOSE_BRACKET : CLOSE_PAREN;
    const start = this.#reader.enter();
    while (!this.#reader.tryLeave(close, start)) this.#visitOperation(visit);
  }

  #visitOperation(visit: Visit): void {
    const isMap = this.#reader.peek() === OPEN_BRACE;
    const start = this.#reader.offset;
    visit(isMap ? this.#readFields() : this.#readRecord(), start);
  }

  /** Reads a map without building it as a `Datum`. Keys may be keywords or strings. */
  #readFields(): DatumRecord {
    const reader = this.#reader;
    const start = reader.enter();
    const fields = createFields();
    while (!reader.tryLeave(CLOSE_BRACE, start)) {
      const keyOffset = reader.offset;
      const name = toName(reader.read());
      if (name === null)
        throw this.#notAnOperation(
          "a field's name should be a keyword, or a string in double quotes",
          keyOffset,
        );
      if (reader.tryLeave(CLOSE_BRACE, start)) throw this.#error("this map has a key without a value", start);
      if (fields[name] !== undefined && Object.hasOwn(fields, name)) {
        throw this.#error(`this operation has a second :${excerpt(name)}`, keyOffset);
      }
      setOwn(fields, name, reader.read());
    }
    return fields;
  }

  /** Reads a Clojure record, such as `#jepsen.history.Op{…}`. */
  #readRecord(): DatumRecord {
    const start = this.#reader.offset;
    const datum = this.#reader.peek() === HASH ? this.#reader.read() : null;
    if (datum instanceof Tagged && isRecord(datum.value)) return datum.value;
    throw this.#notAnOperation("an operation should be a map", start);
  }

  #notAnOperation(problem: string, offset: number): HistorySyntaxError {
    const sample = readSample(this.#bytes, offset);
    const [restOfLine = ""] = sample.split("\n");
    const message = sample.includes("\0")
      ? "this is binary or compressed data, not text"
      : `${problem}, but found: ${excerpt(restOfLine.trimEnd())}`;
    const advice =
      "pass only the operations, as EDN or JSON maps, or as lines of Jepsen's history.txt or log";
    return new HistorySyntaxError(message, this.#bytes, offset, advice);
  }

  #error(problem: string, offset: number): HistorySyntaxError {
    return new HistorySyntaxError(problem, this.#bytes, offset);
  }
}

function isSequenceStart(byte: number): boolean {
  return byte === OPEN_BRACKET || byte === OPEN_PAREN;
}

type Fields = { [name: string]: Datum | undefined };

/**
 * Predeclares the usual fields, so that all operations share one object shape, whatever the field order in
 * the file.
 */
function createFields(): Fields {
  return {
    index: undefined,
    time: undefined,
    type: undefined,
    process: undefined,
    f: undefined,
    value: undefined,
  };
}

const SAMPLE_BYTES = 4096;

function readSample(bytes: Uint8Array, offset: number): string {
  return decodeExcerpt(bytes.subarray(offset, offset + SAMPLE_BYTES));
}

/**
 * Matches the first key and colon of a JSON object. It must not match `{"type" :ok}` or `{"type":ok}`,
 * because those are EDN.
 */
const JSON_START = /^\s*"(?:[^"\\]|\\.)*"\s*:(?:[\s"[{\d-]|(?:true|false|null|NaN|Infinity)\b)/;

function detectSyntax(bytes: Uint8Array): Syntax {
  const reader = new EdnReader(bytes);
  if (reader.peek() === OPEN_BRACKET) reader.enter();
  if (reader.peek() !== OPEN_BRACE) return "edn";
  reader.enter();
  reader.peek();
  return JSON_START.test(readSample(bytes, reader.offset)) ? "json" : "edn";
}

/**
 * If the text is a single map that is not an operation, and exactly one of its fields is a sequence of
 * operations, returns the offset of that sequence.
 */
function findWrappedHistory(reader: EdnReader): number | null {
  if (reader.peek() !== OPEN_BRACE) return null;
  const start = reader.enter();
  const candidates: number[] = [];
  while (!reader.tryLeave(CLOSE_BRACE, start)) {
    const name = toName(reader.read());
    if (name === null || name === "value" || reader.tryLeave(CLOSE_BRACE, start)) return null;
    const offset = reader.offset;
    if (hasTypeField(itemsOf(reader.read())?.[0])) candidates.push(offset);
  }
  const isOnlyHistory = candidates.length === 1 && reader.peek() === END_OF_INPUT;
  return isOnlyHistory ? (candidates[0] ?? null) : null;
}

function hasTypeField(datum: Datum | undefined): boolean {
  const map = datum instanceof Tagged ? datum.value : datum;
  return map instanceof Map ? map.has("type") : isRecord(map) && map.type !== undefined;
}

/**
 * A recursive-descent reader for EDN (https://github.com/edn-format/edn), and for the JSON of history files.
 *
 * We have our own reader, because the available libraries lose details that verdicts depend on. They read
 * 9007199254740995 and 9007199254740996 as the same number, so consecutive ids become duplicates. They read
 * `1.0` as `1`, and a line that a crash truncated as nil.
 *
 * Histories can have hundreds of megabytes, so the reader works on UTF-8 bytes and never builds a string of
 * the whole file. Keywords, strings and vectors that repeat are shared, which is safe as data are immutable.
 */
import { type Datum, EdnList, EdnSymbol, Keyword, mapOf, Tagged } from "../datum.ts";
import { decodeUtf8, findCharacterEnd, isUnicodeSpace, locateOffset, NEWLINE } from "../text.ts";
import { LiteralError, parseAtom, parseCharacter, unescapeString } from "./literals.ts";
import { startsWith, TokenCache } from "./token-cache.ts";
import { VectorCache } from "./vector-cache.ts";

export class EdnSyntaxError extends Error {
  override readonly name: string = "EdnSyntaxError";
  /** The byte offset in the UTF-8 text. */
  readonly offset: number;
  /** The message without the position. */
  readonly problem: string;

  constructor(problem: string, bytes: Uint8Array, offset: number) {
    const { line, column } = locateOffset(bytes, offset);
    super(`EDN, line ${line}, column ${column}: ${problem}`);
    this.offset = offset;
    this.problem = problem;
  }
}

/**
 * Reads exactly one datum, and skips the whitespace and comments around it. Characters become strings. Ratios
 * and decimals (`1/3`, `1.5M`) become numbers.
 *
 * @throws {EdnSyntaxError} if the text is truncated or malformed, or continues after the datum
 */
export function readEdn(text: string): Datum {
  const reader = new EdnReader(new TextEncoder().encode(text));
  const datum = reader.read();
  reader.expectEnd();
  return datum;
}

/** JSON is read as EDN with `null`, and with colons as whitespace: `{"a": 1}` is the map `{"a" 1}`. */
export type Syntax = "edn" | "json";

/** The "byte" after the last one. */
export const END_OF_INPUT = 256;
export const OPEN_BRACE = 0x7b;
export const CLOSE_BRACE = 0x7d;
export const OPEN_BRACKET = 0x5b;
export const CLOSE_BRACKET = 0x5d;
export const OPEN_PAREN = 0x28;
export const CLOSE_PAREN = 0x29;
const QUOTE = 0x22;
export const HASH = 0x23;
const APOSTROPHE = 0x27;
const ASTERISK = 0x2a;
const SLASH = 0x2f;
const SPACE = 0x20;
const COLON = 0x3a;
const SEMICOLON = 0x3b;
const LESS_THAN = 0x3c;
const GREATER_THAN = 0x3e;
const BACKSLASH = 0x5c;
const UNDERSCORE = 0x5f;
const DIGIT_ZERO = 0x30;
const LETTER_N = 0x6e;
/** A carriage return ends a comment too, as in Clojure. */
const LINE_ENDS = [NEWLINE, 0x0d, END_OF_INPUT];
const NIL = new TextEncoder().encode("nil");

// Bits that classify a byte.
const WHITESPACE = 1;
const ENDS_TOKEN = 2;
/** The byte may start a comment, or something else that `#skipIgnored` must look at. */
const MAY_BE_IGNORED = 4;
/** The byte is part of a character that may be a Unicode space. */
const NON_ASCII = 8;

function classifyBytes(whitespace: string): Uint8Array {
  const classes = new Uint8Array(END_OF_INPUT + 1);
  for (const character of whitespace) classes[character.charCodeAt(0)] = WHITESPACE | ENDS_TOKEN;
  for (const character of '"()[]{}\\') classes[character.charCodeAt(0)] = ENDS_TOKEN;
  classes[END_OF_INPUT] = ENDS_TOKEN;
  classes[SEMICOLON] = ENDS_TOKEN | MAY_BE_IGNORED;
  classes[HASH] = MAY_BE_IGNORED;
  classes[SLASH] = MAY_BE_IGNORED;
  classes.fill(NON_ASCII | MAY_BE_IGNORED, 0x80, END_OF_INPUT);
  return classes;
}

const EDN_WHITESPACE = " ,\t\n\v\f\r";
const BYTE_CLASSES = { edn: classifyBytes(EDN_WHITESPACE), json: classifyBytes(`${EDN_WHITESPACE}:`) };

function hasClass(classes: Uint8Array, byte: number, byteClass: number): boolean {
  return ((classes[byte] ?? 0) & byteClass) !== 0;
}

function isDigit(byte: number): boolean {
  return byte >= DIGIT_ZERO && byte <= DIGIT_ZERO + 9;
}

function byteAt(bytes: Uint8Array, offset: number): number {
  return offset < bytes.length ? (bytes[offset] ?? 0) : END_OF_INPUT;
}

/**
 * The nesting limit. Message bodies may be 1,000 levels deep, and the enclosing operation adds a few more.
 * The limit is still low enough to prevent a stack overflow.
 */
const MAX_DEPTH = 1_100;
/** Integers of up to this many digits are exact in a double. */
const MAX_FAST_DIGITS = 15;

/**
 * Interns a string by using it as a property key. V8 then compares it by identity, which speeds up every
 * `f === "read"`.
 */
function internalize(text: string): string {
  return Object.keys({ [text]: true })[0] ?? text;
}

const keywords = new TokenCache((name) => new Keyword(internalize(decodeUtf8(name))));
const strings = new TokenCache(decodeUtf8);
const vectors = new VectorCache();

/**
 * Reads consecutive values. A caller can also step through a collection with `enter` and `tryLeave`, so that
 * the collection itself is never built.
 */
export class EdnReader {
  readonly #bytes: Uint8Array;
  readonly #isJson: boolean;
  readonly #classes: Uint8Array;
  #offset: number;
  #depth = 0;
  /** The items of all unfinished collections. A collection is allocated once, when its length is known. */
  readonly #stack: Datum[] = [null];
  #stackSize = 0;
  #unusualAtomCount = 0;

  constructor(bytes: Uint8Array, syntax: Syntax = "edn", offset = 0) {
    // Convert a Node `Buffer` to a plain `Uint8Array`, so that `slice` makes a copy.
    this.#bytes = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    this.#isJson = syntax === "json";
    this.#classes = BYTE_CLASSES[syntax];
    this.#offset = offset;
  }

  /** The offset of the next unread byte. After `peek`, this is where the next value starts. */
  get offset(): number {
    return this.#offset;
  }

  /**
   * The number of symbols, NaNs and infinities read so far. Callers need to search a value for them only if
   * this count has changed.
   */
  get unusualAtomCount(): number {
    return this.#unusualAtomCount;
  }

  /** Skips whitespace and comments, and returns the next byte without consuming it. */
  peek(): number {
    const byte = this.#skipWhitespace();
    return hasClass(this.#classes, byte, MAY_BE_IGNORED) ? this.#skipIgnored() : byte;
  }

  /** Consumes the opening bracket that `peek` returned, and returns its offset. */
  enter(): number {
    return this.#offset++;
  }

  /**
   * Consumes the bracket `close` if it comes next.
   *
   * @param start - the offset that `enter` returned. The error for a truncated collection points there.
   */
  tryLeave(close: number, start: number): boolean {
    const byte = this.peek();
    if (byte === END_OF_INPUT) throw this.#unclosedError(close, start);
    if (byte !== close) return false;
    this.#offset++;
    return true;
  }

  expectEnd(): void {
    if (this.peek() !== END_OF_INPUT) throw this.#error("the text continues after the value", this.#offset);
  }

  read(): Datum {
    const byte = this.peek();
    return isDigit(byte) ? this.#readNumber() : this.#readValue(byte);
  }

  /** Reads any value that does not start with a digit. */
  #readValue(byte: number): Datum {
    if (byte === COLON) return this.#readKeyword();
    switch (byte) {
      case OPEN_BRACKET:
        return this.#readItems(CLOSE_BRACKET);
      case QUOTE:
        return this.#readString();
      case LETTER_N:
        return this.#trySkipNil() ? null : this.#readAtom();
      case OPEN_BRACE:
        return this.#readMap();
      case OPEN_PAREN:
        return new EdnList(this.#readItems(CLOSE_PAREN));
      case HASH:
        return this.#readDispatch();
      case BACKSLASH:
        return this.#readCharacter();
      case CLOSE_BRACKET:
      case CLOSE_PAREN:
      case CLOSE_BRACE:
        throw this.#error(`unexpected ${String.fromCharCode(byte)}`, this.#offset);
      case END_OF_INPUT:
        throw this.#error("the text ends where a value should be", this.#offset);
      default:
        return this.#readAtom();
    }
  }

  #skipWhitespace(): number {
    const bytes = this.#bytes;
    const classes = this.#classes;
    let offset = this.#offset;
    let byte = byteAt(bytes, offset);
    while (hasClass(classes, byte, WHITESPACE)) byte = byteAt(bytes, ++offset);
    this.#offset = offset;
    return byte;
  }

  /**
   * The slow path of `peek`. Also skips values that `#_` discards, Unicode spaces (as in text copied from a
   * web page) and comments. Accepts C and shell comments too, because people annotate histories with them.
   */
  #skipIgnored(): number {
    const bytes = this.#bytes;
    for (;;) {
      const byte = this.#skipWhitespace();
      const start = this.#offset;
      const next = byteAt(bytes, start + 1);
      const isShellComment = byte === HASH && next === SPACE && (start === 0 || bytes[start - 1] === NEWLINE);
      if (byte === SEMICOLON || (byte === SLASH && next === SLASH) || isShellComment) {
        while (!LINE_ENDS.includes(byteAt(bytes, this.#offset))) this.#offset++;
      } else if (byte === SLASH && next === ASTERISK) {
        this.#skipBlockComment();
      } else if (byte === HASH && next === UNDERSCORE) {
        this.#offset += 2;
        this.#readNested(start);
      } else if (hasClass(this.#classes, byte, NON_ASCII) && isUnicodeSpace(bytes, start)) {
        this.#offset = findCharacterEnd(bytes, start);
      } else {
        return byte;
      }
    }
  }

  #skipBlockComment(): void {
    const start = this.#offset;
    let end = start + "/*".length;
    do {
      end = this.#bytes.indexOf(SLASH, end + 1);
      if (end < 0) throw this.#error("the text ends before the */ that should close this comment", start);
    } while (this.#bytes[end - 1] !== ASTERISK);
    this.#offset = end + 1;
  }

  /** Enforces `MAX_DEPTH` to prevent a stack overflow. Call it before every recursive read. */
  #descend(start: number): void {
    this.#depth++;
    if (this.#depth > MAX_DEPTH) throw this.#error(`values are nested more than ${MAX_DEPTH} deep`, start);
  }

  #readNested(start: number): Datum {
    this.#descend(start);
    const datum = this.read();
    this.#depth--;
    return datum;
  }

  #readItems(close: number): readonly Datum[] {
    const start = this.enter();
    const stack = this.#stack;
    const base = this.#stackSize;
    let size = base;
    this.#descend(start);
    for (let byte = this.peek(); byte !== close; byte = this.peek()) {
      if (byte === END_OF_INPUT) throw this.#unclosedError(close, start);
      stack[size++] = isDigit(byte) ? this.#readNumber() : this.#readValue(byte);
      this.#stackSize = size;
    }
    this.#offset++;
    this.#depth--;
    this.#stackSize = base;
    return vectors.get(stack, base, size);
  }

  #readMap(): Datum {
    const start = this.#offset;
    const items = this.#readItems(CLOSE_BRACE);
    if (items.length % 2 !== 0) throw this.#error("this map has a key without a value", start);
    return mapOf(items);
  }

  /**
   * Reads a form that starts with `#`: a set, a symbolic number such as `##NaN`, or a tagged value. Jepsen
   * writes histories with Clojure's `prn`, so errors may also contain forms that are not EDN: `#"regex"`,
   * `#'var` and `#<Object>`. These become tagged values.
   */
  #readDispatch(): Datum {
    const start = this.#offset;
    const next = byteAt(this.#bytes, start + 1);
    if (next === HASH) return this.#readAtom();
    this.#offset++;
    if (next === OPEN_BRACE) return new Set(this.#readItems(CLOSE_BRACE));
    if (next === QUOTE) return new Tagged("regex", this.#readRawString());
    if (next === APOSTROPHE) return new Tagged("var", this.#readToken().slice(1));
    if (next === LESS_THAN) return new Tagged("object", this.#readAngleBrackets());
    const tag = this.#readToken();
    if (tag === "") throw this.#error("a # must be followed by a tag or a set", start);
    return new Tagged(tag, this.#readNested(start));
  }

  /** Returns the text between `<` and its matching `>`, which must be on the same line. */
  #readAngleBrackets(): string {
    const start = this.#offset;
    let depth = 0;
    do {
      const byte = byteAt(this.#bytes, this.#offset++);
      if (byte === LESS_THAN) depth++;
      if (byte === GREATER_THAN) depth--;
      if (byte === NEWLINE || byte === END_OF_INPUT) throw this.#unclosedError(GREATER_THAN, start);
    } while (depth > 0);
    return decodeUtf8(this.#bytes.subarray(start + 1, this.#offset - 1));
  }

  #readKeyword(): Keyword {
    const nameStart = this.#offset + 1;
    const end = this.#findTokenEnd(nameStart);
    if (end === nameStart) throw this.#error("a : must be followed by a name", this.#offset);
    this.#offset = end;
    return keywords.get(this.#bytes, nameStart, end);
  }

  #readNumber(): Datum {
    const bytes = this.#bytes;
    const start = this.#offset;
    let offset = start;
    let value = 0;
    let byte = byteAt(bytes, offset);
    while (isDigit(byte)) {
      value = value * 10 + (byte - DIGIT_ZERO);
      byte = byteAt(bytes, ++offset);
    }
    if (offset - start > MAX_FAST_DIGITS || !hasClass(this.#classes, byte, ENDS_TOKEN))
      return this.#readAtom();
    this.#offset = offset;
    return value;
  }

  #trySkipNil(): boolean {
    const end = this.#offset + NIL.length;
    if (
      !startsWith(this.#bytes, this.#offset, NIL) ||
      !hasClass(this.#classes, byteAt(this.#bytes, end), ENDS_TOKEN)
    )
      return false;
    this.#offset = end;
    return true;
  }

  #readAtom(): Datum {
    const start = this.#offset;
    const token = this.#readToken();
    const datum = this.#parseLiteral(start, () => parseAtom(token, this.#isJson));
    const isNonFinite = typeof datum === "number" && !Number.isFinite(datum);
    if (isNonFinite || datum instanceof EdnSymbol) this.#unusualAtomCount++;
    return datum;
  }

  #readCharacter(): string {
    const start = this.#offset;
    // The first character may be a delimiter, as in `\(`.
    this.#offset = this.#findTokenEnd(findCharacterEnd(this.#bytes, start + 1));
    const name = decodeUtf8(this.#bytes.subarray(start + 1, this.#offset));
    return this.#parseLiteral(start, () => parseCharacter(name));
  }

  #readString(): string {
    const start = this.#offset;
    const text = this.#readRawString();
    return text.includes("\\") ? this.#parseLiteral(start, () => unescapeString(text)) : text;
  }

  /** Returns the text between the quotes, with its escapes unresolved. */
  #readRawString(): string {
    const start = this.#offset;
    let end = start + 1;
    for (let byte = byteAt(this.#bytes, end); byte !== QUOTE; byte = byteAt(this.#bytes, end)) {
      if (byte === END_OF_INPUT) {
        throw this.#error("the text ends before the quote that should close this string", start);
      }
      end += byte === BACKSLASH ? 2 : 1;
    }
    this.#offset = end + 1;
    return strings.get(this.#bytes, start + 1, end);
  }

  #readToken(): string {
    const start = this.#offset;
    this.#offset = this.#findTokenEnd(start);
    return strings.get(this.#bytes, start, this.#offset);
  }

  #findTokenEnd(start: number): number {
    const bytes = this.#bytes;
    const classes = this.#classes;
    let end = start;
    for (;;) {
      while (!hasClass(classes, byteAt(bytes, end), ENDS_TOKEN | NON_ASCII)) end++;
      if (hasClass(classes, byteAt(bytes, end), ENDS_TOKEN) || isUnicodeSpace(bytes, end)) return end;
      end = findCharacterEnd(bytes, end);
    }
  }

  #parseLiteral<Value>(start: number, parse: () => Value): Value {
    try {
      return parse();
    } catch (error) {
      throw error instanceof LiteralError ? this.#error(error.message, start) : error;
    }
  }

  #unclosedError(close: number, start: number): EdnSyntaxError {
    return this.#error(
      `the text ends before the ${String.fromCharCode(close)} that should close this`,
      start,
    );
  }

  #error(problem: string, offset: number): EdnSyntaxError {
    return new EdnSyntaxError(problem, this.#bytes, offset);
  }
}

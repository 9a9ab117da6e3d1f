/** Decodes the text files that users pass in, and locates errors in them. */
import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";

/** A file's bytes are not text in an encoding that we read. */
export class InvalidTextError extends Error {
  override readonly name: string = "InvalidTextError";
  readonly advice: string = "save it as UTF-8";

  constructor() {
    super("it is neither UTF-8, nor UTF-16 with a byte order mark");
  }
}

/**
 * Decodes a whole file. A byte order mark selects the encoding, because PowerShell writes UTF-16.
 *
 * @throws {InvalidTextError} instead of replacing invalid bytes, which would make distinct keys equal
 */
export function decodeText(bytes: Uint8Array): string {
  const text = decodeWith(new TextDecoder(getBOMEncoding(bytes) ?? "utf-8", { fatal: true }), bytes);
  // UTF-32, and UTF-16 without a mark, decode without an error, but with zeros between the characters.
  if (text.slice(0, 2).includes("\0")) throw new InvalidTextError();
  return text;
}

/** Decodes a part of a file, which may end within a character. Invalid bytes are replaced. */
export function decodeExcerpt(bytes: Uint8Array): string {
  return new TextDecoder(getBOMEncoding(bytes) ?? "utf-8").decode(bytes);
}

/**
 * Prepares a file for a parser that reads UTF-8 bytes. Plain UTF-8 is returned as it is, because it may be
 * too long for a string. The parser validates it with `decodeUtf8`.
 *
 * @throws {InvalidTextError}
 */
export function toUtf8(bytes: Uint8Array): Uint8Array {
  const isPlain = getBOMEncoding(bytes) === null && !bytes.subarray(0, 2).includes(0);
  return isPlain ? bytes : new TextEncoder().encode(decodeText(bytes));
}

const UTF8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/**
 * Decodes whole characters from the result of `toUtf8`.
 *
 * @throws {InvalidTextError}
 */
export function decodeUtf8(bytes: Uint8Array): string {
  return decodeWith(UTF8, bytes);
}

function decodeWith(decoder: typeof UTF8, bytes: Uint8Array): string {
  try {
    return decoder.decode(bytes);
  } catch (error) {
    // Malformed bytes are a `TypeError`. Another error means that the text is too long for a string.
    throw error instanceof TypeError ? new InvalidTextError() : error;
  }
}

/** Returns the offset after the non-ASCII character that starts at `start`. */
export function findCharacterEnd(bytes: Uint8Array, start: number): number {
  let end = start + 1;
  const isLeadByte = (bytes[start] ?? 0) >= 0xc0;
  while (isLeadByte && (bytes[end] ?? 0) >> 6 === 0b10) end++;
  return end;
}

/** Whether the character at `start` is a no-break space, a byte order mark, or a similar blank. */
export function isUnicodeSpace(bytes: Uint8Array, start: number): boolean {
  return /^[\s\u200b]$/.test(decodeUtf8(bytes.subarray(start, findCharacterEnd(bytes, start))));
}

/** Decodes one character per byte, so that positions in the text are byte offsets. */
const LATIN1 = new TextDecoder("latin1");

export function decodeLatin1(bytes: Uint8Array): string {
  return LATIN1.decode(bytes);
}

/** A 1-based line and column. */
export interface TextPosition {
  readonly line: number;
  readonly column: number;
}

export const NEWLINE = 0x0a;

/** Converts a byte offset in UTF-8 text to a line and column. */
export function locateOffset(bytes: Uint8Array, offset: number): TextPosition {
  let line = 1;
  let lineStart = 0;
  for (let end = bytes.indexOf(NEWLINE); end >= 0 && end < offset; end = bytes.indexOf(NEWLINE, lineStart)) {
    line++;
    lineStart = end + 1;
  }
  return { line, column: decodeExcerpt(bytes.subarray(lineStart, offset)).length + 1 };
}

const MAX_EXCERPT_LENGTH = 40;

/** Shortens input for an error message, and escapes the control characters that a terminal would obey. */
export function excerpt(text: string): string {
  const short = text.length <= MAX_EXCERPT_LENGTH ? text : `${text.slice(0, MAX_EXCERPT_LENGTH - 1)}…`;
  return short
    .replaceAll("\t", " ")
    .replace(/\p{Cc}/gu, (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

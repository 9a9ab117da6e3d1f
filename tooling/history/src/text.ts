/** Decodes the text files that users pass in, and locates errors in them. */

const UTF8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/**
 * Decodes a text file as editors and shells save it: UTF-8 or UTF-16, with or without a byte order mark, or
 * else Windows-1252.
 */
export function decodeText(bytes: Uint8Array): string {
  return decodeUtf8(toUtf8(bytes));
}

/** Transcodes UTF-16, and drops a byte order mark. Other content is returned without a copy. */
export function toUtf8(bytes: Uint8Array): Uint8Array {
  const encoding = detectUtf16(bytes);
  if (encoding !== null) return new TextEncoder().encode(new TextDecoder(encoding).decode(bytes));
  const hasByteOrderMark = bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf;
  return hasByteOrderMark ? bytes.subarray(3) : bytes;
}

/** Detects UTF-16 by its byte order mark, or by the zero bytes in its first two ASCII characters. */
function detectUtf16([first, second, third, fourth]: Uint8Array): "utf-16le" | "utf-16be" | null {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  if (first !== 0 && second === 0 && third !== 0 && fourth === 0) return "utf-16le";
  if (first === 0 && second !== 0 && third === 0 && fourth !== 0) return "utf-16be";
  return null;
}

/**
 * Decodes UTF-8, and falls back to Windows-1252 for invalid input. Without the fallback, distinct keys such
 * as "é" and "è" would both decode to the replacement character.
 */
export function decodeUtf8(bytes: Uint8Array): string {
  try {
    return UTF8.decode(bytes);
  } catch (error) {
    // Malformed bytes are a `TypeError`. Another error means that the text is too long for a string.
    if (!(error instanceof TypeError)) throw error;
    return new TextDecoder("windows-1252").decode(bytes);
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

const CARRIAGE_RETURN = 0x0d;

/**
 * If lines end in bare carriage returns, returns a copy with newlines instead. The parser would otherwise see
 * a single line, and the first comment would hide all later operations.
 */
export function normalizeLineEnds(bytes: Uint8Array): Uint8Array {
  const firstNewline = bytes.indexOf(NEWLINE);
  const hasSeveralLines = firstNewline >= 0 && firstNewline < bytes.length - 1;
  if (hasSeveralLines || !bytes.includes(CARRIAGE_RETURN)) return bytes;
  return bytes.map((byte) => (byte === CARRIAGE_RETURN ? NEWLINE : byte));
}

const OPENING_FENCE = /^\s*```[\w-]*/;
const CLOSING_FENCE = /```\s*$/;
const FENCE_SEARCH_BYTES = 256;
/** Decodes one character per byte, so that positions in the text are byte offsets. */
const LATIN1 = new TextDecoder("latin1");

export function decodeLatin1(bytes: Uint8Array): string {
  return LATIN1.decode(bytes);
}

/**
 * If the text is wrapped in a Markdown code fence, returns a copy with the fence replaced by spaces. This
 * preserves byte offsets.
 */
export function blankCodeFence(bytes: Uint8Array): Uint8Array {
  const [opening] = OPENING_FENCE.exec(decodeLatin1(bytes.subarray(0, FENCE_SEARCH_BYTES))) ?? [];
  if (opening === undefined) return bytes;
  const [closing = ""] = CLOSING_FENCE.exec(decodeLatin1(bytes.subarray(-FENCE_SEARCH_BYTES))) ?? [];
  const space = " ".charCodeAt(0);
  const copy = new Uint8Array(bytes);
  copy.fill(space, opening.indexOf("`"), opening.length);
  return copy.fill(space, bytes.length - closing.length);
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
  return { line, column: decodeUtf8(bytes.subarray(lineStart, offset)).length + 1 };
}

const MAX_EXCERPT_LENGTH = 40;

/** Shortens input for an error message, and escapes the control characters that a terminal would obey. */
export function excerpt(text: string): string {
  const short = text.length <= MAX_EXCERPT_LENGTH ? text : `${text.slice(0, MAX_EXCERPT_LENGTH - 1)}…`;
  return short
    .replaceAll("\t", " ")
    .replace(/\p{Cc}/gu, (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

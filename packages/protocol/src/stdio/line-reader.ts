/**
 * Splits a byte stream into lines.
 *
 * Bytes are decoded only up to a newline, so a chunk may end in the middle of a character: in UTF-8, the
 * byte 10 is never part of another character. The pieces of an unfinished line are joined once, when it ends.
 * A 10 MB line arrives in 160 chunks, and joining or rescanning it for each would take quadratic time.
 */

const NEWLINE = 10;

/** Some Windows editors and shells write this before the first line. `JSON.parse` rejects it, so it is removed. */
const BYTE_ORDER_MARK = "\uFEFF";

/** V8 limits strings to about half a gigabyte. */
const DEFAULT_MAX_LINE_BYTES = 2 ** 28;

export interface LineReaderOptions {
  /** Receives each non-blank line without its newline. A trailing carriage return stays; JSON ignores it. */
  readonly onLine: (line: string) => void;
  /** Called instead of `onLine` for a line that exceeds `maxBytes`. */
  readonly onTooLong: (maxBytes: number) => void;
  /** The maximum line length. It is enforced only for lines that span several chunks. */
  readonly maxBytes?: number;
}

export class LineReader {
  readonly #onLine: (line: string) => void;
  readonly #onTooLong: (maxBytes: number) => void;
  readonly #maxBytes: number;
  /** The pieces of the unfinished line. */
  #pieces: Buffer[] = [];
  #bufferedBytes = 0;
  #isFirstLine = true;

  constructor({ onLine, onTooLong, maxBytes = DEFAULT_MAX_LINE_BYTES }: LineReaderOptions) {
    this.#onLine = onLine;
    this.#onTooLong = onTooLong;
    this.#maxBytes = maxBytes;
  }

  push(chunk: Buffer): void {
    const lastNewline = chunk.lastIndexOf(NEWLINE);
    if (lastNewline === -1) {
      this.#buffer(chunk);
      return;
    }
    let start = 0;
    if (this.#bufferedBytes > 0) {
      const firstNewline = chunk.indexOf(NEWLINE);
      this.#buffer(chunk.subarray(0, firstNewline));
      this.#emitBuffered();
      start = firstNewline + 1;
    }
    // A typical chunk is one whole line, and needs no `subarray`, which costs more than decoding the line.
    if (start <= lastNewline) this.#emitLines(chunk.toString("utf8", start, lastNewline));
    if (lastNewline + 1 < chunk.length) this.#buffer(chunk.subarray(lastNewline + 1));
  }

  /** Ends the stream, and emits a last line that has no newline. */
  end(): void {
    if (this.#bufferedBytes > 0) this.#emitBuffered();
  }

  #buffer(piece: Buffer): void {
    this.#bufferedBytes += piece.length;
    if (this.#bufferedBytes <= this.#maxBytes) {
      if (piece.length > 0) this.#pieces.push(piece);
    } else {
      // Keep only the length, so that an endless line cannot exhaust memory.
      this.#pieces = [];
    }
  }

  #emitBuffered(): void {
    const tooLong = this.#bufferedBytes > this.#maxBytes;
    const pieces = this.#pieces;
    this.#pieces = [];
    this.#bufferedBytes = 0;
    if (tooLong) this.#onTooLong(this.#maxBytes);
    else this.#emitLines(Buffer.concat(pieces).toString());
  }

  /** Splits decoded text. Decoding a chunk's lines together is several times faster than one by one. */
  #emitLines(text: string): void {
    let start = this.#isFirstLine && text.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK.length : 0;
    this.#isFirstLine = false;
    for (let end = text.indexOf("\n"); end !== -1; end = text.indexOf("\n", start)) {
      this.#emitLine(text.slice(start, end));
      start = end + 1;
    }
    this.#emitLine(text.slice(start));
  }

  #emitLine(line: string): void {
    if (line !== "" && line !== "\r") this.#onLine(line);
  }
}

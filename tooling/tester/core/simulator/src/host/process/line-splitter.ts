/**
 * Splits a stream of text into lines. As in the Java reader that Maelstrom uses, a line ends with `\n`, `\r`,
 * `\r\n` or the end of the stream. Lines have a maximum length, because an endless one would exhaust memory.
 */

export interface LineListener {
  onLine(line: string): void;
  /** Called instead of `onLine`, as soon as a line exceeds the limit. The rest of that line is discarded. */
  onOverlongLine(prefix: string): void;
}

export class LineSplitter {
  readonly #listener: LineListener;
  readonly #maxLineLength: number;
  #unfinished = "";
  #isDiscarding = false;
  /** Whether the last chunk ended with `\r`. A `\r\n` that spans two chunks must count as one line ending. */
  #endedWithCarriageReturn = false;

  constructor(listener: LineListener, maxLineLength: number) {
    this.#listener = listener;
    this.#maxLineLength = maxLineLength;
  }

  /** The text received since the last line ending. */
  get unfinished(): string {
    return this.#unfinished;
  }

  /** Whether the current line has exceeded the limit, and its end has not arrived yet. */
  get isDiscarding(): boolean {
    return this.#isDiscarding;
  }

  push(chunk: string): void {
    const text = this.#endedWithCarriageReturn && chunk.startsWith("\n") ? chunk.slice(1) : chunk;
    this.#endedWithCarriageReturn = chunk.endsWith("\r");
    // Use `indexOf`, because it is much faster than `split` on short text. Programs in virtual time push
    // only one line at a time.
    const normalized = text.includes("\r") ? text.replaceAll(/\r\n?/g, "\n") : text;
    let start = 0;
    for (let end = normalized.indexOf("\n"); end >= 0; end = normalized.indexOf("\n", start)) {
      this.#append(normalized.slice(start, end));
      this.#endLine();
      start = end + 1;
    }
    this.#append(normalized.slice(start));
  }

  /** Ends the stream, and emits a last line that has no line ending. */
  end(): void {
    if (this.#unfinished !== "") this.#endLine();
  }

  #append(piece: string): void {
    if (this.#isDiscarding) return;
    this.#unfinished += piece;
    if (this.#unfinished.length <= this.#maxLineLength) return;
    this.#listener.onOverlongLine(this.#unfinished);
    this.#isDiscarding = true;
    this.#unfinished = "";
  }

  #endLine(): void {
    if (this.#isDiscarding) {
      this.#isDiscarding = false;
      return;
    }
    const line = this.#unfinished;
    this.#unfinished = "";
    this.#listener.onLine(line);
  }
}

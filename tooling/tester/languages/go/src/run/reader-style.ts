/**
 * Detects whether a Go program reads stdin through a standard library reader that splits it into messages.
 *
 * Chunk boundaries make no difference to such a reader, so we feed it one message at a time. The hooks and
 * the recorder rely on that to match goroutines to messages. Other programs get realistic chunks. That
 * includes programs that create a new reader for each message, and so lose buffered input.
 */
import type { StackFrame } from "./symbol-table.ts";

/**
 * Standard library functions that identify such a reader on the stack. build/library-features.ts checks that
 * they exist.
 */
const SPLITTING_READERS: ReadonlySet<string> = new Set([
  "bufio.(*Scanner).Scan",
  "bufio.(*Reader).fill",
  "encoding/json.(*Decoder).refill",
  "encoding/json/jsontext.(*decoderState).fetch",
]);

export class ReaderStyle {
  #hasSplittingReader: boolean | null = null;
  /**
   * The end address of the buffer in the last read. We identify a buffer by its end, because a reader passes
   * `buf[n:]` with a varying `n`.
   */
  #bufferEnd = 0;
  #hasKeptBuffer = false;

  get splitsMessages(): boolean {
    return this.#hasSplittingReader === true && this.#hasKeptBuffer;
  }

  /** @param buffer - a view of Go's memory */
  noteRead(buffer: Uint8Array, walkStack: () => readonly StackFrame[]): void {
    const end = buffer.byteOffset + buffer.length;
    const isFirstRead = this.#hasSplittingReader === null;
    this.#hasSplittingReader ??= walkStack().some(({ functionName }) => SPLITTING_READERS.has(functionName));
    this.#hasKeptBuffer = isFirstRead || end === this.#bufferEnd;
    this.#bufferEnd = end;
  }
}

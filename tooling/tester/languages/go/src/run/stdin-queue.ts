const encoder = new TextEncoder();

/** UTF-8 needs at most this many bytes for a code unit of UTF-16. */
const MAX_BYTES_PER_CODE_UNIT = 3;

/** The input that a program has not read yet. */
export class StdinQueue {
  /** Strings are encoded straight into the reader's buffer, unless they might not fit. */
  readonly #chunks: (string | Uint8Array)[] = [];

  push(text: string): void {
    this.#chunks.push(text);
  }

  /** Moves as many bytes as fit into `target`, as a pipe does, and returns their number. */
  read(target: Uint8Array): number {
    let filled = 0;
    while (filled < target.length) {
      const chunk = this.#chunks.shift();
      if (chunk === undefined) break;
      filled += this.#copy(chunk, filled === 0 ? target : target.subarray(filled));
    }
    return filled;
  }

  /** Copies as much as fits, requeues the rest, and returns the number of bytes copied. */
  #copy(chunk: string | Uint8Array, target: Uint8Array): number {
    if (typeof chunk === "string" && chunk.length * MAX_BYTES_PER_CODE_UNIT <= target.length) {
      return encoder.encodeInto(chunk, target).written;
    }
    const bytes = typeof chunk === "string" ? encoder.encode(chunk) : chunk;
    const count = Math.min(bytes.length, target.length);
    target.set(bytes.subarray(0, count));
    if (count < bytes.length) this.#chunks.unshift(bytes.subarray(count));
    return count;
  }
}

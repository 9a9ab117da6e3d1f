/**
 * The messages that a node has received and not yet read, divided into chunks as by a real pipe.
 *
 * Messages that are queued together are read together. A line is split only if it exceeds Maelstrom's write
 * buffer.
 */
import type { Chunk } from "./simulated-process.ts";

/**
 * `MAX_WRITE_LENGTH` is the buffer size of Java's `OutputStreamWriter`. `MAX_CHUNK_LENGTH` is the capacity of
 * a Linux pipe. We count each character as one byte.
 */
const MAX_WRITE_LENGTH = 8_192;
const MAX_CHUNK_LENGTH = 65_536;

const MAX_ONE_UNIT_CODE_POINT = 0xffff;

interface Line {
  /** The part that has not been read. */
  text: string;
  readonly message: number;
}

export class StdinPipe {
  readonly #lines: Line[] = [];

  get isEmpty(): boolean {
    return this.#lines.length === 0;
  }

  write(text: string, message: number): void {
    this.#lines.push({ text, message });
  }

  /** Removes one line, however long it is. */
  readLine(): Chunk {
    const line = this.#lines.shift();
    return line === undefined ? { text: "", messages: [] } : { text: line.text, messages: [line.message] };
  }

  /** Consumes as much text as one `read` system call would return. */
  readChunk(): Chunk {
    let text = "";
    const messages: number[] = [];
    for (const line of this.#lines) {
      const length = measureWrite(line.text);
      if (text.length + length > MAX_CHUNK_LENGTH) break;
      text += line.text.slice(0, length);
      line.text = line.text.slice(length);
      if (line.text !== "") break;
      messages.push(line.message);
    }
    this.#lines.splice(0, messages.length);
    return { text, messages };
  }
}

/** Returns how much of the text fits in one write, without splitting a surrogate pair. */
function measureWrite(text: string): number {
  if (text.length <= MAX_WRITE_LENGTH) return text.length;
  const endsInPair = (text.codePointAt(MAX_WRITE_LENGTH - 1) ?? 0) > MAX_ONE_UNIT_CODE_POINT;
  return endsInPair ? MAX_WRITE_LENGTH - 1 : MAX_WRITE_LENGTH;
}

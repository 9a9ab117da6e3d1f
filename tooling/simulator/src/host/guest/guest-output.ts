/** One output stream of a guest: splits it into lines, and detects a flood. */
import type { Nanoseconds } from "@gossip-glomers/history";
import { quoteLine } from "../node-output.ts";
import { LineSplitter } from "../process/line-splitter.ts";
import { DEFAULT_RATE_LIMIT, RateLimiter } from "../process/rate-limiter.ts";

/** The number of lines that an `exited` fault includes, as for a process. */
const MAX_TAIL_LINES = 32;

/** The limit on a line, in UTF-16 code units, as for a process. */
export const MAX_LINE_LENGTH: number = 2 ** 25;

export class GuestOutput {
  readonly #splitter: LineSplitter;
  readonly #limiter = new RateLimiter(DEFAULT_RATE_LIMIT);
  readonly #tail: string[] = [];
  #linesInWrite = 0;

  constructor(onLine: (line: string) => void, onOverlongLine: (prefix: string) => void) {
    const recordLine = (line: string): void => {
      this.#linesInWrite += 1;
      this.#tail.push(line);
      if (this.#tail.length > MAX_TAIL_LINES) this.#tail.shift();
      onLine(line);
    };
    this.#splitter = new LineSplitter({ onLine: recordLine, onOverlongLine }, MAX_LINE_LENGTH);
  }

  /** The text written since the last line ending. */
  get unfinished(): string {
    return this.#splitter.unfinished;
  }

  /** The last lines, truncated for inclusion in a fault. */
  get tail(): readonly string[] {
    return this.#tail.map(quoteLine);
  }

  /** Describes the rate limit that the stream has exceeded. Null if there is none. */
  get flood(): string | null {
    return this.#limiter.violation;
  }

  /** Returns the number of lines that `text` completes. */
  write(text: string, now: Nanoseconds): number {
    this.#linesInWrite = 0;
    this.#splitter.push(text);
    this.#limiter.record(this.#linesInWrite, text.length, now);
    return this.#linesInWrite;
  }

  /** Emits a last line that has no line ending. */
  end(): void {
    this.#splitter.end();
  }
}

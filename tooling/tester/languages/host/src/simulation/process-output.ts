/** One output stream of a simulated process: splits it into lines, and detects a flood. */
import { MAX_MEGABYTES_PER_RUN } from "@gossip-glomers/engine/data";
import { DEFAULT_RATE_LIMIT, LineSplitter, quoteLine, RateLimiter } from "@gossip-glomers/simulator/host";
import type { Nanoseconds } from "@gossip-glomers/trace";

/** How many output lines an `exited` fault includes. Real processes have the same limit. */
const MAX_TAIL_LINES = 32;

/** The maximum line length, in UTF-16 code units. Real processes have the same limit. */
export const MAX_LINE_LENGTH: number = 2 ** 25;

/**
 * Output limits for all nodes combined. Too much stdout ends the run, because the trace is kept in memory.
 * Too much stderr only causes a warning.
 */
const MAX_LINES_PER_RUN = 1_500_000;

export class OutputQuota {
  #lines = 0;
  #characters = 0;

  /** Describes the limit that has been exceeded. Null if there is none. */
  get violation(): string | null {
    const scope = "(counting all nodes of the run)";
    if (this.#lines > MAX_LINES_PER_RUN) return `more than ${MAX_LINES_PER_RUN} lines ${scope}`;
    if (this.#characters > MAX_MEGABYTES_PER_RUN * 2 ** 20)
      return `more than ${MAX_MEGABYTES_PER_RUN} MB ${scope}`;
    return null;
  }

  use(lines: number, characters: number): void {
    this.#lines += lines;
    this.#characters += characters;
  }
}

export class ProcessOutput {
  readonly #splitter: LineSplitter;
  readonly #limiter = new RateLimiter(DEFAULT_RATE_LIMIT);
  readonly #tail: string[] = [];
  #linesInWrite = 0;
  #throttledUntil: Nanoseconds = 0;

  constructor(onLine: (line: string) => void, onOverlongLine: (prefix: string) => void) {
    const recordLine = (line: string): void => {
      this.#linesInWrite += 1;
      this.#tail.push(line);
      // Drop old lines in bulk, to avoid a `shift` per line.
      if (this.#tail.length >= 2 * MAX_TAIL_LINES) this.#tail.splice(0, MAX_TAIL_LINES);
      onLine(line);
    };
    this.#splitter = new LineSplitter({ onLine: recordLine, onOverlongLine }, MAX_LINE_LENGTH);
  }

  /** The text written since the last line ending. */
  get unfinished(): string {
    return this.#splitter.unfinished;
  }

  /** The last lines of output, truncated for use in a fault report. */
  get tail(): readonly string[] {
    return this.#tail.slice(-MAX_TAIL_LINES).map(quoteLine);
  }

  /** Describes the rate limit that the stream has exceeded. Null if there is none. */
  get flood(): string | null {
    return this.#limiter.violation;
  }

  /** Whether the output is currently over the rate limit. A real process would be blocked at this point. */
  isThrottled(now: Nanoseconds): boolean {
    return now < this.#throttledUntil;
  }

  /** Returns the number of lines that `text` completes. */
  write(text: string, now: Nanoseconds): number {
    this.#linesInWrite = 0;
    this.#splitter.push(text);
    this.#throttledUntil = this.#limiter.record(this.#linesInWrite, text.length, now);
    return this.#linesInWrite;
  }

  /** Emits a last line that has no line ending. */
  end(): void {
    this.#splitter.end();
  }
}

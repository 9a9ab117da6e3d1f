/**
 * Reads a node's output line by line, as fast as the node writes but no faster than the bench can bear.
 *
 * Lines end as for the Java reader that Maelstrom uses: with `\n`, `\r`, `\r\n`, or the stream. They have a maximum length, because
 * an endless one would fill the memory.
 */
import type { Readable } from "node:stream";
import type { Nanoseconds } from "@gossip-glomers/history";
import type { Clock } from "../../clock/clock.ts";
import { seconds } from "../../vocabulary.ts";

export interface LineReader {
  line(line: string): void;
  /** There is too much to read: `line` is the last one read, or the beginning of one that does not end. */
  flood(line: string, reason: string): void;
  /** Whether nothing is to be read any more, so that the writer blocks as soon as its pipe is full. */
  isDeaf(): boolean;
  /** Whether the writer has died, so that the little that is left is to be read without delay. */
  isLast(): boolean;
}

export interface ReadLimits {
  readonly budget: FloodBudget;
  /** Characters after which a line counts as one that never ends. */
  readonly maxLineLength: number;
}

/** A stream that is being read. */
export interface Reading {
  /** Settles when the stream has been closed and its last line read. */
  readonly ended: Promise<void>;
  /** What has been read of a line whose end has not come yet. */
  readonly unfinished: string;
}

export function readLines(
  readable: Readable,
  reader: LineReader,
  clock: Clock,
  { budget, maxLineLength }: ReadLimits,
): Reading {
  const gauge = new FloodGauge(budget);
  let lines = 0;
  let lastLine = "";
  let unfinished = "";
  /** Whether the rest of a line that passed the limit is still to come. */
  let isSkipping = false;
  /** The last chunk ended with `\r`, which has ended its line; a `\n` that follows belongs to it. */
  let isAfterReturn = false;
  const add = (piece: string): void => {
    if (isSkipping) return;
    unfinished += piece;
    if (unfinished.length <= maxLineLength) return;
    reader.flood(unfinished, `a line of more than ${maxLineLength} characters; the rest of it is skipped`);
    isSkipping = true;
    unfinished = "";
  };
  const endLine = (): void => {
    if (!isSkipping) {
      lines += 1;
      lastLine = unfinished;
      unfinished = "";
      reader.line(lastLine);
    }
    isSkipping = false;
  };
  readable.setEncoding("utf8").on("data", (text: string) => {
    lines = 0;
    const begun = isAfterReturn && text.startsWith("\n") ? text.slice(1) : text;
    isAfterReturn = text.endsWith("\r");
    for (const [index, piece] of begun.split(/\r\n?|\n/).entries()) {
      if (index > 0) endLine();
      add(piece);
    }
    if (reader.isLast()) return;
    if (reader.isDeaf()) {
      readable.pause();
      return;
    }
    const wasFlooding = gauge.excess !== null;
    const now = clock.now();
    const readOn = gauge.count(lines, Buffer.byteLength(text), now);
    if (readOn === now) return;
    if (!wasFlooding) reader.flood(lastLine, `${gauge.excess}`);
    readable.pause();
    clock.schedule(readOn, () => {
      if (!reader.isDeaf()) readable.resume();
    });
  });
  readable.on("error", () => {}); // A pipe that breaks is closed as well.
  const closed = new Promise<void>((resolve) => readable.once("close", resolve));
  return {
    ended: closed.then(() => {
      if (unfinished !== "") endLine();
    }),
    get unfinished() {
      return unfinished;
    },
  };
}

export interface FloodBudget {
  readonly linesPerSecond: number;
  readonly bytesPerSecond: number;
}

export const DEFAULT_BUDGET: FloodBudget = { linesPerSecond: 50_000, bytesPerSecond: 64 * 2 ** 20 };

/**
 * Limits how much of a node's output is read per second, and to a tenth once the node has exceeded the budget.
 *
 * A node in a loop prints millions of lines a second, which would fill the memory and starve the other nodes. If it is
 * not read, it blocks on its pipe. Healthy nodes never come near the budget: the simulator itself handles about 150 000
 * messages a second.
 */
export class FloodGauge {
  readonly #budget: FloodBudget;
  #windowStart: Nanoseconds = Number.NEGATIVE_INFINITY;
  #lines = 0;
  #bytes = 0;
  #excess: string | null = null;

  constructor(budget: FloodBudget = DEFAULT_BUDGET) {
    this.#budget = budget;
  }

  /** What was too much, the first time that the budget was passed; null until then. */
  get excess(): string | null {
    return this.#excess;
  }

  /** Counts what has been read; returns when to read on: now, or the end of a second that has had its share. */
  count(lines: number, bytes: number, now: Nanoseconds): Nanoseconds {
    if (now >= this.#windowStart + seconds(1)) {
      this.#windowStart = now;
      this.#lines = 0;
      this.#bytes = 0;
    }
    this.#lines += lines;
    this.#bytes += bytes;
    const share = this.#excess === null ? 1 : 0.1;
    const { linesPerSecond, bytesPerSecond } = this.#budget;
    if (this.#lines > linesPerSecond * share)
      this.#excess ??= `more than ${linesPerSecond} lines in a second`;
    else if (this.#bytes > bytesPerSecond * share)
      this.#excess ??= `more than ${bytesPerSecond} bytes in a second`;
    else return now;
    return this.#windowStart + seconds(1);
  }
}

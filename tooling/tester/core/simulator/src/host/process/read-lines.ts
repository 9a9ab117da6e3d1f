/** Reads one output stream of a node line by line, with limits on its rate and on the length of a line. */
import type { Readable } from "node:stream";
import type { Clock } from "../../clock/clock.ts";
import { type LineListener, LineSplitter } from "./line-splitter.ts";
import { type RateLimit, RateLimiter } from "./rate-limiter.ts";

export interface OutputListener extends LineListener {
  /** Called the first time that the stream exceeds its rate limit. */
  onFlood(lastLine: string, reason: string): void;
  /** Whether to stop reading for good, so that the writer blocks once its pipe is full. */
  shouldStop(): boolean;
  /** Whether the writer has died. The little that is left in the pipe is then read without a rate limit. */
  isWriterDead(): boolean;
}

export interface ReadLimits {
  readonly rateLimit: RateLimit;
  /** The maximum length of a line, in UTF-16 code units. */
  readonly maxLineLength: number;
}

export interface LineReader {
  /** Resolves when the stream has closed and its last line has been emitted. */
  readonly ended: Promise<void>;
  /** The text received since the last line ending. */
  readonly unfinished: string;
}

export function readLines(
  readable: Readable,
  listener: OutputListener,
  clock: Clock,
  limits: ReadLimits,
): LineReader {
  const limiter = new RateLimiter(limits.rateLimit);
  let linesInChunk = 0;
  let lastLine = "";
  const countingListener: LineListener = {
    onLine(line) {
      linesInChunk += 1;
      lastLine = line;
      listener.onLine(line);
    },
    onOverlongLine: (prefix) => listener.onOverlongLine(prefix),
  };
  const splitter = new LineSplitter(countingListener, limits.maxLineLength);

  function throttle(chunk: string): void {
    const isFirstViolation = limiter.violation === null;
    const now = clock.now();
    // Do not count bytes while discarding an overlong line. They use no memory, and we already reported the
    // line. Throttling them would delay later replies, and cause timeouts on top of the original fault.
    const bytes = splitter.isDiscarding ? 0 : Buffer.byteLength(chunk);
    const resumeAt = limiter.record(linesInChunk, bytes, now);
    if (resumeAt === now) return;
    if (isFirstViolation) listener.onFlood(lastLine, `${limiter.violation}`);
    readable.pause();
    clock.schedule(resumeAt, () => {
      if (!listener.shouldStop()) readable.resume();
    });
  }

  readable.setEncoding("utf8").on("data", (chunk: string) => {
    linesInChunk = 0;
    splitter.push(chunk);
    if (listener.isWriterDead()) return;
    if (listener.shouldStop()) readable.pause();
    else throttle(chunk);
  });
  // A broken pipe also emits `close`, so the error needs no handling.
  readable.on("error", () => {});
  const closed = new Promise<void>((resolve) => readable.once("close", resolve));
  return {
    ended: closed.then(() => splitter.end()),
    get unfinished() {
      return splitter.unfinished;
    },
  };
}

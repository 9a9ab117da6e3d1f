/**
 * Measures how long each line waits. Virtual time passes only while a thread waits or is preempted.
 *
 * JavaScript and Rust tell at which line a thread stops. In Go and Python, that is the line that it began last.
 */
import type { Nanoseconds } from "@gossip-glomers/history";
import { type DraftLine, type RunRecords, type Statement, toLineKey } from "./drafts.ts";

/** Times are rounded, so a shorter one need not be a wait. */
const MIN_WAIT_NS: Nanoseconds = 500_000;

interface Stop {
  readonly line: DraftLine;
  readonly since: Nanoseconds;
  /** Whether the thread is known to be at this line, and not to have ended or gone back to its input. */
  readonly isCertain: boolean;
}

export class Waits {
  readonly #run: Pick<RunRecords, "now" | "plumbing">;
  readonly #stops = new Map<number, Stop>();
  /** The thread that ran each statement for `init`. If it waits there later, it waits for the next message. */
  readonly #dispatchers = new Map<Statement, number>();
  /** The loops that have waited for their first item, such as one over a channel, by `toLineKey`. */
  readonly #waitingLoops = new Set<string>();
  #latestThread = 0;
  /** Until a node has answered `init`, it may as well be stuck in that handler as wait for the next message. */
  #isInitialized = false;

  constructor(run: Pick<RunRecords, "now" | "plumbing">) {
    this.#run = run;
  }

  noteInit({ statement, thread }: DraftLine): void {
    this.#dispatchers.set(statement, thread);
  }

  noteInitialized(): void {
    this.#isInitialized = true;
  }

  /** Nothing waits in a process that has ended, least of all the line that has crashed it. */
  noteExit(): void {
    for (const [thread, { isCertain }] of this.#stops) {
      if (isCertain) this.end(thread);
    }
    this.#stops.clear();
  }

  /** Notes that the line's thread stands at it from now on. */
  begin(line: DraftLine, isCertain = true): void {
    this.end(line.thread, line);
    this.#stops.set(line.thread, { line, since: this.#run.now(), isCertain });
    this.#latestThread = line.thread;
  }

  /** A line that sends a message is running again, although the functions in its arguments have begun later. */
  noteSend(line: DraftLine): void {
    const stop = this.#stops.get(line.thread);
    if (stop !== undefined && line.thread === this.#latestThread)
      this.#stops.set(line.thread, { ...stop, line });
  }

  /** @param next - the line with which the thread goes on, if the wait may also lie in the way to that */
  end(thread: number, next?: DraftLine): void {
    const stop = this.#stops.get(thread);
    if (stop === undefined) return;
    this.#stops.delete(thread);
    const duration = this.#run.now() - stop.since;
    if (duration < MIN_WAIT_NS || this.#isDispatch(stop.line)) return;
    const line = next === undefined ? stop.line : this.#locate(stop.line, next);
    if (line !== undefined) line.waited = (line.waited ?? 0) + duration;
  }

  /** A preemption is no wait of the program's. */
  notePreemption(thread: number = this.#latestThread): void {
    this.#stops.delete(thread);
  }

  /** Called when the recording ends. */
  endAll(): void {
    for (const [thread, { line, isCertain }] of this.#stops) {
      if (!isCertain) continue;
      const before = line.waited;
      this.end(thread);
      if (line.waited !== before) line.isWaiting = true;
    }
  }

  /** Returns the line that has waited between the starts of two, if that is known. */
  #locate(previous: DraftLine, next: DraftLine): DraftLine | undefined {
    if (this.#isDispatch(next)) return undefined;
    if (next.statement.action === "pass") {
      const loop = toLineKey(next.statement);
      if (previous.statement.action === "loop" && toLineKey(previous.statement) === loop)
        this.#waitingLoops.add(loop);
      if (this.#waitingLoops.has(loop)) return next.draft === previous.draft ? next : undefined;
    }
    // In `sleep(backoff())`, the last line to begin is the `return` of `backoff`. A helper's caller gets its wait anyway.
    const { statement, messages } = previous;
    const mayHaveReturned = statement.action === "jump" && messages.length === 0;
    return mayHaveReturned && !this.#run.plumbing.has(statement) ? undefined : previous;
  }

  #isDispatch({ statement, thread }: DraftLine): boolean {
    return this.#isInitialized && this.#dispatchers.get(statement) === thread;
  }
}

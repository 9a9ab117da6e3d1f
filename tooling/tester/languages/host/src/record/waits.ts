/**
 * Measures how long each line waits. Virtual time passes only while a thread waits or is preempted.
 *
 * JavaScript and Rust report the line at which a thread blocks. For Go and Python, we use the last line that
 * it started.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";
import { type DraftLine, listCallers, type RunRecords, type Statement, toLineKey } from "./drafts.ts";

/** Shorter durations are ignored, because they may come from rounding. */
const MIN_WAIT_NS: Nanoseconds = 500_000;

interface Stop {
  readonly line: DraftLine;
  readonly since: Nanoseconds;
  /**
   * True if the thread is known to be at this line. Otherwise it may have exited or returned to reading
   * input.
   */
  readonly isCertain: boolean;
}

export class Waits {
  readonly #run: Pick<RunRecords, "now" | "plumbing" | "waits">;
  readonly #stops = new Map<number, Stop>();
  /**
   * Maps each statement that ran for the `init` message to the thread that ran it. If the thread later blocks
   * on that statement, we assume that it is idle and waiting for the next message.
   */
  readonly #dispatchers = new Map<Statement, number>();
  /** Loops that blocked before their first iteration, such as a loop over a channel. Keyed by `toLineKey`. */
  readonly #waitingLoops = new Set<string>();
  #latestThread = 0;
  /**
   * Whether the node has replied to `init`. We ignore waits in `#dispatchers` only after that reply. An
   * earlier wait may mean that the `init` handler is stuck.
   */
  #isInitialized = false;

  constructor(run: Pick<RunRecords, "now" | "plumbing" | "waits">) {
    this.#run = run;
  }

  noteInit({ statement, thread }: DraftLine): void {
    this.#dispatchers.set(statement, thread);
  }

  noteInitialized(): void {
    this.#isInitialized = true;
  }

  /** Ends all waits when the process exits, so that the crashing line is not shown as waiting. */
  noteExit(): void {
    for (const [thread, { isCertain }] of this.#stops) {
      if (isCertain) this.end(thread);
    }
    this.#stops.clear();
  }

  /** Records that the line's thread has reached it. */
  begin(line: DraftLine, isCertain = true): void {
    this.end(line.thread, line);
    this.#stops.set(line.thread, { line, since: this.#run.now(), isCertain });
    this.#latestThread = line.thread;
  }

  /**
   * Attributes the thread's next wait to the sending line. Otherwise a wait in `send(build())` would be
   * blamed on the last line of `build`.
   */
  noteSend(line: DraftLine): void {
    const stop = this.#stops.get(line.thread);
    if (stop !== undefined && line.thread === this.#latestThread)
      this.#stops.set(line.thread, { ...stop, line });
  }

  /**
   * Ends a thread's wait.
   * @param next - the line that the thread is starting. Pass it if the thread may have blocked between its
   * previous line and `next`.
   */
  end(thread: number, next?: DraftLine): void {
    const stop = this.#stops.get(thread);
    if (stop === undefined) return;
    this.#stops.delete(thread);
    const duration = this.#run.now() - stop.since;
    if (duration < MIN_WAIT_NS) return;
    const line = next === undefined ? stop.line : this.#locate(stop.line, next);
    if (line === undefined || this.#isDispatch(stop.line)) return;
    line.waited = (line.waited ?? 0) + duration;
    this.#run.waits?.push({ line, from: stop.since, to: this.#run.now() });
    for (const waiter of [line, ...listCallers(line)]) {
      if (waiter.thread === thread) waiter.wokeAt = this.#run.now();
    }
  }

  /** Discards the current wait, because time spent preempted does not count. Returns the thread's line. */
  notePreemption(thread: number = this.#latestThread): DraftLine | undefined {
    const stop = this.#stops.get(thread);
    if (stop !== undefined) stop.line.isPreempted = true;
    this.discard(thread);
    return stop?.line;
  }

  /** Forgets where a thread stands, for example because its function has returned to a library. */
  discard(thread: number): void {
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

  /**
   * The thread waited after it started `previous` and before it started `next`. Returns the line that caused
   * the wait, if known.
   */
  #locate(previous: DraftLine, next: DraftLine): DraftLine | undefined {
    if (this.#isDispatch(next)) return undefined;
    if (next.statement.action === "pass") {
      const loop = toLineKey(next.statement);
      if (previous.statement.action === "loop" && toLineKey(previous.statement) === loop)
        this.#waitingLoops.add(loop);
      if (next.statement.isOverChannel || this.#waitingLoops.has(loop))
        return next.draft === previous.draft ? next : undefined;
    }
    // Do not blame a `return`, because the wait may have happened in the caller. For example, in
    // `sleep(backoff())`, the last line before the wait is the `return` in `backoff`. Blaming a message
    // helper is safe, because its waits are attributed to its caller anyway.
    const { statement, messages } = previous;
    const mayHaveReturned = statement.action === "jump" && messages.length === 0;
    return mayHaveReturned && !this.#run.plumbing.has(statement) ? undefined : previous;
  }

  #isDispatch({ statement, thread }: DraftLine): boolean {
    return this.#isInitialized && this.#dispatchers.get(statement) === thread;
  }
}

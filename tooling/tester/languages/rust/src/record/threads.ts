/**
 * Tracks which message each thread is handling. A turn lasts until all threads block. So once the node reads
 * a message, any thread that runs later in the turn was spawned or woken to handle that message.
 */

import type { Chunk } from "@gossip-glomers/host/simulation/simulated-process";
import type { Nanoseconds } from "@gossip-glomers/trace";

const MAX_OVERTAKERS = 16;
const MAX_QUEUED_MESSAGES = 50;

interface Thread {
  /**
   * The message that the thread is handling. Null after a timer wakes the thread, or if several messages were
   * read together.
   */
  message: number | null;
  /** True if the thread was spawned to handle `message`. False for an existing worker that was woken. */
  isHandler: boolean;
  ranAt: Nanoseconds;
  /**
   * Whether the thread wrote to stdout when it last ran. Resuming from a preemption does not reset this flag.
   */
  hasSent: boolean;
  /**
   * `servedCount` is how many inputs this thread has handled. `servedUpTo` is how many inputs the whole node
   * had read when this thread last handled an input.
   */
  servedCount: number;
  servedUpTo: number;
}

/** The state of a blocked thread. */
export interface ThreadSummary {
  readonly message: number | null;
  readonly since: Nanoseconds;
  /**
   * Whether the thread seems to await an RPC reply: it was spawned as a handler, and sent a message just
   * before blocking.
   */
  readonly isInCall: boolean;
  /** Whether this thread made the latest read from stdin. */
  readonly isReader: boolean;
  /** The first few messages waiting for this thread. Empty unless the thread is the node's main loop. */
  readonly queued: readonly number[];
}

/** The range of inputs consumed by one read of stdin. */
interface Read {
  readonly start: number;
  readonly end: number;
  readonly hasReply: boolean;
}

interface Pause {
  readonly thread: Thread;
  /** The number of inputs read before the pause began. */
  readonly start: number;
  readonly overtakers: Set<number>;
}

export class Threads {
  readonly #threads = new Map<number, Thread>();
  /** The ids of all messages that have been put on stdin. */
  readonly #inputs: number[] = [];
  #readCount = 0;
  #hasUnreadReply = false;
  #now: Nanoseconds = 0;
  #running = createThread();
  #reader: Thread | null = null;
  #pause: Pause | null = null;
  /** The read of stdin in this turn, and the paused thread that resumed in it, if any. */
  #read: Read | null = null;
  #resumed: Thread | null = null;

  beginTurn(now: Nanoseconds, { messages, text }: Chunk): void {
    this.#now = now;
    this.#read = null;
    this.#resumed = null;
    this.#inputs.push(...messages);
    this.#hasUnreadReply ||= text.includes('"in_reply_to"');
  }

  noteRun(id: number): void {
    const known = this.#threads.get(id);
    const thread = known ?? createThread();
    this.#threads.set(id, thread);
    this.#running = thread;
    thread.hasSent &&= thread.ranAt === this.#now || thread === this.#pause?.thread;
    thread.ranAt = this.#now;
    if (thread === this.#pause?.thread) this.#resumed = thread;
    else if (this.#read !== null) this.#serve(thread, this.#read);
    // Clear the thread's message, unless a paused thread resumed in this turn. The resumed thread may have
    // woken this thread by releasing a lock. This thread is then still handling its old message.
    else if (this.#resumed === null) thread.message = null;
    else if (known === undefined) thread.message = this.#resumed.message;
    if (known === undefined) thread.isHandler = thread.message !== null;
  }

  noteRead(): void {
    this.#reader = this.#running;
    if (this.#readCount === this.#inputs.length) return;
    this.#read = { start: this.#readCount, end: this.#inputs.length, hasReply: this.#hasUnreadReply };
    this.#readCount = this.#inputs.length;
    this.#hasUnreadReply = false;
    this.#running.isHandler = false;
    this.#serve(this.#running, this.#read);
  }

  noteSend(): void {
    this.#running.hasSent = true;
  }

  beginPause(): void {
    this.#pause = { thread: this.#running, start: this.#readCount, overtakers: new Set() };
  }

  /** Returns the paused thread's message, and the messages whose handlers started during the pause. */
  endPause(): { readonly message: number | null; readonly overtakenBy: readonly number[] } {
    const overtakenBy = [...(this.#pause?.overtakers ?? [])].slice(0, MAX_OVERTAKERS);
    this.#pause = null;
    return { message: this.#running.message, overtakenBy };
  }

  isMainLoop(id: number): boolean {
    return isMainLoop(this.#threads.get(id) ?? createThread());
  }

  summarize(id: number): ThreadSummary {
    const thread = this.#threads.get(id) ?? createThread();
    const { message, ranAt, isHandler, hasSent, servedUpTo } = thread;
    return {
      message,
      since: ranAt,
      isInCall: isHandler && hasSent && message !== null,
      isReader: thread === this.#reader,
      queued: isMainLoop(thread) ? this.#inputs.slice(servedUpTo, servedUpTo + MAX_QUEUED_MESSAGES) : [],
    };
  }

  /** Notes that a thread ran after a read of stdin, and so is handling the messages of that read. */
  #serve(thread: Thread, { start, end, hasReply }: Read): void {
    if (thread.servedUpTo === end) return;
    const messages = this.#inputs.slice(start, end);
    const pause = this.#pause;
    // Record the messages that overtake the paused thread. Ignore the stdin reader while the main loop is
    // paused, because the reader only queues messages for the main loop.
    if (pause !== null && start >= pause.start && !(thread === this.#reader && isMainLoop(pause.thread))) {
      for (const message of messages) pause.overtakers.add(message);
    }
    // A handler woken by an RPC reply is still handling its original message.
    if (thread.isHandler && hasReply && thread.message !== null) return;
    thread.message = messages.length === 1 ? (messages[0] ?? null) : null;
    thread.isHandler = false;
    thread.servedCount += messages.length;
    thread.servedUpTo = end;
  }
}

function createThread(): Thread {
  return { message: null, isHandler: false, ranAt: 0, hasSent: false, servedCount: 0, servedUpTo: 0 };
}

/** The main loop runs for most incoming messages. A pool worker or a background thread does not. */
function isMainLoop({ isHandler, servedCount, servedUpTo }: Thread): boolean {
  return !isHandler && 2 * servedCount > servedUpTo;
}

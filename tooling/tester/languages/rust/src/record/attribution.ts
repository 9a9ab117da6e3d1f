/**
 * Attributes each thread's work to an execution, or to none if that would be a guess.
 *
 * A thread spawned for a message is a *handler*, and always belongs to that message's execution. Other
 * threads, such as a main loop or tokio workers, are *shared*. They take work from queues that we cannot see,
 * so we attribute their work by *turn*. A turn lasts until all threads block. If a single message or timer
 * started the turn, all shared work belongs to that *cause*.
 *
 * While a thread is preempted, the node may handle other messages. The report names the preempted line only
 * if one of those messages is related to the failure.
 */

import type { Draft } from "@gossip-glomers/host/record/drafts";
import type { ProcessLog } from "@gossip-glomers/host/record/process-log";
import { bodyField } from "@gossip-glomers/trace";

/**
 * `timer` is a placeholder for an execution that no message triggered. We create the execution only when it
 * has a line to record.
 */
type Cause = Draft | "timer" | null;

interface Turn {
  readonly hasInput: boolean;
  cause: Cause;
  hasTimer: boolean;
  /** Whether the turn read a message other than a reply. */
  hasRequest: boolean;
  hasSent: boolean;
}

/** A pause of a shared thread. Work may queue up while the thread is paused. */
interface Pause {
  readonly turn: Turn;
  readonly draft: Draft | null;
  isOvertaken: boolean;
}

export class Attribution {
  readonly #log: ProcessLog;
  /** Maps each handler thread to its execution, or to null if we do not know which message it handles. */
  readonly #handlers = new Map<number, Draft | null>();
  /** The value of `#silentCount` when each execution last sent a message. */
  readonly #silentCounts = new Map<Draft, number>();
  /**
   * Counts the turns in which the node read a request but sent nothing. Those requests may still be in a
   * queue.
   */
  #silentCount = 0;
  #unread: number[] = [];
  #turn: Turn = createTurn(false, null);
  #pause: Pause | null = null;
  #reader: number | null = null;

  constructor(log: ProcessLog) {
    this.#log = log;
  }

  beginTurn(messages: readonly number[]): void {
    if (this.#turn.hasRequest && !this.#turn.hasSent) this.#silentCount += 1;
    const hasInput = messages.length > 0;
    const pause = this.#pause;
    if (pause !== null && (hasInput || pause.turn !== this.#turn)) pause.isOvertaken = true;
    this.#unread.push(...messages);
    this.#turn = createTurn(hasInput, hasInput || pause !== null ? null : "timer");
  }

  noteTimer(): void {
    this.#turn.hasTimer = true;
  }

  noteRead(thread: number): void {
    this.#reader = thread;
    this.#handlers.delete(thread);
    const [id, ...others] = this.#unread;
    if (id === undefined) return;
    const turn = this.#turn;
    turn.hasRequest = this.#unread.some((unread) => !this.#isReply(unread));
    const draft = this.#log.receive(others.length === 0 ? id : undefined);
    this.#unread = [];
    const isOnlyCause = others.length === 0 && turn.hasInput && !turn.hasTimer && this.#pause === null;
    // Requests may have queued up while a thread waited for this reply. The thread may now handle them too,
    // so the turn has no single cause.
    const mayEndBacklog = !turn.hasRequest && this.#silentCounts.get(draft) !== this.#silentCount;
    turn.cause = isOnlyCause && !mayEndBacklog ? draft : null;
  }

  noteStart(parent: number, child: number): void {
    const draft = this.find(parent);
    // Register the child as a handler, unless it was spawned during setup. Setup threads count as shared,
    // because they usually serve all later messages.
    if (draft?.isSetup !== true) this.#handlers.set(child, draft);
  }

  /** @param draft - null if the sending execution is unknown */
  noteSend(draft: Draft | null): void {
    this.#turn.hasSent = true;
    if (draft !== null) this.#silentCounts.set(draft, this.#silentCount);
  }

  beginPause(thread: number): void {
    if (this.#handlers.has(thread)) return;
    this.#pause = { turn: this.#turn, draft: this.find(thread), isOvertaken: false };
  }

  /**
   * Normally returns null. If the pause made us lose track of the thread's execution, returns the last known
   * execution.
   */
  endPause(thread: number): Draft | null {
    const pause = this.#pause;
    this.#pause = null;
    if (pause === null) {
      // The paused thread was a handler. It may have blocked shared threads, and they may now resume
      // unrelated work. The turn's cause is therefore unknown.
      this.#turn.cause = null;
    } else if (!pause.isOvertaken) {
      this.#turn.cause = pause.draft;
    } else if (thread === this.#reader) {
      // The stdin reader is still handling the same message, because it gets no new work until its next read.
      this.#handlers.set(thread, pause.draft);
    } else {
      return pause.draft;
    }
    return null;
  }

  /** Returns the execution that a thread is running, or null if unknown. */
  find(thread: number): Draft | null {
    const own = this.#handlers.get(thread);
    if (own === undefined) return this.findCause();
    const { cause, hasRequest } = this.#turn;
    if (!hasRequest || cause === null || cause === own) return own;
    // Another request woke this thread, so we no longer know which message the thread is handling. It could
    // be a handler that waited for that request's lock. It could also be a shared worker spawned after setup.
    this.#handlers.set(thread, null);
    return null;
  }

  findCause(): Draft | null {
    const turn = this.#turn;
    if (turn.cause === "timer") turn.cause = this.#log.createDraft();
    return turn.cause;
  }

  #isReply(id: number): boolean {
    const message = this.#log.run.messages.get(id);
    return message !== undefined && (bodyField(message, "in_reply_to") ?? null) !== null;
  }
}

function createTurn(hasInput: boolean, cause: Cause): Turn {
  return { hasInput, cause, hasTimer: false, hasRequest: false, hasSent: false };
}

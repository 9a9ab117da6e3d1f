/**
 * Attributes each thread's work to an execution, or to none if that would be a guess.
 *
 * A thread spawned for a message is a *handler*, and stays with that execution. Other threads, such as a main
 * loop or tokio workers, are *shared*, and take work from queues that we cannot see. But a turn lasts until
 * all threads block, so if it has a single *cause*, all shared work is attributed to that cause.
 */
import { bodyField } from "@gossip-glomers/history";
import type { Draft } from "../../record/drafts.ts";
import type { ProcessLog } from "../../record/process-log.ts";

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

/** The pause of a shared thread. Work may pile up behind it. */
interface Pause {
  readonly turn: Turn;
  readonly draft: Draft | null;
  isOvertaken: boolean;
}

export class Attribution {
  readonly #log: ProcessLog;
  /** Null for a thread whose message is not known. */
  readonly #handlers = new Map<number, Draft | null>();
  /** The value of `#silentCount` when each execution last sent a message. */
  readonly #silentCounts = new Map<Draft, number>();
  /** The number of turns that read a request and sent nothing. Each may have left its request in a queue. */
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
    // After this reply, the waiting thread may go on to requests that were queued meanwhile, so the cause is
    // ambiguous.
    const mayEndBacklog = !turn.hasRequest && this.#silentCounts.get(draft) !== this.#silentCount;
    turn.cause = isOnlyCause && !mayEndBacklog ? draft : null;
  }

  noteStart(parent: number, child: number): void {
    const draft = this.find(parent);
    // Treat threads spawned during setup as shared, because they usually serve all later messages.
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

  /** Returns the paused thread's execution if we have lost track of it, and null otherwise. */
  endPause(thread: number): Draft | null {
    const pause = this.#pause;
    this.#pause = null;
    if (pause === null) {
      // The paused thread was a handler. Shared threads may have been blocked on it and now resume unrelated
      // work, so the cause is unknown.
      this.#turn.cause = null;
    } else if (!pause.isOvertaken) {
      this.#turn.cause = pause.draft;
    } else if (thread === this.#reader) {
      // The reader keeps its execution, because it gets no other work until it reads again.
      this.#handlers.set(thread, pause.draft);
    } else {
      return pause.draft;
    }
    return null;
  }

  /** Returns the execution for which a running thread works, or null. */
  find(thread: number): Draft | null {
    const own = this.#handlers.get(thread);
    if (own === undefined) return this.findCause();
    const { cause, hasRequest } = this.#turn;
    if (!hasRequest || cause === null || cause === own) return own;
    // Another request woke this thread, so we no longer know which message it handles. It may have waited for
    // that request's lock, or be a worker that was spawned late.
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

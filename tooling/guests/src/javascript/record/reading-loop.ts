/**
 * Notes the `await` at which a loop over stdin stands while input waits for it, as `await handle(message)` does in a
 * `for await`. The loop is the call of an `async` function that has decoded the last two messages. A listener that is
 * called for each line is no such loop, and keeps no input waiting.
 */
import type { Draft, DraftLine } from "../../record/drafts.ts";
import type { ProcessLog } from "../../record/process-log.ts";

export class ReadingLoop {
  readonly #log: ProcessLog;
  /** The thread that has decoded the latest message. */
  #thread: number | undefined;
  #isLoop = false;
  /** The execution that handles that message. */
  #draft: Draft | undefined;
  #awaitingLine: DraftLine | undefined;
  /** The latest message on stdin, until it is decoded. */
  #unread: number | undefined;

  constructor(log: ProcessLog) {
    this.#log = log;
  }

  noteInput(message: number): void {
    this.#unread = message;
    this.#updateStall();
  }

  noteDecoded(message: number, thread: number, draft: Draft): void {
    if (message === this.#unread) this.#unread = undefined;
    this.#isLoop = thread === this.#thread;
    this.#thread = thread;
    this.#draft = draft;
    this.#awaitingLine = undefined;
    this.#updateStall();
  }

  /** @param line - undefined once the thread goes on */
  noteAwait(thread: number, line: DraftLine | undefined): void {
    if (thread !== this.#thread) return;
    // A listener may share its thread with a timer's loop.
    this.#awaitingLine = line?.draft === this.#draft ? line : undefined;
    this.#updateStall();
  }

  #updateStall(): void {
    this.#log.endStalls();
    if (this.#isLoop && this.#unread !== undefined && this.#awaitingLine !== undefined)
      this.#log.beginStall(this.#awaitingLine);
  }
}

/**
 * Records the `await` that keeps a stdin loop from reading pending input, such as `await handle(message)`
 * inside `for await`. If the same `async` call decoded the last two messages, we treat it as such a loop.
 * Per-line listeners are ignored, because they never block input.
 */
import type { Draft, DraftLine } from "../../record/drafts.ts";
import type { ProcessLog } from "../../record/process-log.ts";

export class ReadingLoop {
  readonly #log: ProcessLog;
  /** The thread that has decoded the latest message. */
  #thread: number | undefined;
  #isLoop = false;
  /** The execution that handles the last decoded message. */
  #draft: Draft | undefined;
  #awaitingLine: DraftLine | undefined;
  /** The latest message on stdin. Cleared once the program decodes it. */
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

  /** @param line - undefined when the thread resumes */
  noteAwait(thread: number, line: DraftLine | undefined): void {
    if (thread !== this.#thread) return;
    // Ignore awaits in other executions, because a listener may share its thread with a timer loop.
    this.#awaitingLine = line?.draft === this.#draft ? line : undefined;
    this.#updateStall();
  }

  #updateStall(): void {
    this.#log.endStalls();
    if (this.#isLoop && this.#unread !== undefined && this.#awaitingLine !== undefined)
      this.#log.beginStall(this.#awaitingLine);
  }
}

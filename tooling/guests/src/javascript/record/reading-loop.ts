/**
 * Records the `await` that blocks a stdin loop while input is pending, such as `await handle(message)` in a
 * `for await`. We recognize the loop as a single `async` call that decoded both of the last two messages. A
 * per-line listener never blocks input, and does not count.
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

/**
 * Records where a stdin loop is stuck while input is pending, such as at `await handle(message)` inside
 * `for await`. An `async` call counts as a stdin loop if it decoded both of the last two messages. We ignore
 * per-line listeners, because they never block input.
 */
import type { Draft, DraftLine } from "@gossip-glomers/host/record/drafts";
import type { ProcessLog } from "@gossip-glomers/host/record/process-log";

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
    // Count the `await` only if it belongs to handling the last decoded message. A timer loop may run on the
    // same thread as a stdin listener.
    this.#awaitingLine = line?.draft === this.#draft ? line : undefined;
    this.#updateStall();
  }

  #updateStall(): void {
    this.#log.endStalls();
    if (this.#isLoop && this.#unread !== undefined && this.#awaitingLine !== undefined)
      this.#log.beginStall(this.#awaitingLine);
  }
}

/**
 * Records the line where a blocked thread is delaying the node's messages. There are two cases:
 *
 * - The stdin *reader* is blocked while input is waiting. Without input, the reader may just be idle.
 * - A *main loop*, fed by the reader, calls `sleep`. Any other wait may just mean that the loop is idle.
 *
 * The main loop must run after most inputs, and must be the only thread that replies to requests. The second
 * condition rules out a worker that gossips each value.
 *
 * If the reader has exited, we report no line. Its last line may not have been recorded, because several
 * lines can share one basic block.
 */

import type { DraftLine } from "@gossip-glomers/host/record/drafts";
import type { ProcessLog } from "@gossip-glomers/host/record/process-log";
import type { SendEvent } from "@gossip-glomers/trace";
import type { Call } from "./frames.ts";

const SLEEP = /\bthread::(\w+::)?sleep\b/;

export class Stalls {
  readonly #log: ProcessLog;
  readonly #stops = new Map<number, DraftLine>();
  /** The threads that have answered a request after the setup. */
  readonly #repliers = new Set<number>();
  #reader: number | undefined;
  #hasUnreadInput = false;

  constructor(log: ProcessLog) {
    this.#log = log;
  }

  noteInput(): void {
    this.#hasUnreadInput = true;
    this.#update();
  }

  noteRead(thread: number): void {
    if (this.#reader !== undefined) this.#stops.delete(this.#reader);
    this.#reader = thread;
    this.#hasUnreadInput = false;
    this.#update();
  }

  noteRun(thread: number): void {
    if (this.#stops.delete(thread)) this.#update();
  }

  noteSend(thread: number, message: SendEvent): void {
    if (this.#log.findHandlerOfRequest(message)?.isSetup === false) this.#repliers.add(thread);
  }

  /** @param isMainLoop - whether the thread has run in response to most input messages */
  mayHoldUpMessages(thread: number, { callees }: Call, isMainLoop: boolean): boolean {
    if (thread === this.#reader) return true;
    const isOnlyReplier = this.#repliers.size === 1 && this.#repliers.has(thread);
    return isMainLoop && isOnlyReplier && callees.some((callee) => SLEEP.test(callee));
  }

  noteStop(thread: number, line: DraftLine): void {
    if (thread === this.#reader && this.#log.isDispatch(line)) return;
    this.#stops.set(thread, line);
    this.#update();
  }

  #update(): void {
    this.#log.endStalls();
    for (const [thread, line] of this.#stops) {
      if (thread !== this.#reader || this.#hasUnreadInput) this.#log.beginStall(line);
    }
  }
}

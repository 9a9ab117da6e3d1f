/** Flushes a run's open files together: after each turn of the event loop, and when the process exits. */

import { LineWriter } from "./file-writing.ts";

// Captured at load time. In virtual time most events are written while a node's handler runs, and the
// simulator makes the global `setImmediate` throw there.
const realSetImmediate = setImmediate;

export class WriterGroup {
  readonly #writers: LineWriter[] = [];
  #scheduledFlush: NodeJS.Immediate | null = null;
  #flushError: unknown = null;

  /** @throws {StoreError} if the file exists or cannot be created */
  open(path: string): LineWriter {
    const writer = new LineWriter(path);
    this.#writers.push(writer);
    return writer;
  }

  /**
   * Flushes every file, even if one fails. Never throws, because nothing could catch the error when this runs
   * as a callback. Instead it saves the first error for `rethrowFlushError`.
   */
  readonly flush = (): void => {
    this.#scheduledFlush = null;
    for (const writer of this.#writers) {
      try {
        writer.flush();
      } catch (error) {
        this.#flushError ??= error;
      }
    }
  };

  scheduleFlush(): void {
    this.#scheduledFlush ??= realSetImmediate(this.flush);
  }

  /** `exit` listeners also run after an uncaught exception, so a crash loses no events. */
  flushOnExit(): void {
    process.on("exit", this.flush);
  }

  rethrowFlushError(): void {
    if (this.#flushError !== null) throw this.#flushError;
  }

  close(): void {
    process.off("exit", this.flush);
    if (this.#scheduledFlush !== null) clearImmediate(this.#scheduledFlush);
    this.flush();
    for (const writer of this.#writers) writer.close();
  }
}

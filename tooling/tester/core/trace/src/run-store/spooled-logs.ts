/**
 * Holds logs that are too long for a trace until their run is stored or discarded. Each log goes to an
 * unlinked temporary file, so nothing is left behind however the process ends.
 */
import { closeSync, openSync, readSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const BYTES_PER_READ = 2 ** 20;

type Descriptors = Map<string, number>;

function closeAll(descriptors: Descriptors): void {
  for (const descriptor of descriptors.values()) closeSync(descriptor);
  descriptors.clear();
}

/**
 * Closes the files when their `SpooledLogs` is garbage-collected. Many commands pass a run around, so no
 * single caller knows when the logs are no longer needed.
 */
const finalizer = new FinalizationRegistry(closeAll);

let fileCount = 0;

export class SpooledLogs {
  readonly #descriptors: Descriptors = new Map();
  #isDiscarded = false;

  /**
   * Discards all spooled logs if a write fails. The run continues, and only the log lines in its trace are
   * stored.
   */
  append(node: string, text: string): void {
    if (this.#isDiscarded) return;
    try {
      writeFileSync(this.#descriptors.get(node) ?? this.#open(node), text);
    } catch {
      this.discard();
    }
  }

  listNodes(): readonly string[] {
    return [...this.#descriptors.keys()];
  }

  /** Copies a node's log to `path`, overwriting the file. */
  copyTo(node: string, path: string): void {
    const source = this.#descriptors.get(node);
    if (source === undefined) return;
    const target = openSync(path, "w");
    try {
      const buffer = new Uint8Array(BYTES_PER_READ);
      let position = 0;
      for (;;) {
        const length = readSync(source, buffer, 0, buffer.length, position);
        if (length === 0) return;
        writeFileSync(target, buffer.subarray(0, length));
        position += length;
      }
    } finally {
      closeSync(target);
    }
  }

  discard(): void {
    this.#isDiscarded = true;
    closeAll(this.#descriptors);
  }

  #open(node: string): number {
    if (this.#descriptors.size === 0) finalizer.register(this, this.#descriptors);
    fileCount += 1;
    const path = join(tmpdir(), `glomers-log-${process.pid}-${process.hrtime.bigint()}-${fileCount}`);
    const descriptor = openSync(path, "wx+", 0o600);
    this.#descriptors.set(node, descriptor);
    rmSync(path);
    return descriptor;
  }
}

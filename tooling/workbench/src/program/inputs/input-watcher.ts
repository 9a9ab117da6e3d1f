/**
 * Detects changes to the inputs of programs, for `--watch` and `glomers play`.
 *
 * It polls instead of using `fs.watch`. Polling works on every file system, and with editors that save by replacing
 * the file. A poll reads only sizes and times. The inputs are listed again once a source or a folder has changed.
 */
import { dirname } from "node:path";
import { setTimeout } from "node:timers/promises";
import { statIfPresent } from "@gossip-glomers/history/file-system";
import { isWithin } from "../files/project-files.ts";
import { DiskCache } from "./disk-cache.ts";
import { listInputs } from "./list-inputs.ts";
import { type InputScope, runsCommand } from "./scope.ts";
import { selectOwnInputs } from "./select-inputs.ts";

/** A save is noticed after one to two intervals. */
const MIN_POLL_INTERVAL_MS = 25;
const MAX_POLL_INTERVAL_MS = 1_000;

/**
 * The pause after a scan is this many times longer than the scan, so that polling a large folder uses little
 * CPU.
 */
const PAUSE_PER_SCAN_TIME = 30;

/** A snapshot of the watched files. The fields are opaque, and only meant to be compared. */
export interface WatchedState {
  readonly code: string;
  readonly data: string;
}

export class InputWatcher {
  readonly #scopes: readonly InputScope[];
  readonly #otherCode: readonly string[];
  /** When any of these files or folders changes, we list the inputs again. */
  #sentinels: readonly string[] = [];
  #sentinelStamps: string | null = null;
  #dataFiles: readonly string[] = [];
  #code = "";

  /** @param otherCode - the absolute paths of further files to watch, such as a workload's */
  constructor(scopes: readonly InputScope[], otherCode: readonly string[] = []) {
    this.#scopes = scopes;
    this.#otherCode = otherCode;
  }

  read(): WatchedState {
    // Take the stamps before listing, so that the next poll detects a file added in between.
    const stamps = stampFiles(this.#sentinels);
    if (stamps !== this.#sentinelStamps) this.#listAgain();
    this.#sentinelStamps = stamps;
    return { code: this.#code + stampFiles(this.#otherCode), data: stampFiles(this.#dataFiles) };
  }

  /**
   * Waits until `hasChanged` returns true and two consecutive polls see the same code. Returns early if the
   * signal aborts.
   */
  async waitUntil(hasChanged: (state: WatchedState) => boolean, signal: AbortSignal): Promise<void> {
    let unsettledCode: string | null = null;
    while (!signal.aborted) {
      const scanStart = performance.now();
      const state = this.read();
      const isChanged = hasChanged(state);
      if (isChanged && state.code === unsettledCode) return;
      unsettledCode = isChanged ? state.code : null;
      const pauseMs = isChanged ? 0 : PAUSE_PER_SCAN_TIME * (performance.now() - scanStart);
      const intervalMs = Math.min(Math.max(pauseMs, MIN_POLL_INTERVAL_MS), MAX_POLL_INTERVAL_MS);
      await setTimeout(intervalMs, undefined, { signal }).catch(() => {});
    }
  }

  #listAgain(): void {
    const disk = new DiskCache();
    const sentinels = new Set<string>();
    const data = new Set<string>();
    const versions: string[] = [];
    for (const scope of this.#scopes) {
      const inputs = listInputs(scope, disk);
      const own = selectOwnInputs(inputs, scope, disk);
      // Compare content rather than times, because a build may regenerate a source in every round.
      const comparesContent = runsCommand(scope.subject, scope.directory);
      // Also watch other nodes' sources in the same folders, because a dynamic import may load them.
      for (const file of [...own.code, ...own.neighbours]) {
        sentinels.add(file);
        versions.push(comparesContent ? `${file} ${disk.hashFile(file)}` : stampFile(file));
        // Notice new files here too, because the folders added below exclude the store and a large project.
        if (isWithin(file, scope.store) || !inputs.isComplete) sentinels.add(dirname(file));
      }
      const folders = own.folders.flatMap((folder) => disk.listFiles(folder).folders);
      for (const folder of folders.filter((path) => !isWithin(path, scope.store))) sentinels.add(folder);
      for (const file of own.listData()) data.add(file);
    }
    this.#sentinels = [...sentinels];
    this.#dataFiles = [...data];
    this.#code = versions.join("\n");
  }
}

function stampFiles(paths: readonly string[]): string {
  return paths.map(stampFile).join("\n");
}

/**
 * Returns the path with its size and modification time. A folder's time changes when an entry is added or
 * removed.
 */
function stampFile(path: string): string {
  const stats = statIfPresent(path);
  return `${path} ${stats?.size} ${stats?.mtimeMs}`;
}

/**
 * Deletes the runs of earlier watch rounds, because one round can store tens of megabytes.
 *
 * Only folders that this watch created are deleted. Stored passes are unaffected: `passed.json` contains
 * everything needed for `--list` and for comparing 5c with 5b.
 */
import { existsSync, realpathSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";

export class OwnRuns {
  readonly #folders = new Set<string>();
  #latestCompleted: readonly string[] = [];

  /**
   * Deletes old runs. Keeps this round's runs. Also keeps the last completed round's runs, because the user
   * may have its report open.
   */
  addRound(folders: readonly string[], { isCancelled }: { readonly isCancelled: boolean }): void {
    // Keep the earlier runs if this round stored none, for example after a compile error.
    if (folders.length === 0) return;
    if (!isCancelled) this.#latestCompleted = folders;
    for (const folder of this.#folders) {
      if (this.#latestCompleted.includes(folder) || isLatestOfWorkload(folder)) continue;
      this.#folders.delete(folder);
      removeRun(folder);
    }
    for (const folder of folders) this.#folders.add(folder);
  }
}

/**
 * Whether the workload's `latest` link points to this folder. If a round ended early, the link may still
 * point to an older run, and we must keep that run.
 */
function isLatestOfWorkload(folder: string): boolean {
  const link = join(dirname(folder), "latest");
  return existsSync(link) && existsSync(folder) && realpathSync(link) === realpathSync(folder);
}

function removeRun(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true });
  } catch {
    // A run that cannot be deleted only takes space, which is no reason to end the watch.
  }
}

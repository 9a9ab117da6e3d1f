import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";

export interface WorkingFolder {
  readonly directory: string;
  /** Removes the folder if it was temporary. The store is kept. */
  release(): void;
}

/**
 * Chooses the directory to run Maelstrom in. Maelstrom always writes to `./store`, so a store with another
 * name gets a temporary directory in which `store` is a symbolic link to it.
 *
 * @param store - the absolute path of the folder for `<workload>/<time>`; created if it is missing
 */
export function prepareWorkingFolder(store: string): WorkingFolder {
  mkdirSync(store, { recursive: true });
  if (basename(store) === "store") return { directory: dirname(store), release: () => {} };
  const directory = mkdtempSync(join(tmpdir(), "glomers-maelstrom-"));
  symlinkSync(store, join(directory, "store"));
  return { directory, release: () => rmSync(directory, { recursive: true, force: true }) };
}

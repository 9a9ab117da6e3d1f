/**
 * Provides the temporary folders for copies of the user's files. A copy may contain secrets, such as `.env`. So
 * all copies are in one folder that only the user can open, and that is deleted however this process ends.
 */
import { existsSync, mkdtempSync, readdirSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { deleteAfterExit, RunFolders } from "@gossip-glomers/simulator/node";
import { ifAccessible } from "@gossip-glomers/trace/file-system";

const MAX_EXIT_DELAY_MS = 1000;

let parent: string | undefined;

/** Returns the real path of a new, empty folder. */
export function createCopyRoot(): string {
  if (parent === undefined || !existsSync(parent)) parent = createParent();
  return mkdtempSync(join(parent, "copy-"));
}

function createParent(): string {
  // `mkdtemp` gives access only to the owner.
  const folder = realpathSync(mkdtempSync(join(tmpdir(), RunFolders.PREFIX)));
  process.once("exit", () => ifAccessible(() => deleteWithinTimeLimit(folder)));
  deleteAfterExit(folder);
  return folder;
}

/**
 * Deletes copies until the time limit, so that the exit is not delayed. The cleanup shell deletes the rest.
 */
function deleteWithinTimeLimit(folder: string): void {
  const deadline = performance.now() + MAX_EXIT_DELAY_MS;
  for (const name of readdirSync(folder)) {
    if (performance.now() > deadline) return;
    rmSync(join(folder, name), { recursive: true, force: true });
  }
  rmSync(folder, { recursive: true, force: true });
}

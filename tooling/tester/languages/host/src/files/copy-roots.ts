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
  process.once("exit", () => ifAccessible(() => deleteBriefly(folder)));
  deleteAfterExit(folder);
  return folder;
}

/** Leaves the rest to the cleanup shell after a while, because many copies of a large folder would delay the exit. */
function deleteBriefly(folder: string): void {
  const deadline = performance.now() + MAX_EXIT_DELAY_MS;
  for (const name of readdirSync(folder)) {
    if (performance.now() > deadline) return;
    rmSync(join(folder, name), { recursive: true, force: true });
  }
  rmSync(folder, { recursive: true, force: true });
}

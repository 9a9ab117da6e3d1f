/**
 * Provides the temporary folders for copies of the user's files. A copy may contain secrets, such as `.env`. So
 * all copies are in one folder that only the user can open, and that is deleted however this process ends.
 */
import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, realpathSync, rmSync } from "node:fs";
import { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { RunFolders } from "@gossip-glomers/simulator/node";
import { ifAccessible } from "@gossip-glomers/trace/file-system";

/**
 * Waits for the end of its input, and deletes the folder `$0`. A node may have made a subfolder read-only.
 * Neither `chmod -R` nor `rm` follows the links inside the folder.
 */
const DELETE_SCRIPT = 'read -r _; chmod -R u+rwx "$0"; rm -rf "$0"';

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

/** Leaves to the shell what it cannot delete soon, because many copies of a large folder would delay the exit. */
function deleteBriefly(folder: string): void {
  const deadline = performance.now() + MAX_EXIT_DELAY_MS;
  for (const name of readdirSync(folder)) {
    if (performance.now() > deadline) return;
    rmSync(join(folder, name), { recursive: true, force: true });
  }
  rmSync(folder, { recursive: true, force: true });
}

/**
 * Starts a shell that outlives this process, because no listener runs if a signal kills us. Ctrl-C does that
 * while a checker is searching. The kernel then closes the shell's input.
 */
function deleteAfterExit(folder: string): void {
  // Detach the shell, so that it does not receive Ctrl-C from the terminal.
  const shell = spawn("/bin/sh", ["-c", DELETE_SCRIPT, folder], {
    detached: true,
    cwd: "/",
    env: { PATH: `/usr/bin:/bin:${process.env.PATH ?? ""}` },
    stdio: ["pipe", "ignore", "ignore"],
  });
  // Windows has no such shell, and relies on the listener.
  shell.on("error", () => {}).unref();
  if (shell.stdin instanceof Socket) shell.stdin.unref();
}

/**
 * Kills the nodes and deletes their temporary folders, however this process ends.
 *
 * No listener runs if a signal kills us, as `kill -9` does, and Ctrl-C while a checker is searching. So we tell a
 * shell what to clean up. The shell outlives this process, and starts its work when the kernel closes its input.
 */
import { spawn } from "node:child_process";
import { Socket } from "node:net";
import type { Writable } from "node:stream";

/**
 * Kills the nodes first, because they could otherwise create files during the deletion. A node may have made a
 * subfolder read-only. Neither `chmod -R` nor `rm` follows the links inside a folder.
 */
const SCRIPT = `while read -r kind value; do
  case $kind in
    groups) groups=$value ;;
    marker) marker=$value ;;
    folder) set -- "$@" "$(printf %b "$value")" ;;
  esac
done
kill -9 $groups
[ -z "$marker" ] || kill -9 $(grep -lzxF "$marker" /proc/[0-9]*/environ | cut -d / -f 3)
chmod -R u+rwx "$@"
rm -rf "$@"`;

let shellInput: Writable | undefined;

/**
 * Replaces the set of processes to kill.
 *
 * @param leaders - the leaders of process groups
 * @param marker - an environment entry, `NAME=value`. On Linux, all processes that have it are killed too.
 */
export function killAfterExit(leaders: Iterable<number>, marker: string): void {
  const groups = Array.from(leaders, (pid) => -pid);
  sendLine(`groups ${groups.join(" ")}`);
  sendLine(`marker ${marker}`);
}

/** @param folder - the absolute path of a folder that this process has created */
export function deleteAfterExit(folder: string): void {
  // Escape line breaks, because the shell would otherwise delete the path that precedes one.
  sendLine(`folder ${folder.replaceAll("\\", "\\\\").replaceAll("\n", "\\n")}`);
}

function sendLine(line: string): void {
  shellInput ??= startShell();
  shellInput?.write(`${line}\n`);
}

/** Returns undefined if this process has run out of file descriptors. */
function startShell(): Writable | undefined {
  // Detach the shell, so that it does not receive Ctrl-C from the terminal.
  const shell = spawn("/bin/sh", ["-c", SCRIPT], {
    detached: true,
    cwd: "/",
    env: { PATH: `/usr/bin:/bin:${process.env.PATH ?? ""}` },
    stdio: ["pipe", "ignore", "ignore"],
  });
  // Windows has no such shell, and relies on the exit listeners.
  shell.on("error", () => {}).unref();
  return shell.stdin instanceof Socket ? shell.stdin.on("error", () => {}).unref() : undefined;
}

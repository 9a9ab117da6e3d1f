/**
 * Cleans up a thread's child processes and files. The thread cannot do this reliably: it may be terminated,
 * killed with our process, or blocked reading a reply.
 *
 * So a shell, the *keeper*, holds one end of a socket that the kernel closes however the thread ends. The
 * keeper then kills the processes and removes their folder. Until then, it writes periodic *ticks* to the
 * reply pipe, to wake the thread.
 */
import { execFileSync, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { closeSync, constants, mkdirSync, openSync, readSync } from "node:fs";
import { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

export const TICKS_PER_SECOND = 4;

/**
 * A tick can land in the middle of a JSON reply. Tabs are safe to strip, because JSON strings never contain a
 * raw tab.
 */
const TICK = "\t";

/**
 * The keeper's script. `$0` is the folder. The first input line signals that the reply FIFO exists. Each
 * later line names a process group to kill.
 *
 * The outer shell exits immediately, because nobody would reap it if our thread were terminated.
 */
const SCRIPT = `(
  if read -r _; then
    while sleep ${1 / TICKS_PER_SECOND}; do printf '${TICK}'; done >"$0/replies" &
    while read -r group; do groups="$groups -$group"; done
  fi
  kill -9 $groups
  rm -rf "$0"
  kill -9 0
) <&3 &`;

const READ_BYTES = 1 << 16;

export class Keeper {
  /** A temporary folder for the child processes' FIFOs and files. */
  readonly folder: string = join(tmpdir(), `glomers-processes-${randomUUID()}`);
  /** All processes reply on this descriptor. They can share it, because only one runs at a time. */
  readonly replyFd: number;
  readonly #readFd: number;
  readonly #lifeline: Socket;
  readonly #buffer = Buffer.allocUnsafe(READ_BYTES);
  #fileCount = 0;
  #isClosed = false;

  constructor() {
    // Start the keeper before creating the folder, so that a crash cannot leak the folder.
    this.#lifeline = startShell(this.folder);
    mkdirSync(this.folder, { mode: 0o700 });
    const replies = this.createFifo("replies");
    const placeholder = openPlaceholder(replies);
    this.replyFd = openSync(replies, constants.O_WRONLY);
    this.#readFd = openSync(replies, constants.O_RDONLY);
    closeSync(placeholder);
    this.#lifeline.write("\n");
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Returns a path in the folder that has not been used. */
  createPath(): string {
    this.#fileCount += 1;
    return join(this.folder, String(this.#fileCount));
  }

  createFifo(name?: string): string {
    const path = name === undefined ? this.createPath() : join(this.folder, name);
    execFileSync("mkfifo", [path], { env: { PATH: listToolFolders() } });
    return path;
  }

  /** Adds a process group to those that the keeper kills when it ends. */
  adopt(group: number): void {
    this.#lifeline.write(`${group}\n`);
  }

  /**
   * Blocks until the next chunk of a reply arrives. Returns "" if the chunk contains only the keeper's
   * wake-up tick.
   */
  read(): string {
    const count = readSync(this.#readFd, this.#buffer, 0, READ_BYTES, null);
    const text = this.#buffer.toString("latin1", 0, count);
    return text.includes(TICK) ? text.replaceAll(TICK, "") : text;
  }

  /** Ends all processes now. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#lifeline.destroy();
    closeSync(this.replyFd);
    closeSync(this.#readFd);
  }
}

/** Opens a non-blocking reader on a FIFO, so that opening the write end does not block. */
export function openPlaceholder(fifo: string): number {
  return openSync(fifo, constants.O_RDONLY | constants.O_NONBLOCK);
}

function startShell(folder: string): Socket {
  // Detach the shell, so that it does not receive Ctrl-C from the terminal.
  const shell = spawn("/bin/sh", ["-c", SCRIPT, folder], {
    detached: true,
    cwd: "/",
    env: { PATH: listToolFolders() },
    stdio: ["ignore", "ignore", "ignore", "pipe"],
  });
  shell.on("error", () => {}).unref();
  const lifeline = shell.stdio?.[3];
  if (shell.pid === undefined || !(lifeline instanceof Socket)) throw new Error("/bin/sh does not start");
  return lifeline.on("error", () => {}).unref();
}

/**
 * Combines the standard folders with the user's PATH. We need both: the user's PATH may contain only Python,
 * and NixOS keeps its tools outside the standard folders.
 */
function listToolFolders(): string {
  return `/usr/bin:/bin:${process.env.PATH ?? ""}`;
}

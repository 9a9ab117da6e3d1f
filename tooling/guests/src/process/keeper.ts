/**
 * Looks after the processes and files of one thread, from outside. The thread cannot: it may be terminated, our
 * process may be killed, and while it waits for a reply it is blocked in a read.
 *
 * So a shell, the *keeper*, holds one end of a socket, which the kernel closes however the thread ends. It then kills the
 * processes and removes their folder. Until then it writes *ticks* among the replies, which wake the thread.
 */
import { execFileSync, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { closeSync, constants, mkdirSync, openSync, readSync } from "node:fs";
import { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

export const TICKS_PER_SECOND = 4;

/** JSON has no bare tab within a string, so a tick can be removed from any place in a reply. */
const TICK = "\t";

/**
 * `$0` is the folder. The first line of input says that its FIFO exists, and each further one names a process group. The
 * outer shell exits at once, because nobody would reap a child of a terminated thread.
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
  /** For the FIFOs and files of the processes. */
  readonly folder: string = join(tmpdir(), `glomers-processes-${randomUUID()}`);
  /** All processes reply on this descriptor. They can share it, because only one runs at a time. */
  readonly replyFd: number;
  readonly #readFd: number;
  readonly #lifeline: Socket;
  readonly #buffer = Buffer.allocUnsafe(READ_BYTES);
  #fileCount = 0;
  #isClosed = false;

  constructor() {
    // The keeper is there before the folder, so that no moment of our death leaves the folder behind.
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

  /** Waits for the next piece of a reply. Returns an empty one after a tick. */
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

/** Opening one end of a FIFO waits for the other end. With this reader, which does not wait, a writer need not either. */
export function openPlaceholder(fifo: string): number {
  return openSync(fifo, constants.O_RDONLY | constants.O_NONBLOCK);
}

function startShell(folder: string): Socket {
  // In a session of its own, it gets no Ctrl-C from the terminal.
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

/** The user's PATH may have only Python on it, and on NixOS the usual folders have nothing. */
function listToolFolders(): string {
  return `/usr/bin:/bin:${process.env.PATH ?? ""}`;
}

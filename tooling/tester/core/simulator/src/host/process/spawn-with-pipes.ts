/**
 * Starts a process whose standard streams are pipes, as Maelstrom's JVM does.
 *
 * What Node calls a pipe is a pair of sockets, and Linux cannot open a socket through `/dev/stdin`, `/dev/stdout` or
 * `/dev/stderr`. Node has no `pipe(2)`, so a shell makes the pipes, and we open their ends through `/proc`. No byte
 * passes through that shell, and no file is made.
 *
 * Other systems keep using sockets. macOS can open sockets through these paths, and its kqueue would miss EOF
 * on a FIFO.
 */
import { type ChildProcess, type SpawnOptionsWithoutStdio, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, constants, openSync } from "node:fs";
import { Socket } from "node:net";
import type { Readable, Writable } from "node:stream";
import { isMainThread } from "node:worker_threads";

export interface PipedProcess {
  readonly child: ChildProcess;
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
}

/** The descriptors of a pipe's two ends. */
interface Pipe {
  readonly reader: number;
  readonly writer: number;
}

type Pipes = { readonly [stream in "stdin" | "stdout" | "stderr"]: Pipe };

/**
 * A shell script that opens three pipes on descriptors 4 to 6 in a subshell. The subshell prints its pid, and
 * keeps the pipes open until the script's input ends.
 */
const HOLD_PIPES = `exec 3<&0
: | { exec 4<&0; : | { exec 5<&0; : | { exec 6<&0
  read -r pid _ </proc/self/stat && echo "$pid" && read -r _ <&3
}; }; }`;

/** Resolves once the process has started. */
export async function spawnWithPipes(
  file: string,
  args: readonly string[],
  options: SpawnOptionsWithoutStdio,
): Promise<PipedProcess> {
  const pipes = await createPipes();
  if (pipes === null) {
    const child = spawn(file, args, options);
    await once(child, "spawn");
    return { child, stdin: child.stdin, stdout: child.stdout, stderr: child.stderr };
  }
  const { stdin, stdout, stderr } = pipes;
  const childEnds = [stdin.reader, stdout.writer, stderr.writer];
  try {
    const child = spawn(file, args, { ...options, stdio: childEnds });
    await once(child, "spawn");
    return {
      child,
      stdin: new Socket({ fd: stdin.writer, readable: false }),
      stdout: new Socket({ fd: stdout.reader, writable: false }),
      stderr: new Socket({ fd: stderr.reader, writable: false }),
    };
  } catch (error) {
    closeAll([stdin.writer, stdout.reader, stderr.reader]);
    throw error;
  } finally {
    closeAll(childEnds);
  }
}

/**
 * Returns null if pipes cannot be created, for example without `/proc`. The fallback, sockets, works for
 * nearly every program.
 */
async function createPipes(): Promise<Pipes | null> {
  // Do not create pipes in a worker thread. An exiting worker closes every descriptor that it opened, even if
  // a socket has already closed that descriptor.
  if (process.platform !== "linux" || !isMainThread) return null;
  const opened: number[] = [];
  const open = (path: string, flags: number): number => {
    const fd = openSync(path, flags);
    opened.push(fd);
    return fd;
  };
  const openPipe = (path: string): Pipe => ({
    reader: open(path, constants.O_RDONLY),
    writer: open(path, constants.O_WRONLY),
  });
  const shell = spawn("/bin/sh", ["-c", HOLD_PIPES], { env: {}, stdio: ["pipe", "pipe", "ignore"] });
  try {
    await once(shell, "spawn");
    const [line] = await Promise.race([once(shell.stdout, "data"), once(shell.stdout, "end")]);
    const folder = `/proc/${Number(line)}/fd`;
    return {
      stdin: openPipe(`${folder}/4`),
      stdout: openPipe(`${folder}/5`),
      stderr: openPipe(`${folder}/6`),
    };
  } catch {
    closeAll(opened);
    return null;
  } finally {
    // The streams are missing if `spawn` ran out of file descriptors.
    shell.stdin?.destroy();
    shell.stdout?.destroy();
  }
}

function closeAll(fds: readonly number[]): void {
  for (const fd of fds) closeSync(fd);
}

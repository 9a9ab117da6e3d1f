/**
 * Runs Maelstrom's launcher, copies its output to a file and a listener, and leaves no process behind.
 *
 * The launcher leads its own process group, which includes the JVM and the nodes. Ctrl-C in a terminal thus
 * reaches only `glomers`, which shuts the group down in order. The group is also killed after a normal exit,
 * because Maelstrom kills a node's process but not its children (such as the program behind a start script).
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, writeFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { withUtf8Java } from "./utf8-java.ts";

export interface ProcessGroups {
  /** Registers the group to be killed when this process exits. */
  adopt(leader: number): void;
  /** Sends SIGTERM to the group. */
  terminate(leader: number): void;
  /** Sends SIGKILL to the group, and resolves when all its processes are gone. */
  kill(leader: number): Promise<void>;
}

export interface LaunchRequest {
  /** Absolute path. */
  readonly launcher: string;
  readonly argv: readonly string[];
  /** The working directory: Maelstrom writes to `store` in it. */
  readonly directory: string;
  readonly env: NodeJS.ProcessEnv;
  readonly outputFile: string;
  /** Called for each line of stdout and stderr. */
  readonly line: (line: string) => void;
  /** Aborting sends SIGTERM, and SIGKILL after the grace period. */
  readonly signal: AbortSignal;
  readonly groups: ProcessGroups;
}

export type LaunchExit =
  | { readonly kind: "exited"; readonly code: number }
  | { readonly kind: "killed"; readonly signal: NodeJS.Signals };

export class LaunchError extends Error {
  override readonly name: string = "LaunchError";
}

/** A JVM exits in well under a second, but a node may need time to clean up. */
const GRACE_PERIOD_MS = 5_000;

/** @throws {LaunchError} if the launcher cannot be started, or the output file cannot be opened */
export function launch(request: LaunchRequest): Promise<LaunchExit> {
  return withUtf8Java(request.env, request.directory, (env) => runLauncher({ ...request, env }));
}

async function runLauncher(request: LaunchRequest): Promise<LaunchExit> {
  const { launcher, argv, directory, env, outputFile, groups, signal } = request;
  if (signal.aborted) return { kind: "killed", signal: "SIGTERM" };
  const output = openOutput(outputFile);
  const child = spawn(launcher, [...argv], {
    cwd: directory,
    env,
    detached: true,
    stdio: ["ignore", "pipe", "pipe"],
  });
  const { pid } = child;
  // Synchronous, so that the output is on disk however this process ends.
  const write = (chunk: Buffer): void => {
    try {
      writeFileSync(output, chunk);
    } catch {
      // If the disk is full, leave this file incomplete and continue the run. Maelstrom reports a full disk
      // when it writes its store.
    }
  };
  try {
    if (pid === undefined) {
      const [error]: unknown[] = await once(child, "error");
      throw new LaunchError(
        `Maelstrom cannot be started: ${error instanceof Error ? error.message : launcher}; see \`glomers maelstrom doctor\``,
      );
    }
    groups.adopt(pid);
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", write);
      createInterface({ input: stream }).on("line", request.line);
    }
    const closed = once(child, "close");
    const exit = await waitForExit(child, pid, request);
    await groups.kill(pid);
    // No process holds the pipes open now, so the remaining output can be drained.
    await closed;
    return exit;
  } finally {
    closeSync(output);
  }
}

async function waitForExit(child: ChildProcess, pid: number, request: LaunchRequest): Promise<LaunchExit> {
  const { signal, groups } = request;
  let killTimer: NodeJS.Timeout | null = null;
  const stop = (): void => {
    groups.terminate(pid);
    killTimer = setTimeout(() => void groups.kill(pid), GRACE_PERIOD_MS);
  };
  signal.addEventListener("abort", stop, { once: true });
  if (signal.aborted) stop();
  try {
    await once(child, "exit");
    const { exitCode: code, signalCode } = child;
    return code === null ? { kind: "killed", signal: signalCode ?? "SIGKILL" } : { kind: "exited", code };
  } finally {
    signal.removeEventListener("abort", stop);
    if (killTimer !== null) clearTimeout(killTimer);
  }
}

function openOutput(path: string): number {
  try {
    return openSync(path, "w");
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    throw new LaunchError(
      `Maelstrom's output cannot be written to ${path}: ${reason}; choose another folder with --store`,
    );
  }
}

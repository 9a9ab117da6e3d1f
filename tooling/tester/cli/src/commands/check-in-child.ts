/**
 * Runs `glomers check` in a child process. A process that runs out of memory cannot say so itself: V8 aborts
 * it with a native stack trace, or the kernel kills it.
 *
 * The child is the hidden command `glomers check-large`. It sends its output to the parent as notes, and
 * returns the exit code as its result.
 */

import { fork } from "node:child_process";
import { readFileSync } from "node:fs";
import { Readable, Writable } from "node:stream";
import { chooseTighter, type MemoryLimit, type MemoryLimits } from "@gossip-glomers/runner/memory/limits";
import { stopGuardingMemory } from "@gossip-glomers/runner/memory/memory-guard";
import { setPipeContent } from "@gossip-glomers/trace/store";
import { serveOnlyTask } from "../process/child-side.ts";
import { requestOnlyTask } from "../process/parent-side.ts";
import type { Context, Output } from "../terminal/context.ts";
import { type ExitCode, exitCode } from "../terminal/exit-code.ts";
import { type CheckOptions, checkCommand } from "./check-runs.ts";

/** Must be JSON-serializable. */
interface CheckTask extends Pick<Output, "colours" | "columns"> {
  readonly options: CheckOptions;
  /** The histories that are too large, each with its error message. */
  readonly refusals: readonly (readonly [path: string, message: string])[];
  /**
   * The pipes that the parent has already read. The child receives their contents on file descriptors
   * starting at `FIRST_PIPE_FD`.
   */
  readonly pipePaths: readonly string[];
}

export type ChildOutcome =
  | { readonly kind: "finished"; readonly code: ExitCode }
  | { readonly kind: "out-of-memory"; readonly path: string | null; readonly limit: MemoryLimit };

type CheckNote =
  | { readonly kind: "print" | "printError"; readonly text: string }
  | { readonly kind: "checking"; readonly path: string };

/** The descriptors 0 to 3 are stdin, stdout, stderr and the IPC channel. */
const FIRST_PIPE_FD = 4;
/** Matches the out-of-memory messages from V8, C++ and buffer allocation. */
const OUT_OF_MEMORY = /out of memory|\bOOM\b|bad_alloc|allocation failed|failed to allocate/i;

/**
 * Starts the child process and waits for its result.
 *
 * @throws {Error} if the child crashes, unless it ran out of memory
 */
export async function checkInChild(
  task: CheckTask,
  pipeTexts: readonly (readonly Buffer[])[],
  limits: MemoryLimits,
  { entryPoint, directory, env, output, interruption }: Context,
): Promise<ChildOutcome> {
  const child = fork(entryPoint, ["check-large"], {
    cwd: directory,
    env,
    stdio: ["ignore", "inherit", "pipe", "ipc", ...pipeTexts.map(() => "pipe" as const)],
  });
  for (const [index, chunks] of pipeTexts.entries()) {
    const pipe = child.stdio[FIRST_PIPE_FD + index];
    // A write fails only if the child has died, which is reported below.
    if (pipe instanceof Writable) Readable.from(chunks).pipe(pipe.on("error", () => {}));
  }
  let stderr = "";
  child.stderr?.setEncoding("utf8").on("data", (text: string) => {
    stderr += text;
  });
  let path: string | null = null;
  function onNote(note: CheckNote): void {
    if (note.kind === "checking") path = note.path;
    else output[note.kind](note.text);
  }
  interruption.reclaimSignals();
  const end = await requestOnlyTask<CheckTask, CheckNote, ExitCode>(child, task, onNote, interruption);
  interruption.releaseSignals();
  if (interruption.cause !== null) return { kind: "finished", code: interruption.cause.code };

  const status = end.kind === "died" ? end.code : end.result;
  const signal = end.kind === "died" ? end.signal : null;
  const code = Object.values(exitCode).find((known) => known === status);
  const limit = findExceededLimit(code, signal, stderr, limits);
  if (limit !== null) return { kind: "out-of-memory", path, limit };
  if (stderr !== "") output.printError(stderr.trimEnd());
  if (code === undefined) throw new Error(`the check ended with ${signal ?? `exit code ${status}`}`);
  return { kind: "finished", code };
}

/**
 * Returns the memory limit that ended the child, or null if it did not run out of memory.
 *
 * @param code - undefined if the child did not exit with one of our codes
 */
function findExceededLimit(
  code: ExitCode | undefined,
  signal: NodeJS.Signals | null,
  stderr: string,
  limits: MemoryLimits,
): MemoryLimit | null {
  // Treat both signals as running out of memory. SIGKILL usually comes from the kernel's out-of-memory
  // killer. SIGSEGV can occur at a ulimit, because V8 does not always check whether `malloc` returned null.
  const isAtUlimit = signal === "SIGSEGV" && limits.process.source.startsWith("ulimit");
  if (signal === "SIGKILL" || isAtUlimit) return limits.process;
  const hasCrashed = code === undefined || code === exitCode.crashed;
  if (!hasCrashed || !OUT_OF_MEMORY.test(stderr)) return null;
  return stderr.includes("heap limit") ? limits.heap : chooseTighter(limits.heap, limits.process);
}

/** Runs the check inside the child process. */
export function checkForParent(context: Context): Promise<ExitCode> {
  context.interruption.releaseSignals();
  stopGuardingMemory();
  return serveOnlyTask<CheckTask, CheckNote, ExitCode>(async (task, notify) => {
    for (const [index, path] of task.pipePaths.entries()) {
      setPipeContent(path, readFileSync(FIRST_PIPE_FD + index));
    }
    const output: Output = {
      ...context.output,
      colours: task.colours,
      columns: task.columns,
      print: (text) => notify({ kind: "print", text }),
      printError: (text) => notify({ kind: "printError", text }),
    };
    const refusals = new Map(task.refusals);
    return checkCommand(task.options, { output, directory: context.directory }, (path) => {
      notify({ kind: "checking", path });
      return refusals.get(path) ?? null;
    });
  });
}

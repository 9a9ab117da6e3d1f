/**
 * Implements `--watch`: runs a short test, or a challenge, whenever the program's files change.
 *
 * Each test runs in a child process, because Node cannot import a changed module a second time.
 */

import { spawn } from "node:child_process";
import { resolve } from "node:path";
import type { Subject, TestOptions } from "@gossip-glomers/engine";
import type { Context } from "../cli/context.ts";
import { type ExitCode, exitCode } from "../cli/exit-code.ts";
import { displayPath } from "../files.ts";
import { forwardInterruption } from "../run/interruption.ts";
import { snapshotFiles, waitForChange } from "./program-files.ts";
import { findWatchedPath, listWatchedDependencies } from "./watched-path.ts";

/** Defaults for a run that takes a few seconds, yet finds most bugs. */
const WATCH_DEFAULTS: readonly (readonly [flag: string, value: string])[] = [
  ["--rate", "50"],
  ["--time-limit", "3"],
  ["--recovery", "2"],
];

/** The number of earlier verdicts that are listed below the latest report. */
const MAX_EARLIER_VERDICTS = 5;

interface WatchedCommand {
  readonly subject: Subject;
  readonly store: string;
  /** The command to repeat, without `--watch` and the program's arguments. */
  readonly argv: readonly string[];
  /** Is watched in place of the program, which the command may have to build first. */
  readonly folder?: string;
  readonly workloadFile?: string | null;
}

export function watchAndTest(
  { subject, store, workloadFile }: TestOptions,
  context: Context,
): Promise<ExitCode> {
  return watchAndRepeat({ subject, store, workloadFile, argv: buildChildOptions(context.argv) }, context);
}

/**
 * Runs until it is interrupted, and returns the exit code for that signal.
 *
 * @throws {OptionError} if the program does not exist at the start
 */
export async function watchAndRepeat(
  { subject, store, argv, folder, workloadFile = null }: WatchedCommand,
  context: Context,
): Promise<ExitCode> {
  const { output, interruption, directory } = context;
  const path = folder ?? (await findWatchedPath(subject, directory));
  const pathName = path === directory ? "this folder" : displayPath(path, directory);
  const paths = workloadFile === null ? [path] : [path, resolve(directory, workloadFile)];
  const watched = workloadFile === null ? pathName : `${pathName} or ${workloadFile}`;
  const childArgs = [...argv, "--", ...subject.args];
  const earlierVerdicts: string[] = [];
  while (interruption.cause === null) {
    const roots = [...paths, ...(await listWatchedDependencies(subject, directory))];
    const takeSnapshot = (): string =>
      roots.map((root) => snapshotFiles(root, resolve(directory, store))).join("\n");
    const snapshot = takeSnapshot();
    output.clearScreen();
    const child = startChild(childArgs, context);
    const change = waitForChange(takeSnapshot, snapshot, interruption.signal).then(() => null);
    const code = await Promise.race([child.exited, change]);
    if (code === null) {
      // The files changed during the run, or the user pressed Ctrl-C.
      await child.stop();
      continue;
    }
    if (earlierVerdicts.length > 0) output.print(`Before  ${earlierVerdicts.join(", ")}`);
    output.print(`\nWaiting for a change in ${watched}. Press Ctrl-C to stop.`);
    earlierVerdicts.unshift(`${describeExitCode(code)} at ${new Date().toLocaleTimeString()}`);
    earlierVerdicts.splice(MAX_EARLIER_VERDICTS);
    await change;
  }
  return interruption.cause.code;
}

/** Removes `--watch`, and adds each default that the user has not overridden. */
function buildChildOptions(argv: readonly string[]): readonly string[] {
  const args = argv.filter((argument) => argument !== "--watch");
  for (const [flag, value] of WATCH_DEFAULTS) {
    const isSet = argv.some((argument) => argument === flag || argument.startsWith(`${flag}=`));
    if (!isSet) args.push(flag, value);
  }
  return args;
}

interface ChildRun {
  /** Resolves with the exit code. */
  readonly exited: Promise<number>;
  /** Interrupts the child and waits for it to exit. */
  stop(): Promise<number>;
}

function startChild(args: readonly string[], { entryPoint, interruption }: Context): ChildRun {
  const child = spawn(process.execPath, [entryPoint, ...args], { stdio: "inherit" });
  const exited = new Promise<number>((resolve, reject) => {
    child.on("error", reject).on("close", (code) => resolve(code ?? exitCode.crashed));
  });
  return {
    exited,
    stop: () => {
      forwardInterruption(child, interruption.cause);
      return exited;
    },
  };
}

function describeExitCode(code: number): string {
  if (code === exitCode.valid) return "valid";
  if (code === exitCode.invalid) return "invalid";
  return code === exitCode.unknown ? "unknown" : "no verdict";
}

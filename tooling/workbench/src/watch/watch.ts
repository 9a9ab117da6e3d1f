/**
 * Implements `--watch`: runs a short test, or a challenge, whenever the program's files change.
 *
 * Each time is a *round*. Rounds run in a child process, because Node cannot import a changed module a second time.
 */

import { resolve } from "node:path";
import { type Subject, type TestOptions, usesRecovery, type Workload } from "@gossip-glomers/engine";
import type { Context } from "../cli/context.ts";
import { type ExitCode, exitCode } from "../cli/exit-code.ts";
import { displayPath } from "../files.ts";
import { CONFIG_FILE } from "../program/config/config.ts";
import { snapshotFiles, waitForChange } from "../program/program-files.ts";
import { digestFiles, listFolderSources } from "../program/program-sources.ts";
import { findWatchedPath, hasOpaqueSources, listWatchedDependencies } from "../program/watched-path.ts";
import { OwnRuns } from "./own-runs.ts";
import { Runner } from "./runner.ts";

/** Defaults for a run that takes a few seconds, yet finds most bugs. */
const WATCH_DEFAULTS: readonly (readonly [flag: string, value: string])[] = [
  ["--rate", "50"],
  ["--time-limit", "3"],
  ["--recovery", "2"],
];

/** The number of earlier verdicts that are listed below the latest report. */
const MAX_EARLIER_VERDICTS = 5;

interface WatchedCommand {
  readonly subjects: readonly Subject[];
  readonly store: string;
  /** The command to repeat, without `--watch`. */
  readonly argv: readonly string[];
  /** The arguments after `--`. */
  readonly programArgs: readonly string[];
  readonly workloadFile?: string | null;
}

export function watchAndTest(options: TestOptions, workload: Workload, context: Context): Promise<ExitCode> {
  const { subject, store, workloadFile } = options;
  const argv = buildChildOptions(context.argv, usesRecovery(options, workload));
  return watchAndRepeat(
    { subjects: [subject], store, workloadFile, argv, programArgs: subject.args },
    context,
  );
}

/**
 * Runs until it is interrupted, and returns the exit code for that signal.
 *
 * @throws {OptionError} if a program that needs no build does not exist at the start
 */
export async function watchAndRepeat(
  { subjects, store, argv, programArgs, workloadFile = null }: WatchedCommand,
  context: Context,
): Promise<ExitCode> {
  const { output, interruption, directory, entryPoint } = context;
  const programs = await Promise.all(
    subjects.map(async (subject) => ({ subject, path: await findWatchedPath(subject, directory) })),
  );
  const names = new Set(
    programs.map(({ path }) => (path === directory ? "this folder" : displayPath(path, directory))),
  );
  if (workloadFile !== null) names.add(workloadFile);
  const watched = [...names].join(" or ");
  const storePath = resolve(directory, store);
  const args = [...argv, "--", ...programArgs];
  // A worker loads a workload's file only once.
  const runner = new Runner({ entryPoint, interruption, args, mayReuse: workloadFile === null });
  const ownRuns = new OwnRuns();
  const earlierVerdicts: string[] = [];
  try {
    while (interruption.cause === null) {
      const takers = await Promise.all(
        programs.map(({ subject, path }) => prepareSnapshots(subject, path, storePath, directory)),
      );
      if (workloadFile !== null)
        takers.push(() => snapshotFiles(resolve(directory, workloadFile), storePath));
      takers.push(() => snapshotFiles(resolve(directory, CONFIG_FILE), storePath));
      const takeSnapshot = (): string => takers.map((take) => take()).join("\n");
      const snapshot = takeSnapshot();
      output.clearScreen();
      const round = runner.runRound();
      const change = waitForChange(takeSnapshot, snapshot, interruption.signal);
      // Ctrl-C also ends the wait for a change.
      const isCancelled = await Promise.race([round.then(() => false), change.then(() => true)]);
      if (isCancelled) runner.cancelRound();
      const { code, folders } = await round;
      ownRuns.addRound(folders, { isCancelled });
      if (isCancelled) continue;
      if (earlierVerdicts.length > 0) output.print(`Before  ${earlierVerdicts.join(", ")}`);
      output.print(`Waiting for a change in ${watched}. Press Ctrl-C to stop.`);
      earlierVerdicts.unshift(`${describeExitCode(code)} at ${new Date().toLocaleTimeString()}`);
      earlierVerdicts.splice(MAX_EARLIER_VERDICTS);
      await change;
    }
  } finally {
    runner.end();
  }
  return interruption.cause.code;
}

/**
 * A build and a command line write into the watched folder, and each run would trigger the next. So only their
 * sources count, by content: one that the build generates is then the same after the second build.
 */
async function prepareSnapshots(
  subject: Subject,
  path: string,
  store: string,
  directory: string,
): Promise<() => string> {
  if (!hasOpaqueSources(subject, directory)) {
    const roots = new Set([path, ...(await listWatchedDependencies(subject, directory))]);
    return () => [...roots].map((root) => snapshotFiles(root, store)).join("\n");
  }
  let latest = { times: "", digest: "" };
  return () => {
    const files = listFolderSources(path, subject, directory);
    const times = files.map((file) => snapshotFiles(file, store)).join("\n");
    if (times !== latest.times) latest = { times, digest: digestFiles(files) };
    return latest.digest;
  };
}

/** Removes `--watch`, and adds each default that the user has not overridden. */
function buildChildOptions(argv: readonly string[], hasRecovery: boolean): readonly string[] {
  const args = argv.filter((argument) => argument !== "--watch");
  for (const [flag, value] of WATCH_DEFAULTS) {
    // Every round would print a note on an option that the user never gave.
    if (flag === "--recovery" && !hasRecovery) continue;
    const isSet = argv.some((argument) => argument === flag || argument.startsWith(`${flag}=`));
    if (!isSet) args.push(flag, value);
  }
  return args;
}

function describeExitCode(code: number): string {
  if (code === exitCode.valid) return "valid";
  if (code === exitCode.invalid) return "invalid";
  return code === exitCode.unknown ? "unknown" : "no verdict";
}

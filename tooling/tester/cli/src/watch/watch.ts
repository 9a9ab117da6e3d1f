/**
 * Implements `--watch`: runs a test, or a challenge, whenever the program's files change.
 *
 * Each rerun is a *round*. Rounds run in a child process, because Node cannot reimport a changed module.
 */

import { resolve } from "node:path";
import type { Subject, TestOptions } from "@gossip-glomers/engine";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import { CONFIG_FILE } from "@gossip-glomers/programs/find/config/config";
import { InputWatcher, type WatchedState } from "@gossip-glomers/programs/inputs/input-watcher";
import { findInputScope } from "@gossip-glomers/programs/inputs/scope";
import type { Context } from "../terminal/context.ts";
import { type ExitCode, exitCode } from "../terminal/exit-code.ts";
import { OwnRuns } from "./own-runs.ts";
import { type RoundResult, Runner } from "./runner.ts";

/** Defaults for a run that takes a few seconds, yet finds most bugs. */
const WATCH_DEFAULTS: readonly (readonly [flag: string, value: string])[] = [
  ["--rate", "50"],
  ["--time-limit", "3"],
  ["--recovery", "2"],
];

/** If data files change during this many consecutive rounds, assume that the nodes write them. */
const MAX_RESTARTS_FOR_DATA = 2;

const WRITTEN_DATA_NOTE =
  "Files next to the program change during every run, so only changes between runs now trigger a rerun. " +
  "Add the files that your nodes write to .gitignore.";

export interface WatchedCommand {
  readonly subjects: readonly Subject[];
  readonly store: string;
  /** The command to repeat, without `--watch`. */
  readonly argv: readonly string[];
  /** The arguments after `--`. */
  readonly programArgs: readonly string[];
  readonly workloadFile?: string | null;
}

/** Prompts the user after a round. A file change or an interruption cancels the prompt through `signal`. */
type Prompt = (round: RoundResult, signal: AbortSignal) => Promise<"repeat" | "stop">;

export function watchAndTest(options: TestOptions, context: Context): Promise<ExitCode> {
  const { subject, store, workloadFile } = options;
  const argv = buildChildOptions(context.argv);
  return watchAndRepeat(
    { subjects: [subject], store, workloadFile, argv, programArgs: subject.args },
    context,
  );
}

/**
 * Repeats the command until a signal interrupts it, and returns that signal's exit code. If the user quits at
 * the prompt, returns the last round's exit code.
 *
 * @throws {OptionError} if a program that needs no build does not exist at the start
 */
export async function watchAndRepeat(
  command: WatchedCommand,
  context: Context,
  prompt?: Prompt,
): Promise<ExitCode> {
  const { output, interruption, directory, entryPoint } = context;
  const { watcher, watchedPaths } = await createWatcher(command, directory);
  const runner = new Runner({
    entryPoint,
    interruption,
    directory,
    args: [...command.argv, "--", ...command.programArgs],
    // Do not reuse the runner with a workload file, because a worker loads that file only once.
    mayReuse: (command.workloadFile ?? null) === null,
    hasKeys: prompt !== undefined,
  });
  const ownRuns = new OwnRuns();
  let roundsWithDataChange = 0;
  try {
    while (interruption.cause === null) {
      const before = watcher.read();
      // The state of the data files that does not trigger a rerun. It is null during a round if the nodes seem
      // to write those files, so that the nodes cannot restart their own test forever.
      let expectedData = roundsWithDataChange < MAX_RESTARTS_FOR_DATA ? before.data : null;
      const hasChanged = ({ code, data }: WatchedState): boolean =>
        code !== before.code || (expectedData !== null && data !== expectedData);

      // Run a round, and cancel it if a file changes or the user presses Ctrl-C.
      output.clearScreen();
      const round = runner.runRound();
      const waitEnd = new AbortController();
      const change = watcher
        .waitUntil(hasChanged, AbortSignal.any([interruption.signal, waitEnd.signal]))
        .then(() => waitEnd.abort());
      const isCancelled = await Promise.race([round.then(() => false), change.then(() => true)]);
      if (isCancelled) runner.cancelRound();
      const result = await round;
      ownRuns.addRound(result.folders, { isCancelled });

      const after = watcher.read();
      const hasDataChanged = after.data !== before.data;
      roundsWithDataChange = hasDataChanged ? roundsWithDataChange + 1 : 0;
      if (isCancelled) continue;
      if (expectedData === null && hasDataChanged) output.print(WRITTEN_DATA_NOTE);
      expectedData ??= after.data;

      // Wait for the next change, or for a key press.
      if (prompt === undefined) {
        output.print(describeWait(watchedPaths));
        await change;
        continue;
      }
      await Promise.race([runner.waitUntilSettled(), change]);
      const choice = await prompt(result, waitEnd.signal).finally(() => waitEnd.abort());
      if (choice === "stop") return toExitCode(result.code);
    }
  } finally {
    runner.end();
    // Wait for the runner to exit, because this process may go on to watch the next part.
    await runner.waitUntilSettled();
  }
  return interruption.cause.code;
}

/** Watches the programs' files, `glomers.json` and any workload file. `watchedPaths` is for display. */
async function createWatcher(
  { subjects, store, workloadFile = null }: WatchedCommand,
  directory: string,
): Promise<{ readonly watcher: InputWatcher; readonly watchedPaths: readonly string[] }> {
  const storePath = resolve(directory, store);
  const scopes = await Promise.all(subjects.map((subject) => findInputScope(subject, storePath, directory)));
  const workloadFiles = workloadFile === null ? [] : [workloadFile];
  const otherCode = [CONFIG_FILE, ...workloadFiles].map((file) => resolve(directory, file));
  const programPaths = scopes.map(({ codeRoot }) =>
    codeRoot === directory ? "." : displayPath(codeRoot, directory),
  );
  return { watcher: new InputWatcher(scopes, otherCode), watchedPaths: [...programPaths, ...workloadFiles] };
}

function toExitCode(code: number): ExitCode {
  return Object.values(exitCode).find((known) => known === code) ?? exitCode.crashed;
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

export function describeWait(watchedPaths: readonly string[]): string {
  const names = [...new Set(watchedPaths)].map((path) => (path === "." ? "this folder" : path));
  return `Watching ${names.join(" and ")} for changes. Press Ctrl-C to stop.`;
}

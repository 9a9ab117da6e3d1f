/** `glomers challenges`: runs the official challenges, and grades them against their limits and targets. */

import { resolve } from "node:path";
import { PARTS, withoutVirtualTargets } from "@gossip-glomers/challenges";
import {
  clusterOptions,
  flag,
  integerFrom,
  OptionError,
  option,
  parseRunOptions,
  type Subject,
  textOption,
} from "@gossip-glomers/engine";
import { Folder } from "@gossip-glomers/programs/find/folder";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { ensureWritableFolder, findNearestExisting } from "@gossip-glomers/runner/store/output-files";
import { prepareStore } from "@gossip-glomers/runner/store/prepare-store";
import {
  createProgramTable,
  listAssignments,
  listOpenQuestions,
  type ProgramTable,
} from "../challenges/assign/assign-programs.ts";
import { rememberProgram } from "../challenges/assign/remember-program.ts";
import { saveTable } from "../challenges/assign/save-table.ts";
import { selectParts } from "../challenges/assign/select-parts.ts";
import { skipUnchanged } from "../challenges/assign/skip-unchanged.ts";
import { describeSolutions, findSolutions, isSolutionTable } from "../challenges/assign/solutions.ts";
import type { ChallengesOptions } from "../challenges/command-options.ts";
import { watchCourse } from "../challenges/course/watch-course.ts";
import { hintOption, printHint } from "../challenges/print/print-hint.ts";
import { printList } from "../challenges/print/print-list.ts";
import { printOutcomes } from "../challenges/print/print-outcomes.ts";
import { renderProgramTable } from "../challenges/print/render-program-table.ts";
import { runPrograms } from "../challenges/run/run-programs.ts";
import { announceProgram, formatSubject, printChoice } from "../program/describe-program.ts";
import { envOption, readProgramFlags } from "../program/program-options.ts";
import { resultOptions } from "../result/options.ts";
import { defineCommand } from "../terminal/command.ts";
import type { Context } from "../terminal/context.ts";
import { type ExitCode, exitCode } from "../terminal/exit-code.ts";
import { listForwardedOptions, readForwardedArguments } from "../terminal/forwarded-options.ts";
import { createProgramArgsError } from "../terminal/operands.ts";
import { watchAndRepeat } from "../watch/watch.ts";

export const challenges = defineCommand({
  description:
    "Tests your program against the Gossip Glomers challenges and their official limits. Searches this folder " +
    "for each part's program. If you name a program with --module or --bin, it is remembered.\n" +
    "Each part has an official test: the Maelstrom command that Fly.io publishes. Extra tests run first, and force " +
    "situations that the official test may miss, such as a badly timed partition. --maelstrom-compat runs only the official test.\n" +
    "In virtual time the clock is simulated and skips every wait. In real time the nodes are ordinary processes.\n" +
    "Arguments after -- are passed to your program.",
  usage: "[parts...] [options] [-- ARGUMENTS]",
  operands: [
    [
      "[parts...]",
      "parts of the challenges, such as 3d, or 3 for all of its parts; by default, every part that has a program",
    ],
  ],
  options: {
    list: flag({
      flags: "--list",
      description:
        "show your progress: each part's program, and whether it has passed. For one part, show its task",
    }),
    hint: hintOption,
    save: flag({
      flags: "--save",
      description: "add each part's program to glomers.json without running tests; keeps existing entries",
    }),
    changed: flag({
      flags: "--changed",
      description:
        "run only the parts that your program has not passed with its current code, data, arguments and environment",
    }),
    watch: flag({
      flags: "--watch",
      description:
        "rerun whenever your program changes. In a terminal, press a key to get a hint or move to the next part",
    }),
    verbose: flag({
      flags: "--verbose",
      description: "print the full failure report, and each part's limits",
    }),
    bin: textOption(
      "--bin <file>",
      'program to test in real time: a file, or a command line such as "python3 main.py"',
    ),
    module: textOption(
      "--module <file>",
      "source to run in virtual time: a program in Go, JavaScript, TypeScript, Python or Rust, or a module that exports `server`",
    ),
    build: textOption(clusterOptions.build.flags, clusterOptions.build.description),
    env: envOption,
    solutions: flag({
      flags: "--solutions",
      description:
        "test the bundled solutions instead of the code in this folder; they must also meet stricter targets",
    }),
    virtual: flag({
      flags: "--virtual",
      description:
        "use only virtual time: never fall back to real time, and do not recheck a pass in real time",
    }),
    jobs: option({
      flags: "--jobs <n>",
      parse: integerFrom(1),
      description:
        "maximum number of parts in parallel; by default 1.5 per core in real time. In virtual time, parts run one at a time by default (up to 4 for the bundled solutions). If set to 1, only one cluster of processes runs at a time",
    }),
    seed: option({
      flags: "--seed <n>",
      parse: integerFrom(0),
      description: "random seed, for reproducing a run; generated by default",
    }),
    store: textOption("--store <dir>", "folder for stored runs", "store"),
  },
  moreOptions: [...listForwardedOptions("challenges"), ...resultOptions],
  // Always accept arguments after `--`, and validate them later. Only the working directory tells us whether
  // there is a program to receive them.
  acceptsProgramArgs: () => true,
  help: `Examples:
  glomers challenges                       in your repository: run every part that has a program
  glomers challenges 3b --watch            in a node's folder: rerun 3b after each change
  glomers challenges 3b --list             show the task for 3b
  glomers challenges 3b --hint             show the first hint; --hint 2 shows the second
  glomers challenges --list                see which parts have passed, in this folder and its subfolders
  glomers challenges 3d --bin ./my-node    run a part on any executable
  glomers challenges 3d --bin "java -jar node.jar" --build make      next time, glomers challenges 3d is enough
  glomers challenges --solutions --virtual      test the bundled solutions in virtual time

A glomers.json in this folder names each part's program, with its build, args and env. --save generates the file:
  { "parts": { "1": { "module": "cmd/echo" }, "3": { "bin": "./node", "build": "make", "args": ["--batch"] } } }

Exit codes:
  0 every part met its limits and targets   1 a part failed
  2 no part failed, but one was inconclusive, for example because the machine was busy
  254 bad arguments, or the program is ambiguous, does not compile or does not start`,
  read({
    reader,
    operands,
    programArgs,
    values: { bin: _bin, module: _module, build: _build, env: _env, ...values },
  }): ChallengesOptions {
    const ids = selectParts(operands);
    const flags = readProgramFlags(reader, programArgs);
    // Test the user's program against an unofficial part, such as 5c+f, only if the user named that exact
    // part.
    const ownIds = ids.filter((id) => operands.includes(id) || isOfficial(id));
    const testArguments = readForwardedArguments("challenges", reader);
    const options = {
      ...values,
      ids,
      flags,
      testArguments,
      ownIds,
      hasParts: operands.length > 0,
    };
    assertCompatibleOptions(options);
    return options;
  },
  async run(options, context) {
    if (options.hint !== null) return printHint(options.hint, options, context);
    if (options.save) return saveTable(options, context);
    const folder = new Folder(context);
    const table = await createProgramTable(options, context, folder);
    assertOptionsApply(options, table === null ? [] : listSubjects(table));
    if (options.list) return printList(options, table, folder, context);
    if (table === null) return runTable(await createSolutionTable(options, context), options, context);
    if (options.watch) return watchTable(table, options, context);
    const remaining = options.changed ? await skipUnchanged(table, options, context) : table;
    if (listAssignments(remaining).length === 0 && listOpenQuestions(remaining).length === 0) {
      context.output.print("Nothing to run. Without --changed, every part runs again.");
      return exitCode.valid;
    }
    return runTable(remaining, options, context);
  },
});

/** @throws {OptionError} if the options are invalid, or contradict each other */
function assertCompatibleOptions(options: ChallengesOptions): void {
  const { flags, save, list, watch, solutions, hint, virtual } = options;
  if (save && list) throw new OptionError("Expected --save or --list, not both");
  if (save && watch) throw new OptionError("Expected --save or --watch, not both");
  if (save && solutions) throw new OptionError("Expected --save or --solutions, not both");
  if (hint !== null && save) throw new OptionError("Expected --hint or --save, not both");
  if (hint !== null && list) throw new OptionError("Expected --hint or --list, not both");
  // Validate the forwarded options now, or a bad value would be reported as a failure of every part.
  parseRunOptions(options.testArguments);

  if (flags.named === null) return;
  const subject = { ...flags.named, args: flags.args };
  if (solutions) throw new OptionError(`Expected --${subject.kind} or --solutions, not both`);
  if (!options.hasParts && !list && hint === null) {
    throw new OptionError(
      `Which challenge does your program solve? Name its parts: ${getCliName()} challenges 3d ${formatSubject(subject)}`,
    );
  }
  if (virtual && subject.kind === "bin") {
    throw new OptionError(
      "Expected --bin or --virtual, not both: a program runs in real time, unless you pass its source with --module",
    );
  }
}

function listSubjects(table: ProgramTable): readonly Subject[] {
  return listAssignments(table).map(({ program }) => program.subject);
}

async function watchTable(
  table: ProgramTable,
  options: ChallengesOptions,
  context: Context,
): Promise<ExitCode> {
  // Watch rounds cannot prompt the user, so remember the programs that the user has just picked from a menu.
  for (const assignment of listAssignments(table)) {
    const isPicked = assignment.program.origin === "named" && options.flags.named === null;
    if (isPicked) await rememberProgram(assignment, context);
  }
  const { readKey, runCommand, programArgs } = context;
  const argv = context.argv.filter((argument) => argument !== "--watch");
  const command = { subjects: listSubjects(table), store: options.store, argv, programArgs };
  if (readKey === undefined) return watchAndRepeat(command, context);
  return watchCourse(command, table, options, { readKey, runCommand }, context);
}

/** @throws {OptionError} if there is no solution, or the store is not writable */
async function createSolutionTable(options: ChallengesOptions, context: Context): Promise<ProgramTable> {
  const { ids, virtual } = options;
  const named = PARTS.filter(({ id }) => ids.includes(id));
  const parts = virtual ? named : named.map(withoutVirtualTargets);
  const table = await findSolutions(parts, virtual ? "module" : "bin", context);
  // In virtual time, the store is created only if a run fails. For now, just check that it can be created.
  const store = resolve(context.directory, options.store);
  if (virtual) ensureWritableFolder(findNearestExisting(store), `--store ${options.store}`, "folder");
  else prepareStore(store, options.store);
  return table;
}

async function runTable(
  table: ProgramTable,
  options: ChallengesOptions,
  context: Context,
): Promise<ExitCode> {
  announceTable(table, options, context);
  const seeded = { ...options, seed: options.seed ?? context.drawSeed() };
  const outcomes = await runPrograms(table, seeded, context);
  return printOutcomes(table, outcomes, seeded, context);
}

export const SIMULATION_NOTE =
  "This is a simulation in virtual time: the clock skips every wait, and the network is simulated.";

function announceTable(
  table: ProgramTable,
  { hasParts, virtual }: ChallengesOptions,
  context: Context,
): void {
  const [first, ...others] = listAssignments(table);
  if (isSolutionTable(table)) {
    context.output.print(describeSolutions(context));
    if (virtual) context.output.print(SIMULATION_NOTE);
  } else if (hasParts && first !== undefined && others.length === 0) announceProgram(first.program, context);
  else printChoice(`${renderProgramTable(table)}\n`, context);
}

/** @throws {OptionError} if an option makes no sense for the programs that were chosen */
function assertOptionsApply(
  { flags, watch, virtual }: ChallengesOptions,
  subjects: readonly Subject[],
): void {
  const executable = subjects.find(({ kind }) => kind === "bin");
  if (virtual && executable !== undefined) {
    throw new OptionError(
      `${formatSubject(executable)} runs in real time. Only Go, JavaScript, TypeScript, Python and Rust run in virtual time: ` +
        "leave out --virtual, or name the source with --module",
    );
  }
  if (subjects.length > 0) return;
  if (flags.args.length > 0) throw createProgramArgsError("challenges", flags.args);
  if (Object.keys(flags.env ?? {}).length > 0) {
    throw new OptionError(
      "--env applies only to your own program: run this command in its folder, or add --bin or --module",
    );
  }
  if (watch || flags.build !== null) {
    throw new OptionError(
      `There is no node here to ${watch ? "watch" : "build"}: run this in your node's folder, or add --bin or --module`,
    );
  }
}

function isOfficial(id: string): boolean {
  return PARTS.some((part) => part.id === id && part.limit !== null);
}

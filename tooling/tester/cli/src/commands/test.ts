/**
 * `glomers test`: runs one workload and prints the verdict. docs/internals/architecture.md traces a run from
 * here.
 */

import { resolve } from "node:path";
import { setImmediate } from "node:timers/promises";
import {
  assertOptionsTakeEffect,
  buildRepeatCommand,
  clusterOptions,
  hasOperations,
  isWorkloadFile,
  needsRealTime,
  OptionError,
  OptionReader,
  type RunOutcome,
  readTestOptions,
  selectWorkload,
  type TestOptions,
  testOptions,
  type Workload,
  withoutOptions,
} from "@gossip-glomers/engine";
import { toProcess } from "@gossip-glomers/programs/detect-language";
import type { ChosenProgram } from "@gossip-glomers/programs/find/choose-program";
import { hasBriefReport } from "@gossip-glomers/report/terminal";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { runAndExplain } from "@gossip-glomers/runner/explain/run-and-explain";
import { describeTest } from "@gossip-glomers/runner/result/describe-run";
import type { CompletedRun } from "@gossip-glomers/runner/run/run-test";
import { isPreemptible, type Test } from "@gossip-glomers/runner/run/test";
import { prepareStore } from "@gossip-glomers/runner/store/prepare-store";
import { warnOfLargeStore } from "@gossip-glomers/runner/store/size";
import { loadInvariants } from "@gossip-glomers/runner/workload/load-invariants";
import { resolveWorkload } from "@gossip-glomers/runner/workload/resolve-workload";
import { seconds } from "@gossip-glomers/simulator";
import { createEventLogger } from "../print/event-logger.ts";
import { printRun } from "../print/print-run.ts";
import { announceFailure, createProgressObserver, SEEKING_CAUSE, SHRINKING } from "../print/progress.ts";
import { createSearchMonitor } from "../print/search-progress.ts";
import { announceProgram, toResultProgram } from "../program/describe-program.ts";
import { nameProgram, readProgramFlags, requireProgram } from "../program/program-options.ts";
import { withProjectWorkload } from "../program/project-defaults.ts";
import { buildWithProgress } from "../program/show-build.ts";
import { offerVirtualTime, VIRTUAL_TIME_NOTE } from "../program/virtual-time-advice.ts";
import { adviseOnFalseStart, detectFalseStart, type FalseStart } from "../program/wrong-guess.ts";
import { resultOptions, verboseOption } from "../result/options.ts";
import { defineCommand } from "../terminal/command.ts";
import type { Context } from "../terminal/context.ts";
import { type ExitCode, exitCode, exitCodeForOutcome } from "../terminal/exit-code.ts";
import { watchAndTest } from "../watch/watch.ts";

interface TestCommandOptions extends TestOptions {
  /** The workload, if a file defines it. */
  readonly loadedWorkload?: Workload;
  readonly program: ChosenProgram;
  readonly verbose: boolean;
}

const command = defineCommand({
  description:
    "Tests your nodes with one workload. Maelstrom's options keep their meaning.\n" +
    "Arguments after -- are passed to the program.",
  usage: "[--bin FILE] -w WORKLOAD [options] [-- ARGUMENTS]",
  options: { verbose: verboseOption },
  moreOptions: [...testOptions, ...resultOptions],
  extraArguments: "pass-to-program",
  acceptsProgramArgs: () => true,
  help: `Examples:
  glomers test -w echo --bin ./echo.py --node-count 1 --time-limit 10
  glomers test -w unique-ids --bin ./ids --node-count 3 --rate 1000 --time-limit 30 \\
    --availability total --nemesis partition
  glomers test -w echo --bin "java -jar node.jar" --build make
  glomers test -w echo --bin ./node.sh -- --verbose       pass --verbose to node.sh
  glomers test -w echo --module ./server.js --seed 7      in virtual time; the same seed gives the same run
  glomers test -w ./lock.ts --bin ./my-node               your own protocol; see glomers workloads
  glomers test -w broadcast --bin ./node --loss 0.1 --slow n0=300 --faults pause,one-way

In a project from glomers new, -w defaults to the project's workload, unless you pass --bin.

Exit codes:
  0 valid   1 invalid   2 unknown   254 bad arguments   255 the test crashed, or a node exited`,
  async read(line): Promise<TestCommandOptions> {
    const { reader, operands, programArgs, directory, readFile } = line;
    // Load a workload file first, because the other options are validated against the workload.
    const reference = clusterOptions.workload.read(reader, {});
    const loadedWorkload = isWorkloadFile(reference)
      ? await resolveWorkload(reference, directory)
      : undefined;
    const program = await requireProgram(
      readProgramFlags(reader, [...operands, ...programArgs]),
      reference,
      line,
    );
    const { subject } = program;
    // Parse the options as if the user had named the chosen program on the command line.
    const raw = {
      ...line.raw,
      [subject.kind]: subject.file,
      ...(subject.build !== undefined && { build: subject.build }),
      env: Object.entries(subject.env ?? {}).map((variable) => variable.join("=")),
    };
    const options = {
      ...readTestOptions(
        new OptionReader(testOptions, raw, line.argv),
        subject.args,
        readFile,
        loadedWorkload,
      ),
      program,
      verbose: line.values.verbose,
      ...(loadedWorkload !== undefined && { loadedWorkload }),
    };
    if (operands.length === 0) return options;
    const note = `${operands.join(" ")} is passed to the program, as in Maelstrom`;
    return { ...options, notes: [...options.notes, note] };
  },
  run(options, context) {
    if (!options.watch) return testSeeds(options, context);
    const { program } = options;
    // Watch rounds cannot prompt the user, so add the chosen program to their arguments.
    const watchContext = program.origin === "named" ? nameProgram(program, context) : context;
    return watchAndTest(options, watchContext);
  },
});

export const test = withProjectWorkload(command);

/** Runs `--test-count` seeds, and stops at the first that is not valid. */
async function testSeeds(
  { loadedWorkload, program, verbose, ...parsedOptions }: TestCommandOptions,
  context: Context,
): Promise<ExitCode> {
  const { output, interruption, directory } = context;
  const advise = (falseStart: FalseStart | null): readonly string[] =>
    adviseOnFalseStart(
      program,
      falseStart,
      { workload: parsedOptions.workload, part: null },
      context,
      context,
    );
  // Do not announce a program that the user has just typed. The report's last line names it anyway.
  if (program.origin === "named" && parsedOptions.subject.build === undefined)
    context.results?.setProgram(toResultProgram(parsedOptions.subject, program.origin));
  else announceProgram(program, context);
  const invariants = await loadInvariants(parsedOptions.invariantsFile, directory);
  function addAdvice(error: unknown): never {
    if (!(error instanceof OptionError)) throw error;
    throw new OptionError(
      [error.message, ...advise(needsRealTime(error) ? "needs real time" : null)].join("\n"),
    );
  }
  // Pass no store, because only `challenges` records passes.
  const building = buildWithProgress(program, null, context);
  // Do not suggest another program if the build fails, because that is an error in the user's code.
  const hasBuild = toProcess(program.subject, directory).build !== undefined;
  const built = await (hasBuild ? building : building.catch(addAdvice));
  const options = { ...parsedOptions, subject: built.subject };
  const subject = await built.load().catch(addAdvice);
  assertOptionsTakeEffect(options, isPreemptible(subject));
  const workload = selectWorkload(options.workload, loadedWorkload);
  prepareStore(resolve(directory, options.store), options.store);
  for (const note of options.notes) output.printError(`note: ${note}`);
  const firstSeed = options.seed ?? context.drawSeed();
  for (let index = 0; index < options.testCount; index += 1) {
    // In virtual time, each run needs its own seed, or all runs would be identical.
    const seed = firstSeed + index;
    if (options.testCount > 1) output.print(`── run ${index + 1} of ${options.testCount}, seed ${seed}`);
    const outcome = await testSeed(
      { subject, workload, invariants, options, seed },
      verbose,
      nameProgram(program, context),
    );
    const falseStart = detectFalseStart(outcome);
    if (falseStart !== null) for (const text of advise(falseStart)) output.printError(text);
    const code = exitCodeForOutcome(outcome);
    if (interruption.cause !== null) return interruption.cause.code;
    if (code !== exitCode.valid) return code;
  }
  return exitCode.valid;
}

/** Runs one test, stores it and prints its report. */
async function testSeed(test: Test, verbose: boolean, context: Context): Promise<RunOutcome> {
  const { output, interruption, directory, version, watch } = context;
  const { subject, options, seed } = test;
  const root = resolve(directory, options.store);
  const argv = withoutOptions(context.argv, [verboseOption]);
  function announceShrinking(found: CompletedRun): void {
    // Announce this only in a terminal. A pipe has already received a progress line about the failure.
    if (output.interactive) announceFailure(found.outcome, SHRINKING, output);
  }
  const timeLimit = hasOperations(options.script) ? null : seconds(options.timeLimitSeconds);
  const config = {
    signal: interruption.signal,
    again: buildRepeatCommand(argv, context.programArgs, seed, getCliName()),
    // Hide progress for piped runs in virtual time, where it would be noise.
    observer: subject.kind === "bin" || output.interactive ? createProgressObserver(output, timeLimit) : {},
    trace: createEventLogger(options, (line) => output.print(line)),
    async beforeJudging() {
      // One turn of the event loop flushes the store, and delivers any signal that has already arrived.
      await setImmediate();
      // Skip judging if this watch round was cancelled.
      if (watch !== undefined) interruption.signal.throwIfAborted();
      interruption.releaseSignals();
      return createSearchMonitor(output);
    },
    onVerdict(judged: CompletedRun) {
      // From here on, Ctrl-C stops only the reruns, so that the verdict is still stored and reported.
      interruption.reclaimSignals();
      if (subject.kind !== "bin") announceFailure(judged.outcome, SEEKING_CAUSE, output);
    },
    smallRun: verbose ? undefined : { version, onStart: announceShrinking },
  };
  const storeConfig = { root, version, onCreated: watch?.claimRun };
  const running = runAndExplain(test, config, storeConfig);
  const { run, folder, shrunk } = await running.finally(() => interruption.reclaimSignals());
  output.status(null);
  const isBrief = !verbose && (run.outcome.kind === "crashed" || hasBriefReport(run.outcome.judged));
  const timeNote = await chooseTimeNote(run, isBrief, context);
  // This also writes the HTML report.
  printRun(run, folder, context, { isBrief, timeNote, shrunk });
  const name = `${run.options.workload}, seed ${run.seed}`;
  context.results?.add(() => describeTest(name, run, folder, directory, shrunk));
  const note = warnOfLargeStore(root, options.store);
  if (note !== null) output.printError(note);
  return run.outcome;
}

/**
 * Returns a note on the other clock: a caveat after a run in virtual time, or an offer of virtual time after
 * a failure in real time.
 */
async function chooseTimeNote(
  { subject, options, outcome }: CompletedRun,
  isBrief: boolean,
  context: Context,
): Promise<string | null> {
  if (subject.kind === "module") return isBrief ? null : VIRTUAL_TIME_NOTE;
  return exitCodeForOutcome(outcome) === exitCode.valid ? null : offerVirtualTime(options.subject, context);
}

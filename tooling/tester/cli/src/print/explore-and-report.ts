/** Runs an exploration, shows its progress, and reports its result or its shrunk failure. */
import { resolve } from "node:path";
import {
  assertOptionsTakeEffect,
  buildRepeatCommand,
  hasUnfiredFault,
  OptionError,
  parseTestArguments,
  type TestOptions,
  type Workload,
} from "@gossip-glomers/engine";
import type { ResolvedModule } from "@gossip-glomers/host/runtime";
import type { Program } from "@gossip-glomers/programs/program";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { explainFailure } from "@gossip-glomers/runner/explain/explain-failure";
import { runTest } from "@gossip-glomers/runner/explain/run-and-explain";
import { adviseLateStart } from "@gossip-glomers/runner/explore/late-start";
import { replayAsScript } from "@gossip-glomers/runner/explore/replay-as-script";
import { type StoreConfig, storeRun } from "@gossip-glomers/runner/run/run-and-store";
import { exploreInWorker } from "@gossip-glomers/runner/run/run-on-worker";
import {
  type CompletedRun,
  defersSourceLines,
  loadFallbackIfNeeded,
} from "@gossip-glomers/runner/run/run-test";
import { isPreemptible, type Test, withSubjectDefaults } from "@gossip-glomers/runner/run/test";
import type { ExploreProgress, ExploreResult } from "@gossip-glomers/runner/run/worker-jobs";
import { chooseBudget } from "@gossip-glomers/runner/shrink/budget";
import { getScript } from "@gossip-glomers/runner/shrink/changes";
import type { Context } from "../terminal/context.ts";
import { type ExitCode, exitCode, exitCodeForOutcome } from "../terminal/exit-code.ts";
import { noteIgnoredArguments } from "../terminal/sweep-options.ts";
import { printRun } from "./print-run.ts";
import { shrinkAndReport } from "./shrink-and-report.ts";

interface ExploreOptions {
  readonly workload: Workload;
  /** The scenario, as arguments of `glomers test`. */
  readonly testArguments: readonly string[];
  readonly seed: number;
  readonly steps: number;
  readonly losses: number;
  readonly budgetSeconds: number;
  readonly store: string;
}

/** @throws {OptionError} if the module does not exist, or the scenario is invalid */
export async function exploreAndReport(
  program: Program,
  options: ExploreOptions,
  context: Context,
): Promise<ExitCode> {
  const { output, interruption, directory, version } = context;
  const { signal } = interruption;
  const subject = await program.load();
  if (subject.kind === "bin") throw new OptionError("explore needs virtual time: use --module");
  const storage = { root: resolve(directory, options.store), version };
  const scenario = createScenario(subject, program.subject.args, options, context);
  const start = performance.now();
  const elapsedSeconds = (): number => (performance.now() - start) / 1000;

  // Run the default message order first, and stop early if exploring is pointless. If this run is too short
  // for a verdict, every other order will be too. If the program crashes, every further run may use up its
  // whole time limit.
  const baseline = await runTest(scenario, { signal });
  const hasCrashed = baseline.outcome.kind === "crashed";
  const advice = adviseLateStart(baseline);
  // A fault that did not fire in the default order may still fire in another.
  const isTooShort =
    exitCodeForOutcome(baseline.outcome) === exitCode.unknown && !hasUnfiredFault(baseline.outcome);
  if (hasCrashed || advice !== null || isTooShort) {
    printRun(baseline, storeRun(baseline, storage), context);
    if (advice !== null) output.print(`\n${advice}`);
    return exitCodeForOutcome(baseline.outcome);
  }

  const { seed, steps, losses, budgetSeconds } = options;
  const again = buildRepeatCommand(context.argv, context.programArgs, seed, getCliName());
  const limits = { steps, losses, budgetMs: (budgetSeconds - elapsedSeconds()) * 1000 };
  const showProgress = ({ states, runs }: ExploreProgress): void =>
    output.status(`${states} states in ${runs} runs, ${elapsedSeconds().toFixed(0)} s`);
  function explore(module: ResolvedModule) {
    const config = { ...scenario, again, signal, omitsSourceLines: defersSourceLines(module) };
    return exploreInWorker(module, config, limits, showProgress);
  }
  // Reuse the baseline's subject, because that run may have switched to the subject's `fallback`.
  let explored = baseline.subject.kind === "module" ? baseline.subject : subject;
  let result = await explore(explored);
  // Start over with the fallback if another order was the first to make an unsupported call.
  const fallback = result.failure && (await loadFallbackIfNeeded(explored, result.failure.outcome));
  if (fallback !== null) {
    explored = fallback;
    result = await explore(explored);
  }
  output.status(null);
  output.print(describeResult(result, elapsedSeconds()));
  if (result.failure === null) {
    if (!result.hasFiredFaults) printRun(baseline, storeRun(baseline, storage), context);
    return interruption.cause?.code ?? (result.hasFiredFaults ? exitCode.valid : exitCode.unknown);
  }
  // No rerun can add source lines, because a rerun of the seed would deliver the messages in another order.
  const failure = {
    ...scenario,
    subject: explored,
    again,
    isExplored: true,
    omitsSourceLines: false,
    ...result.failure,
  };
  const reported = await reportFailure(failure, storage, context);
  return interruption.cause?.code ?? exitCodeForOutcome(reported.outcome);
}

/** Returns the test whose message orders are explored. */
function createScenario(
  subject: ResolvedModule,
  programArgs: readonly string[],
  { workload, seed, testArguments }: ExploreOptions,
  context: Context,
): Test {
  const parsed = parseTestArguments(testArguments, programArgs, undefined, workload);
  assertOptionsTakeEffect(parsed, isPreemptible(subject));
  noteIgnoredArguments(parsed, testArguments, context);
  // Disable preemption by default, because it depends on the clock. With preemption, two states could look
  // equal to the search but behave differently.
  const preemptMs = parsed.preemptMs ?? (isPreemptible(subject) ? 0 : null);
  const options = { ...parsed, preemptMs };
  const scenario = withSubjectDefaults({ subject, workload, invariants: null, options, seed });
  assertNoMessageFaults(scenario.options);
  return scenario;
}

/** Stores and prints the failure, and shrinks it first if a script can reproduce it. Returns the printed run. */
async function reportFailure(
  failure: CompletedRun,
  storage: StoreConfig,
  context: Context,
): Promise<CompletedRun> {
  const { signal } = context.interruption;
  const scripted = failure.outcome.kind === "crashed" ? null : await replayAsScript(failure, signal);
  if (scripted !== null)
    return shrinkAndReport(scripted, chooseBudget(scripted.subject, null), storage.root, context);
  const { folder } = await explainFailure(failure, {
    signal,
    isVerdictFinal: true,
    store: (run) => ({ folder: storeRun(run, { ...storage, isRepeatableByTest: false }) }),
  });
  printRun(failure, folder, context);
  return failure;
}

function assertNoMessageFaults(options: TestOptions): void {
  const fault = getScript(options).faults.find(({ verb }) => ["lose", "delay", "repeat"].includes(verb));
  if (fault !== undefined)
    throw new OptionError(
      `--at must not ${fault.verb} messages: explore chooses which messages are late or lost`,
    );
}

export function describeResult(
  { states, runs, deviations, failure }: Omit<ExploreResult<unknown>, "hasFiredFaults">,
  elapsedSeconds: number,
): string {
  const effort = `${states} states in ${runs} runs, ${elapsedSeconds.toFixed(1)} s`;
  if (failure !== null) return `Found a failing order after ${effort}.\n`;
  if (states === 0)
    return "The nodes exchanged no messages, so there is only one order, and it does not fail.";
  if (deviations === Number.POSITIVE_INFINITY) return `No failing order found: ${effort}.`;
  const places = deviations === 1 ? "one place" : `${deviations} places`;
  return `No failing order found so far: ${effort}. Tried every order that differs from the usual one in at most ${places}.`;
}

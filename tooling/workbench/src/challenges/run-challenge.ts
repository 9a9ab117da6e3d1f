/** Runs one challenge in this process: its hard runs, and then the official run. */

import { resolve } from "node:path";
import {
  type Breach,
  buildRepeatCommand,
  type Challenge,
  findBreach,
  getStatus,
  type HardRun,
  hasFailed,
  hasMalformedReply,
  parseTestArguments,
  readReportedMetrics,
  type Status,
  toTestArguments,
} from "@gossip-glomers/engine";
import { type Progress, seconds } from "@gossip-glomers/simulator";
import { getCliName } from "../cli/cli-name.ts";
import type { Context } from "../cli/context.ts";
import { saveCode } from "../code/save-code.ts";
import { displayPath } from "../files.ts";
import { writePage } from "../page/write-page.ts";
import { createLocationResolver } from "../result/locate.ts";
import { withExperiments } from "../run/experiments.ts";
import { createProgressObserver, renderEarlyHeadline, SEEKING_CAUSE } from "../run/progress.ts";
import { runAndStore, storeRun } from "../run/run-and-store.ts";
import { type CompletedRun, runTest, runTrial, withSourceLines } from "../run/run-test.ts";
import { createBuiltInTest, type ResolvedSubject, type Test, vary } from "../run/test.ts";
import { resolveSubject } from "../subject/resolve-subject.ts";
import { detectFalseStart } from "../subject/wrong-guess.ts";
import { getTestArguments } from "./challenge-options.ts";
import { type ChallengeResult, collectMetrics, EMPTY_RESULT, gradeResult } from "./challenge-result.ts";
import { describeFailedRun, describePassedRuns } from "./describe-challenge.ts";
import { explainFailure, listWarnings, type Presentation } from "./explain-challenge.ts";
import { isNodesFault } from "./nodes-fault.ts";
import type { ProgressListener, RowProgress } from "./row-progress.ts";
import { type CompletedHardRun, runHardRuns } from "./run-hard-runs.ts";
import { describeUntested } from "./untested.ts";

/** A challenge to run. It must survive JSON, because a child process may run it. */
export interface ChallengeTask {
  readonly row: Challenge;
  /** The arguments of `glomers test` that all runs share: the program, the store, and any forwarded options. */
  readonly sharedArguments: readonly string[];
  /** The arguments after `--`. */
  readonly programArgs: readonly string[];
  readonly seed: number;
  readonly presentation: Presentation;
  /** Whether a pass is stored, too, with its page. Writing is a third of the work in virtual time. */
  readonly storesPasses: boolean;
  /** Skips the hard runs. */
  readonly isOfficialOnly: boolean;
  /** Whether we chose the program, and not the user. */
  readonly isGuess: boolean;
}

/** A hard run that is neither invalid nor crashed fails only if a storm of messages has cut it short. */
const HARD_RUN_PROBLEMS: { readonly [status in Status]: string } = {
  invalid: "invalid",
  crashed: "crash",
  unknown: "storm",
  valid: "storm",
};

const HARD_RUNS_PASSED = "✓ The hard runs have passed. The official run decides.";

/**
 * @param built - the task's program, if the caller has it already
 * @throws {OptionError} if the program or module cannot be started
 */
export async function runChallenge(
  task: ChallengeTask,
  {
    directory,
    interruption,
    version,
    watch,
  }: Pick<Context, "directory" | "interruption" | "version" | "watch">,
  onProgress: ProgressListener,
  built: ResolvedSubject | null = null,
): Promise<ChallengeResult> {
  const { row, sharedArguments, programArgs, seed } = task;
  const { signal } = interruption;
  // A solution must cope with the behaviour of Maelstrom's own seq-kv.
  const officialArgs = [...getTestArguments(row), "--seq-kv", "wrapping", ...sharedArguments];
  const options = parseTestArguments(officialArgs, programArgs);
  const subject = built ?? (await resolveSubject(options.subject, directory, watch));
  const official = createBuiltInTest(subject, options, seed);
  const storeConfig = { root: resolve(directory, options.store), version, onCreated: watch?.claimRun };
  const isRealTime = subject.kind === "bin";

  /** Nobody reads the verdict of a watch's round that was cancelled, and judging a long run takes seconds. */
  async function skipIfCancelled() {
    signal.throwIfAborted();
    return {};
  }

  function createControls(
    test: Test,
    testArguments: readonly string[],
    show: (progress: Pick<RowProgress, "text" | "fraction">) => void,
  ) {
    const timeLimit = seconds(test.options.timeLimitSeconds);
    let fraction = 0;
    const showText = (text: string | null) => show({ text: text ?? "", fraction });
    showText(null);
    const textObserver = createProgressObserver(
      { interactive: true, print: showText, status: showText },
      timeLimit,
    );
    function progress(latest: Progress): void {
      fraction = latest.elapsed / timeLimit;
      textObserver.progress?.(latest);
    }
    return {
      again: buildRepeatCommand(["test", ...testArguments], programArgs, seed, getCliName()),
      signal,
      observer: { ...textObserver, progress },
      ...(watch !== undefined && { beforeJudging: skipIfCancelled }),
    };
  }

  function execute({ name, changes }: HardRun, runSignal: AbortSignal): Promise<CompletedRun> {
    const test = vary(official, { options: changes });
    const storeArguments = options.store === "store" ? [] : ["--store", options.store];
    const testArguments = [...toTestArguments(test.options), ...storeArguments];
    const controls = createControls(test, testArguments, ({ text }) =>
      onProgress({ stage: `${name} run`, text }),
    );
    return runTrial(test, { ...controls, signal: runSignal });
  }

  /** In real time, nothing slow follows, and a busy machine may yet excuse the failure. */
  function showHeadline({ outcome }: CompletedRun): void {
    const known = isRealTime || !task.presentation.interactive ? null : renderEarlyHeadline(outcome);
    if (known !== null) onProgress({ known, text: SEEKING_CAUSE });
  }

  async function reportFailure(
    run: CompletedRun,
    summary: ChallengeResult,
    folder: string,
    { hardRun, breach }: { readonly hardRun: HardRun | null; readonly breach: Breach | null },
  ): Promise<ChallengeResult> {
    await saveCode(run, folder, signal);
    const store = displayPath(folder, directory);
    const grade = gradeResult(row, summary);
    const metrics = new Map(summary.metrics);
    const resolveLocation = createLocationResolver(run.options.subject.file, directory);
    const failure = { id: row.id, grade, metrics, hardRun, breach, folder, store, resolveLocation };
    const { text, conclusion } = explainFailure(run, failure, task.presentation);
    const result = describeFailedRun(run, failure, folder, directory);
    const isProven = breach !== null || isNodesFault(run.outcome);
    const falseStart = task.isGuess ? detectFalseStart(run.outcome) : null;
    return { ...summary, ...result, text, conclusion, isNodesFault: isProven, falseStart };
  }

  const completed = task.isOfficialOnly ? [] : await runHardRuns(row, { isRealTime, signal, execute });
  const last = completed.at(-1);
  if (last !== undefined && (last.verdict === "failed" || signal.aborted)) {
    showHeadline(last.run);
    const failed = await withExperiments(await withSourceLines(last.run, { signal }), signal);
    const folder = storeRun(failed, storeConfig);
    return reportFailure(failed, summarizeHardRun(last, signal), folder, last);
  }

  const havePassed = last !== undefined && last.verdict !== "too short";
  const cancellation = watch === undefined ? "" : " Saving a file cancels it.";
  const known = havePassed ? `${HARD_RUNS_PASSED}${cancellation}` : null;
  const config = createControls(official, officialArgs, (progress) =>
    onProgress({ ...progress, stage: "official run", known }),
  );
  const run = task.storesPasses
    ? await runAndStore(official, { ...config, onJudged: showHeadline }, storeConfig)
    : { ...(await withExperiments(await runTest(official, config), signal)), folder: null };
  const measured = summarizeOfficialRun(row, run, signal);
  const { outcome } = run;
  const breach =
    outcome.kind === "judged" && measured.status === "valid" ? findBreach(row, outcome.judged.run) : null;
  const summary = breach === null ? measured : { ...measured, disqualification: breach.label };
  if (!gradeResult(row, summary).passed) {
    return reportFailure(run, summary, run.folder ?? storeRun(run, storeConfig), { hardRun: null, breach });
  }
  const pageUrl =
    run.folder !== null && run.outcome.kind === "judged" ? writePage(run.folder, run.outcome.judged) : null;
  const result = describePassedRuns(
    run,
    completed.map((hard) => hard.run),
    run.folder,
    directory,
  );
  const untested = describeUntested(run, completed);
  return {
    ...summary,
    ...result,
    pageUrl,
    notes: [...listWarnings(run, completed), ...(untested === null ? [] : [untested])],
  };
}

function summarizeRun({ outcome, machineLoad }: CompletedRun, signal: AbortSignal): ChallengeResult {
  const judged = outcome.kind === "judged" ? outcome.judged : null;
  const status = getStatus(outcome);
  const isMalformed = !hasFailed(status) && judged !== null && hasMalformedReply(judged.findings);
  return {
    ...EMPTY_RESULT,
    status,
    disqualification: isMalformed ? "malformed reply" : null,
    // A run that a storm cut short has failed its challenge. Only the user's interruption leaves it open.
    interrupted: signal.aborted ? (judged?.interrupted ?? "interrupted") : null,
    machineLoad,
  };
}

function summarizeOfficialRun(row: Challenge, run: CompletedRun, signal: AbortSignal): ChallengeResult {
  const summary = summarizeRun(run, signal);
  if (run.outcome.kind === "crashed") return summary;
  const { judged } = run.outcome;
  return { ...summary, metrics: [...collectMetrics(row, judged.results, judged.run, run.options.nodes)] };
}

/** The limits apply to the official run, so the only metric is the one that tells whether requests timed out. */
function summarizeHardRun({ hardRun, run, breach }: CompletedHardRun, signal: AbortSignal): ChallengeResult {
  const summary = summarizeRun(run, signal);
  const problem = breach?.label ?? summary.disqualification ?? HARD_RUN_PROBLEMS[summary.status];
  const metrics = [...readReportedMetrics(run.outcome.results)].filter(([name]) => name === "availability");
  return { ...summary, metrics, disqualification: `${problem} in the ${hardRun.name} run` };
}

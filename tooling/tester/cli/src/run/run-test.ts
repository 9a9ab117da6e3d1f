/**
 * Runs one test. All commands share this code. An executable (`--bin`) runs as child processes in real time.
 * A guest (`--module`) runs in a worker thread in virtual time. The engine handles everything else
 * identically for both.
 */
import type { Finding } from "@gossip-glomers/diagnostics";
import {
  buildTestCommand,
  type CreateEnvironment,
  createCrashedOutcome,
  getStatus,
  hasEndedInStorm,
  hasFailed,
  inVirtualTime,
  isWrongAnswer,
  type RealTimeNeed,
  type RunOutcome,
  runAndJudge,
} from "@gossip-glomers/engine";
import { createErrorLocator, createSenderLocator, isBeingDebugged } from "@gossip-glomers/host/node";
import type { Node } from "@gossip-glomers/protocol";
import {
  leaveNodeContext,
  muteNodeConsole,
  nodeGuard,
  ProcessHost,
  RunFolders,
  WallClock,
} from "@gossip-glomers/simulator/node";
import { createSendEvent, type TraceEvent, traceLine } from "@gossip-glomers/trace";
import { SpooledLogs } from "@gossip-glomers/trace/store";
import { getCliName } from "../cli/cli-name.ts";
import { watchRun } from "../process/watchdog.ts";
import { type Executable, toHostOptions } from "../program/executable.ts";
import type { FunctionSubject, TestSubject } from "../program/resolved-subject.ts";
import type { ResolvedModule, SourceLines } from "../program/runtimes/runtime.ts";
import { enterScratchFolders } from "../program/scratch-folders.ts";
import { copySourceLines, countCitedEvents, needsAllLines } from "./cited-lines.ts";
import type { BaseRunConfig, Execution } from "./execution.ts";
import { LoadMonitor } from "./machine-load.ts";
import { runOnWorker } from "./run-on-worker.ts";
import { Semaphore } from "./semaphore.ts";
import { type Test, vary, withSubjectDefaults } from "./test.ts";

export const REAL_TIME_ADVICE = "To test in real time, run glomers test with --bin.";

/** The ways in which a caller observes, steers and ends a run. */
export type RunControls = Omit<BaseRunConfig, keyof Test>;

/** A test and its outcome. */
export interface CompletedRun extends Test, Execution {
  /** The command that repeats the run. */
  readonly again: string;
  /** The full text of any logs that are truncated in the trace. */
  readonly longLogs?: SpooledLogs;
  /** Set if the run did not record which source lines sent its messages. A repeat can add them. */
  readonly omitsSourceLines?: boolean;
  /** How many events a rerun has annotated with source lines, counting from the first event. */
  readonly repeatedEvents?: number;
  /** True if a rerun without faults produced the same kind of error as this run's first finding. */
  readonly failsWithoutFaults?: boolean;
}

/** Under a debugger, guests take turns in this thread. */
const debuggedThread = new Semaphore(1);

/** Runs and judges a test, and collects the source lines for its report. Stores nothing. */
export async function runTest(test: Test, controls: RunControls = {}): Promise<CompletedRun> {
  const run = await runForVerdict(test, { ...controls, omitsSourceLines: defersSourceLines(test.subject) });
  return withSourceLines(await excuseRealIo(run, controls), controls);
}

/**
 * Like `runTest`, but skips source lines if they are costly. For bulk runs, whose reports may never be read.
 */
export async function runForVerdict(given: Test, controls: RunControls = {}): Promise<CompletedRun> {
  const test = withSubjectDefaults(given);
  const again = controls.again ?? buildTestCommand(test.options, test.seed, getCliName());
  const omitsSourceLines = hasCostlyLines(test.subject) && controls.omitsSourceLines !== false;
  const longLogs = new SpooledLogs();
  const execution = await execute(test, {
    ...controls,
    again,
    omitsSourceLines,
    writeLogFile: longLogs.append.bind(longLogs),
  });
  const fallback = await loadFallbackIfNeeded(test.subject, execution.outcome);
  if (fallback === null) return { ...test, again, longLogs, omitsSourceLines, ...execution };
  longLogs.discard();
  controls.onRestart?.(execution.outcome);
  return runForVerdict({ ...test, subject: fallback }, controls);
}

/**
 * Loads the guest's fallback version if the run hit a feature that virtual time does not support. We decide
 * this separately for each run, so that earlier runs cannot affect a verdict.
 */
export async function loadFallbackIfNeeded(
  subject: TestSubject,
  outcome: RunOutcome,
): Promise<ResolvedModule | null> {
  if (subject.kind !== "module" || outcome.kind !== "crashed") return null;
  const need = outcome.realTimeNeed;
  if (need?.cause !== "lack" || subject.loadFallback === undefined) return null;
  return subject.loadFallback(need);
}

/** Withdraws the verdict of a failed run if a node used real I/O, and a wait for it can explain the failure. */
export async function excuseRealIo(run: CompletedRun, controls: RunControls): Promise<CompletedRun> {
  const { subject, outcome } = run;
  if (subject.kind !== "module" || !subject.runtime.mayHideRealIo) return run;
  const isSuspect =
    outcome.kind === "crashed"
      ? outcome.hasSetupFailed === true
      : outcome.judged.interrupted === null &&
        outcome.judged.status !== "valid" &&
        !outcome.judged.findings.some(isWrongAnswer);
  const realTimeNeed = isSuspect ? await findRealIo(run, controls) : undefined;
  if (realTimeNeed === undefined) return run;
  const reason = `${realTimeNeed.reason} So this run has no verdict.\n${REAL_TIME_ADVICE}`;
  const cause = { isNodesFault: false, realTimeNeed };
  return { ...run, outcome: createCrashedOutcome(outcome.events, reason, cause) };
}

/** Repeats a run until a node uses real I/O. */
export async function findRealIo(
  run: CompletedRun,
  { signal }: RunControls,
): Promise<RealTimeNeed | undefined> {
  const controls = { ...(signal && { signal }), stopsAtRealIo: true, mutesOutput: true };
  const { outcome } = await runForVerdict(vary(run, {}), controls);
  return outcome.kind === "crashed" && outcome.realTimeNeed?.cause === "lack"
    ? outcome.realTimeNeed
    : undefined;
}

/** Whether we can make this subject's runs much faster by not recording source lines. */
export function hasCostlyLines(subject: TestSubject): boolean {
  return chooseSourceLines(subject) !== "always";
}

/** Whether this subject always needs a rerun to record source lines, even when we run only a single test. */
export function defersSourceLines(subject: TestSubject): boolean {
  return chooseSourceLines(subject) === "on repeat";
}

function chooseSourceLines(subject: TestSubject): SourceLines {
  if (subject.kind === "module") return subject.runtime.chooseSourceLines(subject.pool.program);
  return subject.kind === "function" ? "on repeat" : "always";
}

/** Adds the source lines if the run's report can cite any. */
export async function withSourceLines(run: CompletedRun, controls: RunControls): Promise<CompletedRun> {
  const needsRepeat = run.omitsSourceLines === true && mayCiteLines(run.outcome);
  return needsRepeat ? repeatForSourceLines(run, controls, []) : run;
}

function mayCiteLines(outcome: RunOutcome): boolean {
  // Repeat a crashed run only if its setup failed. Reports of other crashes cite no messages. Those runs may
  // also have exceeded a limit, and would exceed it again.
  if (outcome.kind === "crashed") return outcome.hasSetupFailed === true;
  if (hasFailed(getStatus(outcome)) || hasEndedInStorm(outcome)) return true;
  return outcome.judged.findings.some(({ story }) => story.steps.length > 0);
}

/**
 * Repeats a run that has no source lines, and finds the line that sent each message.
 *
 * @param controls - must stop the repeat where the original run stopped
 * @param violations - extra findings that the report will show. If given, the repeat may stop after the last
 * message that any finding cites.
 */
export async function repeatForSourceLines(
  run: CompletedRun,
  { trace: _trace, observer: _observer, ...controls }: RunControls,
  violations?: readonly Finding[],
): Promise<CompletedRun> {
  const { subject, again, outcome } = run;
  if (run.omitsSourceLines !== true || !hasSource(subject) || controls.signal?.aborted === true) return run;
  const repeatControls = { ...controls, again, omitsSourceLines: false, mutesOutput: true };
  if (violations !== undefined && outcome.kind === "judged" && !needsAllLines(outcome)) {
    const maxEvents = countCitedEvents(outcome.judged.run, [...violations, ...outcome.judged.findings]);
    if (maxEvents === 0) return run;
    const partial = await execute(vary(run, {}), { ...repeatControls, maxEvents });
    const start = partial.outcome.events.slice(0, maxEvents);
    if (!isSameRun(outcome.events.slice(0, maxEvents), start)) return run;
    const judged = copySourceLines(outcome.judged, start);
    return { ...run, outcome: { ...outcome, judged }, omitsSourceLines: false, repeatedEvents: maxEvents };
  }
  const repeated = await execute(vary(run, {}), repeatControls);
  // The repeat can differ if it was interrupted, or if the first run left state behind, for example in
  // `globalThis`.
  const isSame =
    getStatus(repeated.outcome) === getStatus(outcome) && isSameRun(outcome.events, repeated.outcome.events);
  return isSame
    ? { ...run, ...repeated, omitsSourceLines: false, repeatedEvents: outcome.events.length }
    : run;
}

function hasSource(subject: TestSubject): boolean {
  if (subject.kind === "function") return subject.sourceRoot !== undefined;
  return subject.kind === "module" && subject.pool.sources.length > 0;
}

function dropSourceLine(event: TraceEvent): TraceEvent {
  if (event.kind === "send") return createSendEvent(event.at, event, undefined, event.writer);
  if (event.kind !== "fault") return event;
  if (event.fault.fault === "exited") {
    const { timer: _timer, ...fault } = event.fault;
    return { ...event, fault };
  }
  if (event.fault.fault !== "unknown-address") return event;
  const { source: _source, ...fault } = event.fault;
  return { ...event, fault };
}

function isSameRun(first: readonly TraceEvent[], second: readonly TraceEvent[]): boolean {
  if (first.length !== second.length) return false;
  return first.every((event, index) => {
    const other = second[index];
    return other !== undefined && traceLine(dropSourceLine(event)) === traceLine(dropSourceLine(other));
  });
}

async function execute({ subject, ...test }: Test, controls: RunControls): Promise<Execution> {
  const config = { ...controls, ...test };
  switch (subject.kind) {
    case "bin":
      return runProcesses(subject, config);
    case "function":
      return runFunction(subject, config);
    case "module": {
      // Only a worker can detect a node's real I/O.
      const mayMove =
        config.stopsAtRealIo !== true && subject.runtime.mayRunInThisThread?.(subject.pool.program);
      return mayMove && isBeingDebugged() ? runUnderDebugger(subject, config) : runOnWorker(subject, config);
    }
  }
}

async function runUnderDebugger(
  { pool, runtime }: ResolvedModule,
  config: BaseRunConfig,
): Promise<Execution> {
  const { runInThisThread } = await import("@gossip-glomers/host/server");
  const release = await debuggedThread.acquire(1);
  const { mayShareState } = runtime;
  const run = (dataDirectory?: string) =>
    useThisThread(config, (rest) => runInThisThread(pool.program, { ...rest, mayShareState }, dataDirectory));
  const { outcome, files, ioReach } = await pool.withoutWorker(run).finally(release);
  return { outcome, machineLoad: null, files: getStatus(outcome) === "valid" ? [] : files, ioReach };
}

/** The machine's load is measured, because a busy machine delays the nodes and distorts their metrics. */
async function runProcesses(program: Executable, config: BaseRunConfig): Promise<Execution> {
  // Our test suite sets this variable when it runs under CPU load, so that no test accidentally depends on
  // machine speed.
  if (process.env.GLOMERS_TEST_FORBID_REAL_TIME === "1") {
    throw new Error(
      "This test runs in real time. Give it --virtual, or move it to a *.real.test.ts or a *.nightly.test.ts.",
    );
  }
  const folders = new RunFolders();
  const entered = await enterScratchFolders(program, folders);
  const hostOptions = { ...toHostOptions(entered), rewriteLog: entered.restorePaths };
  const monitor = new LoadMonitor();
  const onSpawn = (node: string, pid: number): void => monitor.follow(node, pid);
  const environment: CreateEnvironment = ({ muteOnFault }) => {
    const clock = new WallClock();
    const host = new ProcessHost({ clock, ...hostOptions, folders, muteOnFault, onSpawn });
    return { clock, host };
  };
  function write(event: TraceEvent): void {
    if (event.kind === "op") monitor.endSetup();
    config.trace?.write(event);
  }
  try {
    const outcome = await runAndJudge({
      ...config,
      environment,
      trace: { write },
      limitsStorms: true,
      machineLoad: () => monitor.stop(),
    });
    const isValid = outcome.kind === "judged" && outcome.judged.valid === true;
    const stateFiles = entered.listStateFiles?.() ?? [];
    entered.collectWrittenFiles?.();
    return { outcome, machineLoad: monitor.stop(), files: folders.readFiles(!isValid), stateFiles };
  } finally {
    monitor.stop();
    folders.remove();
  }
}

/**
 * Runs a server function in this thread. An endless loop cannot be stopped here, so the watchdog only reports
 * the seed.
 */
async function runFunction(
  { server, sourceRoot, onUncaughtError }: FunctionSubject,
  config: BaseRunConfig,
): Promise<Execution> {
  const takesStacks = sourceRoot !== undefined && config.omitsSourceLines !== true;
  const createLocator = takesStacks ? (node: Node) => createSenderLocator(node, sourceRoot) : undefined;
  const locateError = sourceRoot && createErrorLocator(sourceRoot);
  const environment = inVirtualTime(server, {
    guard: nodeGuard,
    createLocator,
    locateError,
    onUncaughtError,
  });
  const outcome = await useThisThread(config, (rest) =>
    runAndJudge({ ...rest, environment, mayShareState: true }),
  )
    .finally(leaveNodeContext)
    .finally(watchRun(config.seed));
  return { outcome, machineLoad: null, files: [] };
}

/** The observer is dropped, because it reads the real clock. */
function useThisThread<Result>(
  { observer: _, mutesOutput, ...config }: BaseRunConfig,
  run: (config: BaseRunConfig) => Promise<Result>,
): Promise<Result> {
  const unmute = mutesOutput === true ? muteNodeConsole() : undefined;
  return run(config).finally(unmute);
}

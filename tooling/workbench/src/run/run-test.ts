/**
 * Runs one test, for every command. An executable (`--bin`) runs as child processes in real time, and a guest
 * (`--module`) in a worker thread in virtual time. The engine does the rest, the same way for both.
 */
import {
  buildTestCommand,
  type CreateEnvironment,
  getStatus,
  hasFailed,
  inVirtualTime,
  type MachineLoad,
  type RunConfig,
  type RunOutcome,
  runAndJudge,
} from "@gossip-glomers/engine";
import { createSenderLocator, isBeingDebugged } from "@gossip-glomers/guests/node";
import { createSendEvent, type SavedFile, type TraceEvent, traceLine } from "@gossip-glomers/history";
import { SpooledLogs } from "@gossip-glomers/history/store";
import type { Node } from "@gossip-glomers/protocol";
import {
  muteNodeConsole,
  nodeGuard,
  ProcessHost,
  RunFolders,
  WallClock,
} from "@gossip-glomers/simulator/node";
import { getCliName } from "../cli/cli-name.ts";
import { watchRun } from "../process/watchdog.ts";
import { type Executable, toHostOptions } from "../program/executable.ts";
import type { FunctionSubject, TestSubject } from "../program/resolved-subject.ts";
import { isStoppedByStorm } from "./cause.ts";
import { LoadMonitor } from "./machine-load.ts";
import { runGuests } from "./run-guests.ts";
import { type Test, vary, withSubjectDefaults } from "./test.ts";

/** The engine's `RunConfig` without the fields that depend on the kind of subject. */
export interface BaseRunConfig extends Omit<RunConfig, "environment" | "machineLoad" | "mayShareState"> {
  /** Whether messages go without the lines that sent them. The default is `getsLinesFromRepeat`. */
  readonly omitsSourceLines?: boolean;
  /** Whether to drop what a server prints through `console`. A repeat would print it all again. */
  readonly mutesOutput?: boolean;
}

/** The ways in which a caller observes, steers and ends a run. */
export type RunControls = Omit<BaseRunConfig, keyof Test>;

/** A test and its outcome. */
export interface CompletedRun extends Test {
  /** The command that repeats the run. */
  readonly again: string;
  readonly outcome: RunOutcome;
  /** Null in virtual time, which the machine's load does not affect. */
  readonly machineLoad: MachineLoad | null;
  /** The files that the nodes left, with their paths in the run's folder. */
  readonly files: readonly SavedFile[];
  /** The logs that the trace has only in part. */
  readonly longLogs?: SpooledLogs;
}

export type Execution = Pick<CompletedRun, "outcome" | "machineLoad" | "files">;

/** Runs and judges a test. Stores nothing. */
export async function runTest(test: Test, controls: RunControls = {}): Promise<CompletedRun> {
  return withSourceLines(await runTrial(test, controls), controls);
}

/** Like `runTest`, for a run that nobody may read: a failure is not repeated for its source lines. */
export async function runTrial(given: Test, controls: RunControls = {}): Promise<CompletedRun> {
  const test = withSubjectDefaults(given);
  const again = controls.again ?? buildTestCommand(test.options, test.seed, getCliName());
  const longLogs = new SpooledLogs();
  const execution = await execute(test, {
    ...controls,
    again,
    omitsSourceLines: controls.omitsSourceLines ?? getsLinesFromRepeat(test.subject),
    writeLogFile: longLogs.append.bind(longLogs),
  });
  return { ...test, again, longLogs, ...execution };
}

/** Whether the subject's runs take no stacks, which cost more than the rest of a message, until one has failed. */
export function getsLinesFromRepeat(subject: TestSubject): boolean {
  return subject.kind === "function" || (subject.kind === "guest" && subject.pool.language === "server");
}

/** Repeats a failed run, and finds the line that sent each message. */
export async function withSourceLines(
  run: CompletedRun,
  { trace: _trace, observer: _observer, ...controls }: RunControls,
): Promise<CompletedRun> {
  const { subject, again, outcome } = run;
  if (!getsLinesFromRepeat(subject) || !hasSource(subject) || outcome.kind === "crashed") return run;
  if (!hasFailed(getStatus(outcome)) && !isStoppedByStorm(outcome)) return run;
  const repeatControls = { ...controls, again, omitsSourceLines: false, mutesOutput: true };
  const repeated = await execute(vary(run, {}), repeatControls);
  // The repeat differs if it was interrupted, or if state has outlived the first run, as in `globalThis`.
  const isSame =
    getStatus(repeated.outcome) === getStatus(outcome) && isSameRun(outcome.events, repeated.outcome.events);
  return isSame ? { ...run, ...repeated } : run;
}

function hasSource(subject: TestSubject): boolean {
  if (subject.kind === "function") return subject.sourceRoot !== undefined;
  return subject.kind === "guest" && subject.pool.sources.length > 0;
}

function isSameRun(first: readonly TraceEvent[], second: readonly TraceEvent[]): boolean {
  if (first.length !== second.length) return false;
  return first.every((event, index) => {
    const other = second[index];
    if (other === undefined) return false;
    const bare = other.kind === "send" ? createSendEvent(other.at, other, undefined) : other;
    return traceLine(event) === traceLine(bare);
  });
}

async function execute({ subject, ...test }: Test, controls: RunControls): Promise<Execution> {
  const config = { ...controls, ...test };
  switch (subject.kind) {
    case "bin":
      return runProcesses(subject, config);
    case "function":
      return runFunction(subject, config);
    case "guest": {
      const { program } = subject.pool;
      if (program.language !== "server" || !isBeingDebugged()) return runGuests(subject.pool, config);
      // Some debuggers, such as `node inspect`, stop at no breakpoint in a worker.
      const { loadServer } = await import("@gossip-glomers/guests/server");
      const { createEnvironment } = await loadServer(program);
      const environment = createEnvironment(() => {}, config.omitsSourceLines === true);
      return runInThisThread(environment, { ...config, limitsStorms: true });
    }
  }
}

/** The machine's load is measured, because a busy machine delays the nodes and distorts their metrics. */
async function runProcesses(program: Executable, config: BaseRunConfig): Promise<Execution> {
  const folders = new RunFolders();
  const environment: CreateEnvironment = ({ muteOnFault }) => {
    const clock = new WallClock();
    return { clock, host: new ProcessHost({ clock, ...toHostOptions(program), folders, muteOnFault }) };
  };
  const monitor = new LoadMonitor();
  try {
    const observer = monitor.wrapObserver(config.observer);
    const outcome = await runAndJudge({
      ...config,
      environment,
      observer,
      limitsStorms: true,
      machineLoad: () => monitor.stop(),
    });
    const isValid = outcome.kind === "judged" && outcome.judged.valid === true;
    return { outcome, machineLoad: monitor.stop(), files: folders.readFiles(!isValid) };
  } finally {
    monitor.stop();
    folders.remove();
  }
}

/** Nothing can end an endless loop in this thread, so a watchdog at least names the seed. */
async function runFunction(
  { server, sourceRoot, onUncaughtError }: FunctionSubject,
  config: BaseRunConfig,
): Promise<Execution> {
  const takesStacks = sourceRoot !== undefined && config.omitsSourceLines !== true;
  const createLocator = takesStacks ? (node: Node) => createSenderLocator(node, sourceRoot) : undefined;
  const environment = inVirtualTime(server, { guard: nodeGuard, createLocator, onUncaughtError });
  return runInThisThread(environment, config).finally(watchRun(config.seed));
}

/** The observer is dropped, because it reads the real clock. */
async function runInThisThread(
  environment: CreateEnvironment,
  { observer: _, mutesOutput, ...config }: BaseRunConfig,
): Promise<Execution> {
  const unmute = mutesOutput === true ? muteNodeConsole() : undefined;
  const outcome = await runAndJudge({ ...config, environment, mayShareState: true }).finally(unmute);
  return { outcome, machineLoad: null, files: [] };
}

/**
 * Runs one test, for every command. An executable (`--bin`) runs as child processes in real time. `--module`
 * runs in virtual time: a server in this thread, and a whole program as a guest in a worker thread. The engine
 * does the rest, the same way for all three.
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
import { createSendEvent, type SavedFile, type TraceEvent, traceLine } from "@gossip-glomers/history";
import { SpooledLogs } from "@gossip-glomers/history/store";
import {
  forbiddenGlobals,
  muteNodeConsole,
  ProcessHost,
  RunFolders,
  WallClock,
} from "@gossip-glomers/simulator/node";
import { getCliName } from "../cli/cli-name.ts";
import { watchRun } from "../process/watchdog.ts";
import { type Executable, toHostOptions } from "../program/executable.ts";
import { createSenderLocator } from "../program/sender-locator.ts";
import { LoadMonitor } from "./machine-load.ts";
import { runGuests } from "./run-guests.ts";
import { type Test, withSubjectDefaults } from "./test.ts";

/** The engine's `RunConfig` without the fields that depend on the kind of subject. */
export interface BaseRunConfig extends Omit<RunConfig, "environment" | "machineLoad" | "mayShareState"> {
  /** For a run of which only the verdict is read. Stacks take a seventh of a JavaScript guest's time. */
  readonly omitsSourceLines?: boolean;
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

/** Like `runTest`, for a run that nobody may read: a server's failure gets no source lines. */
export async function runTrial(given: Test, controls: RunControls = {}): Promise<CompletedRun> {
  const test = withSubjectDefaults(given);
  const again = controls.again ?? buildTestCommand(test.options, test.seed, getCliName());
  const longLogs = new SpooledLogs();
  const writeLogFile = longLogs.append.bind(longLogs);
  return { ...test, again, longLogs, ...(await execute(test, { ...controls, again, writeLogFile })) };
}

/**
 * Repeats the failed run of a server, and finds the line that sent each message. A stack costs more than the rest
 * of a message, so runs that pass take none. A guest has its lines already.
 */
export async function withSourceLines(
  run: CompletedRun,
  { trace: _, ...controls }: RunControls,
): Promise<CompletedRun> {
  const { subject, workload, invariants, options, seed, again, outcome } = run;
  if (subject.kind !== "module" || subject.sourceRoot === undefined) return run;
  if (outcome.kind === "crashed" || !hasFailed(getStatus(outcome))) return run;
  const { server, sourceRoot } = subject;
  const environment = inVirtualTime(server, forbiddenGlobals, (node) =>
    createSenderLocator(node, sourceRoot),
  );
  const config = { ...controls, workload, invariants, options, seed, again };
  // The repeat would otherwise print each of the node's `console.log` lines again.
  const unmute = muteNodeConsole();
  const repeated = await runModule(environment, config).finally(unmute);
  // The repeat differs if the server keeps state in its module, or if it was interrupted.
  const isSame =
    getStatus(repeated.outcome) === getStatus(outcome) && isSameRun(outcome.events, repeated.outcome.events);
  return isSame ? { ...run, ...repeated } : run;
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

function execute({ subject, ...test }: Test, controls: RunControls): Promise<Execution> {
  const config = { ...controls, ...test };
  switch (subject.kind) {
    case "bin":
      return runProcesses(subject, config);
    case "module":
      return runModule(inVirtualTime(subject.server, forbiddenGlobals), config);
    case "guest":
      return runGuests(subject.pool, config);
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

/**
 * The observer is dropped, because a run in virtual time ends too quickly for a progress line. All nodes
 * share one instance of the module, so the engine checks that they do not communicate through its variables.
 */
async function runModule(
  environment: CreateEnvironment,
  { observer: _, ...config }: BaseRunConfig,
): Promise<Execution> {
  const stopWatchdog = watchRun(config.seed);
  const beforeJudging = async () => {
    if (config.beforeJudging === undefined) return {};
    // A caller with this hook shows the progress of searches itself, and lets Ctrl-C end them.
    stopWatchdog();
    return config.beforeJudging();
  };
  try {
    const outcome = await runAndJudge({ ...config, environment, beforeJudging, mayShareState: true });
    return { outcome, machineLoad: null, files: [] };
  } finally {
    stopWatchdog();
  }
}

/**
 * Runs jobs in virtual time (run, screen and explore). A worker simulates, and this thread judges the events that it
 * sends.
 */
import { judgeSimulation } from "@gossip-glomers/engine";
import type { ResolvedModule } from "@gossip-glomers/host/runtime";
import type { JobListener } from "@gossip-glomers/host/worker/simulation-worker";
import type { TraceEvent } from "@gossip-glomers/trace";
import type { BaseRunConfig, HostRun } from "./host-run.ts";
import { refuseCrashInIncompleteCopy } from "./incomplete-copy.ts";
import type {
  ExploreLimits,
  ExploreProgress,
  ExploreResult,
  Job,
  JobNote,
  JobSummary,
  PassedRun,
} from "./worker-jobs.ts";

/**
 * Omits `ready` and `scheduler`: the simulator calls them directly, and functions cannot be sent to its
 * thread.
 */
export type WorkerRunConfig = Omit<BaseRunConfig, "ready" | "scheduler">;

/** Simulates one run on a worker, and judges it in this thread. */
export async function runOnWorker(subject: ResolvedModule, config: WorkerRunConfig): Promise<HostRun> {
  const { run } = await performAndJudge(subject, createRunJob("run", subject, config), config);
  if (run === null) throw new Error("runOnWorker: the worker has sent no run");
  return run;
}

/**
 * *Screens* a run: like `runOnWorker`, but the worker judges the run first, and sends only a summary if it
 * passes. A passing run then costs this thread nothing, and most runs of a sweep pass.
 */
export async function screenInWorker(
  subject: ResolvedModule,
  config: WorkerRunConfig,
): Promise<HostRun | PassedRun> {
  const { run, passed } = await performAndJudge(subject, createRunJob("screen", subject, config), config);
  const result = passed ?? run;
  if (result === null) throw new Error("screenInWorker: the worker has sent no run");
  return result;
}

/** The whole search runs in one worker, because it steers each run from inside the simulator. */
export async function exploreInWorker(
  subject: ResolvedModule,
  config: WorkerRunConfig,
  limits: ExploreLimits,
  onProgress: (progress: ExploreProgress) => void,
): Promise<ExploreResult<HostRun>> {
  let latest: ExploreProgress = { states: 0, runs: 0 };
  const job: Job = {
    kind: "explore",
    options: config.options,
    seed: config.seed,
    limits,
    mayShareState: subject.runtime.mayShareState,
    omitsSourceLines: config.omitsSourceLines,
  };
  const { run, exploration } = await performAndJudge(subject, job, config, (progress) => {
    latest = progress;
    onProgress(progress);
  });
  // If the worker exceeded a limit, we stopped it before it could report its totals. Use its last progress
  // report instead, and add one for the unfinished run.
  const effort = exploration ?? {
    states: latest.states,
    runs: latest.runs + 1,
    deviations: 0,
    hasFiredFaults: false,
  };
  return { ...effort, failure: run };
}

function createRunJob(kind: "run" | "screen", { runtime }: ResolvedModule, config: WorkerRunConfig): Job {
  const { options, seed, endsEarly, omitsSourceLines, baseline, observer } = config;
  return {
    kind,
    options,
    seed,
    mayShareState: runtime.mayShareState,
    endsEarly: endsEarly === true,
    omitsSourceLines,
    ...(baseline && { baseline }),
    maxMessages: config.maxMessages,
    maxEvents: config.maxEvents,
    budget: config.budget,
    stopsAtRealIo: config.stopsAtRealIo === true,
    reportsProgress: observer?.progress !== undefined,
  };
}

/** Gives a job to a worker, collects the events that it sends, and judges them in this thread. */
async function performAndJudge(
  { pool, runtime }: ResolvedModule,
  job: Job,
  config: WorkerRunConfig,
  onExplored: (progress: ExploreProgress) => void = () => {},
): Promise<JobSummary & { readonly run: HostRun | null }> {
  const events: TraceEvent[] = [];
  const listener: JobListener<JobNote> = {
    onEvent(event) {
      events.push(event);
      config.trace?.write(event);
    },
    onLogFile: (node, text) => config.writeLogFile?.(node, text),
    onNote(note) {
      if (note.kind === "progress") config.observer?.progress?.(note.progress);
      else onExplored(note.progress);
    },
    mutesOutput: config.mutesOutput === true,
  };
  // The worker handles the job in ../simulation-worker.ts.
  const result = await pool.perform<JobNote, JobSummary>(job, listener, config.signal);
  if (result.run === null) return { ...result.summary, run: null };
  const { options, seed, files, ioReach = "none", stopReason, wallClockDay } = result.run;
  const { mayShareState } = runtime;
  const outcome = await judgeSimulation(
    { ...config, options, seed, mayShareState },
    { events, stopReason, wallClockDay },
  );
  refuseCrashInIncompleteCopy(outcome, { copy: pool.copyPlan, areProcesses: false, signal: config.signal });
  const isValid = outcome.kind === "judged" && outcome.judged.valid === true;
  const run = { outcome, machineLoad: null, files: isValid ? [] : files, ioReach };
  return { ...result.summary, run };
}

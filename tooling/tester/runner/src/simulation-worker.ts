/** Performs the jobs of `worker-jobs.ts` in a worker thread. */
import { connectWorkload, type Invariants, judgeSimulation, type Workload } from "@gossip-glomers/engine";
import { type JobContext, type SimulatedRun, serveJobs } from "@gossip-glomers/host/worker/serve-jobs";
import type { RunEnd } from "@gossip-glomers/host/worker/worker-protocol";
import type { Progress } from "@gossip-glomers/simulator";
import { explore, type ScheduleHooks } from "./explore/explore.ts";
import { type BuiltProgram, loadProgram } from "./load-program.ts";
import type { TestCase } from "./run/test.ts";
import type {
  ExploreJob,
  Job,
  JobNote,
  JobSummary,
  JudgedJob,
  RecordJob,
  RunJob,
} from "./run/worker-jobs.ts";
import { summarizePassedRun } from "./sweep/results.ts";
import { loadInvariants } from "./workload/load-invariants.ts";
import { resolveWorkload } from "./workload/resolve-workload.ts";

type Context = JobContext<JobNote> & { readonly workload: Workload };

interface Result {
  readonly run: RunEnd | null;
  readonly summary?: JobSummary;
}

/**
 * Each thread loads the workload file itself, because functions cannot be sent between threads. A new program
 * gets a fresh cache: a user who edited the program may have edited the workload too.
 */
const workloadsByProgram = new WeakMap<object, Map<string, Workload>>();

async function loadWorkload(
  { options }: TestCase,
  { program, directory, callService }: JobContext<JobNote>,
): Promise<Workload> {
  if (options.workloadFile !== null && callService !== null) return connectWorkload(callService);
  const workloads = workloadsByProgram.getOrInsertComputed(program, () => new Map<string, Workload>());
  const reference = options.workloadFile ?? options.workload;
  const workload = workloads.get(reference) ?? (await resolveWorkload(reference, directory));
  workloads.set(reference, workload);
  return workload;
}

function judge(
  run: SimulatedRun,
  { mayShareState }: JudgedJob,
  { workload }: Context,
  invariants: Invariants | null = null,
) {
  return judgeSimulation({ options: run.options, seed: run.seed, workload, invariants, mayShareState }, run);
}

async function performRun(job: RunJob, context: Context): Promise<Result> {
  const { workload, signal, simulate, stream, notify, directory } = context;
  const progress = (latest: Progress): void => notify({ kind: "progress", progress: latest });
  const config = {
    options: job.options,
    seed: job.seed,
    workload,
    signal,
    writeLogFile: context.sendLogFile,
    maxMessages: job.maxMessages,
    maxEvents: job.maxEvents,
    budget: job.budget,
    endsEarly: job.endsEarly,
    omitsSourceLines: job.omitsSourceLines,
    ...(job.baseline && { baseline: job.baseline }),
    observer: job.reportsProgress ? { progress } : {},
  };
  if (job.stopsAtRealIo) return { run: await context.streamUntilRealIo(config) };
  if (job.kind === "run") return { run: await stream(config) };
  const run = await simulate(config);
  if (signal.aborted) return { run };
  // Only `glomers sweep` sends this kind of job, so we know that `invariantsFile` came from the command line.
  const invariants = await loadInvariants(job.options.invariantsFile, directory);
  const outcome = await judge(run, job, context, invariants);
  const passed = summarizePassedRun(outcome, workload);
  return passed === null ? { run } : { run: null, summary: { passed } };
}

async function performExploration(job: ExploreJob, context: Context): Promise<Result> {
  const { workload, signal, simulate, notify } = context;
  const { options, seed, omitsSourceLines } = job;
  let latestRun: SimulatedRun | null = null;
  const runSchedule = async (hooks: ScheduleHooks) => {
    latestRun = await simulate({ ...hooks, options, seed, workload, omitsSourceLines });
    return { outcome: await judge(latestRun, job, context) };
  };
  const { failure, ...exploration } = await explore(
    { options, runSchedule },
    job.limits,
    signal,
    (progress) => notify({ kind: "explored", progress }),
  );
  // An exploration stops at its first failure, so `latestRun` is the run that failed.
  return { run: failure === null ? null : latestRun, summary: { exploration } };
}

async function performRecording(
  { options, seed, request }: RecordJob,
  { workload, record }: Context,
): Promise<Result> {
  return { run: null, summary: { executions: await record({ options, seed, workload }, request) } };
}

serveJobs<BuiltProgram, Job, JobNote, JobSummary>(loadProgram, async (job, jobContext) => {
  const context = { ...jobContext, workload: await loadWorkload(job, jobContext) };
  if (job.kind === "record") return performRecording(job, context);
  return job.kind === "explore" ? performExploration(job, context) : performRun(job, context);
});

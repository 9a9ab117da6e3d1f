/**
 * The entry point of a guest worker: a thread that simulates runs of one program, one job at a time.
 *
 * A guest may loop forever or exhaust its memory. Only a thread of its own can be ended then, which
 * `guest-worker.ts` does from the main thread.
 */
import { parentPort, workerData } from "node:worker_threads";
import {
  asGuests,
  buildTestCommand,
  type CreateEnvironment,
  explainStuckWorkload,
  judgeRecording,
  publishRunningCall,
  type Recording,
  recordRun,
  type Workload,
  WorkloadError,
} from "@gossip-glomers/engine";
import type { TraceEvent } from "@gossip-glomers/history";
import type { GuestHost } from "@gossip-glomers/simulator";
import { explore, type ScheduleHooks } from "../explore/explore.ts";
import type { CompletedRun, TestCase } from "../run/run-case.ts";
import { summarizePassedRun } from "../sweep/results.ts";
import { resolveWorkload } from "../workload/resolve-workload.ts";
import { type LoadedProgram, loadProgram } from "./load-program.ts";
import { markStopped, StandstillLimit } from "./standstill-limit.ts";
import {
  decodeTestCase,
  type ExploreJob,
  encodeEvent,
  encodeTestCase,
  type JobResult,
  LAST_WORDS_FUNCTION,
  type Report,
  type Request,
  type RunEnd,
  type RunJob,
  SLOT,
  type WorkerData,
} from "./worker-protocol.ts";

/** Events are sent in batches, which the main thread stores while the simulation goes on. */
const EVENTS_PER_BATCH = 2_000;

const REPORT_INTERVAL_MS = 100;

const { directory, status }: WorkerData = workerData;
publishRunningCall(status.subarray(SLOT.workloadCall));

/** Null until the first request, so that the thread can start while the program is being built. */
let loaded: LoadedProgram | null = null;
let controller = new AbortController();
let runCount = 0;
/** The events of the latest run that the main thread does not have. */
let unsentEvents: TraceEvent[] = [];

/** A workload has functions, which cannot be sent to a thread. So each thread loads the file again. */
const workloads = new Map<string, Workload>();

async function loadWorkload({ workload: name, workloadFile }: TestCase["options"]): Promise<Workload> {
  const reference = workloadFile ?? name;
  const workload = workloads.get(reference) ?? (await resolveWorkload(reference, directory));
  workloads.set(reference, workload);
  return workload;
}

function report(message: Report): void {
  parentPort?.postMessage(message);
}

function sendEvents(): void {
  const events = unsentEvents;
  unsentEvents = [];
  for (let start = 0; start < events.length; start += EVENTS_PER_BATCH) {
    report({ kind: "events", events: events.slice(start, start + EVENTS_PER_BATCH).map(encodeEvent) });
  }
}

/** Returns a function that reports, unless it has done so too recently or the job has only just begun. */
function throttleReports(): (message: Report) => void {
  let lastReportAt = performance.now();
  return (message) => {
    if (performance.now() - lastReportAt < REPORT_INTERVAL_MS) return;
    lastReportAt = performance.now();
    report(message);
  };
}

type SimulatedRun = Recording & Pick<RunEnd, "files" | "stopReason">;

type Hooks = Omit<Parameters<typeof recordRun>[0], keyof TestCase | "environment">;

async function simulate({ options, seed }: TestCase, hooks: Hooks): Promise<SimulatedRun> {
  if (loaded === null) throw new Error("simulate: the worker has no program");
  const workload = await loadWorkload(options);
  const nodeIndexes = new Map(options.nodes.map((node, index) => [node, index]));
  const createEnvironment = asGuests(loaded.prepareRun(options), (node) => {
    status[SLOT.node] = nodeIndexes.get(node) ?? 0;
    Atomics.add(status, SLOT.step, 1);
  });
  const hosts: GuestHost[] = [];
  const environment: CreateEnvironment = (environmentOptions) => {
    const created = createEnvironment(environmentOptions);
    hosts.push(created.host);
    return created;
  };
  const standstillLimit = new StandstillLimit(options.nodes.length, options.latencyMs);
  const signals = [standstillLimit.signal, hooks.signal].filter((signal) => signal !== undefined);
  // Each event is queued for the main thread, and also passed to the job's own trace hook, if it has one.
  const recordEvent = (event: TraceEvent): void => {
    unsentEvents.push(event);
    standstillLimit.write(event);
    hooks.trace?.write(event);
  };
  unsentEvents = [];
  runCount += 1;
  Atomics.store(status, SLOT.run, runCount);
  const recording = await recordRun({
    ...hooks,
    options,
    seed,
    workload,
    environment,
    signal: AbortSignal.any(signals),
    trace: { write: recordEvent },
  });
  Atomics.store(status, SLOT.run, 0);
  const dataFiles = hosts.flatMap((host) => host.listDataFiles());
  const files = dataFiles.map(({ path, content }) => ({ path: `data/${path}`, content }));
  return { ...recording, files, stopReason: standstillLimit.stopReason };
}

async function judge({ options, seed }: TestCase, simulated: SimulatedRun): Promise<CompletedRun> {
  const again = buildTestCommand(options, seed);
  const outcome = await judgeRecording(
    { options, seed, again, workload: await loadWorkload(options), ...markStopped(simulated.stopReason) },
    simulated,
  );
  return { options, seed, again, outcome, machineLoad: null, files: simulated.files };
}

function endRun({ options, seed }: TestCase, { crash, files, stopReason }: SimulatedRun): RunEnd {
  sendEvents();
  return encodeTestCase({ options, seed, crash, files, stopReason });
}

async function performRun(job: RunJob): Promise<JobResult> {
  const { signal } = controller;
  const reportProgress = throttleReports();
  const sendFullBatch = (): void => {
    if (unsentEvents.length >= EVENTS_PER_BATCH) sendEvents();
  };
  const simulated = await simulate(job, {
    signal,
    endsEarly: job.endsEarly,
    observer: job.reportsProgress
      ? { progress: (progress) => reportProgress({ kind: "progress", progress }) }
      : {},
    ...(job.kind === "run" && { trace: { write: sendFullBatch } }),
  });
  if (job.kind === "screen" && !signal.aborted) {
    const passed = summarizePassedRun((await judge(job, simulated)).outcome);
    if (passed !== null) return { run: null, passed };
  }
  return { run: endRun(job, simulated) };
}

async function performExploration(job: ExploreJob): Promise<JobResult> {
  const reportProgress = throttleReports();
  let latestRun: SimulatedRun | null = null;
  const runSchedule = async (testCase: TestCase, hooks: ScheduleHooks): Promise<CompletedRun> => {
    latestRun = await simulate(testCase, hooks);
    return judge(testCase, latestRun);
  };
  const { failure, ...exploration } = await explore(
    { options: job.options, seed: job.seed, runSchedule },
    job.limits,
    controller.signal,
    (progress) => reportProgress({ kind: "explored", progress }),
  );
  if (failure === null || latestRun === null) return { run: null, exploration };
  // An exploration stops at its first failure, so that is the latest run.
  return { run: endRun(failure, latestRun), exploration };
}

parentPort?.on("message", async (request: Request) => {
  if (request.kind === "load") {
    loaded = loadProgram(request.program);
    return;
  }
  if (request.kind === "abort") {
    controller.abort(request.reason);
    return;
  }
  controller = new AbortController();
  try {
    const job = decodeTestCase(request);
    const result = job.kind === "explore" ? await performExploration(job) : await performRun(job);
    report({ kind: "result", result });
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    report({ kind: "failed", message, isWorkloadError: error instanceof WorkloadError });
  }
  unsentEvents = [];
});

// The limit that V8 enforces covers only the heap.
setInterval(() => {
  status[SLOT.externalMegabytes] = process.memoryUsage().external / 2 ** 20;
}, REPORT_INTERVAL_MS).unref();

// The inspector calls this on top of whatever the thread is doing, so the stack shows where a guest is stuck.
Reflect.set(globalThis, LAST_WORDS_FUNCTION, (limitSeconds: number) => {
  const workloadError = explainStuckWorkload(limitSeconds);
  if (workloadError !== null)
    return report({ kind: "failed", message: workloadError.message, isWorkloadError: true });
  const frames = loaded?.describeStack() ?? [];
  sendEvents();
  report({ kind: "last-words", frames });
});

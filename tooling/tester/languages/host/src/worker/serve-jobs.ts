/**
 * The code that runs inside a worker thread. A worker simulates runs of one program, one job at a time.
 *
 * Programs run in a separate thread so that `simulation-worker.ts` can terminate one that loops forever or
 * exhausts its memory.
 */
import { accessSync, constants } from "node:fs";
import { resolve } from "node:path";
import { parentPort, receiveMessageOnPort, workerData } from "node:worker_threads";
import {
  collectSimulationOutput,
  explainStuckWorkload,
  InvalidValue,
  publishRunningCall,
  type RunConfig,
  type SimulationOutput,
  simulateRun,
  WorkloadError,
} from "@gossip-glomers/engine";
import type { Execution, TraceEvent } from "@gossip-glomers/trace";
import { LoadError, NeedsIsolation } from "../load-errors.ts";
import type { LoadableProgram } from "../loadable-program.ts";
import type { CreateNodes, LoadedProgram } from "../loaded-program.ts";
import { publishSlowProcess } from "../process/channel.ts";
import { sumTrackedMegabytes } from "../process/memory.ts";
import { Recorder } from "../record/recorder.ts";
import { getThreadId } from "../thread-timer.ts";
import { setCopyRoot } from "./current-copy.ts";
import { decodeBatch, type EventBatch, encodeBatch } from "./event-batch.ts";
import { type RecordingRequest, recordExecutions } from "./record-run.ts";
import {
  type BlockingReport,
  decodeTestCase,
  encodeTestCase,
  LAST_WORDS_FUNCTION,
  type Report,
  type Request,
  type RunEnd,
  SLOT,
  type TestCase,
  type WorkerData,
} from "./worker-protocol.ts";

/**
 * We send events in batches, so that the main thread can store them during the simulation. Small batches save
 * memory: queued events survive garbage collections, and many survivors make V8 enlarge its young generation.
 */
const EVENTS_PER_BATCH = 500;

/** Backpressure limit. Running further ahead of the main thread would fill memory and delay Ctrl-C. */
const MAX_PENDING_BATCHES = 64;

const REPORT_INTERVAL_MS = 100;

export type SimulatedRun = SimulationOutput & RunEnd;

interface SimulationConfig extends Omit<RunConfig, "environment"> {
  readonly omitsSourceLines: boolean;
}

/** A run that records executed lines always records the lines that send messages, too. */
type RecordingConfig = Omit<SimulationConfig, "omitsSourceLines">;

export interface JobContext<Note> {
  /** The command's working directory. */
  readonly directory: string;
  /** The loaded program. All jobs get the same object until the worker loads another program. */
  readonly program: LoadableProgram;
  readonly signal: AbortSignal;
  simulate(config: SimulationConfig): Promise<SimulatedRun>;
  /**
   * Like `simulate`, but streams events to the main thread during the run. This must be the job's last run.
   */
  stream(config: Omit<SimulationConfig, "trace">): Promise<RunEnd>;
  /** Like `stream`, but ends the run with a need for real time if a node uses real I/O. */
  streamUntilRealIo(config: Omit<SimulationConfig, "trace">): Promise<RunEnd>;
  /** Replays a run, and returns the requested executions, or none if the replay diverges. */
  record(config: RecordingConfig, request: RecordingRequest): Promise<readonly Execution[]>;
  /** Sends a node's log to the main thread. Pass this as `writeLogFile` for the job's final run. */
  sendLogFile(node: string, text: string): void;
  /** Reports progress to the main thread. Throttled, and silent just after the job starts. */
  notify(note: Note): void;
  /** Calls a function of the pool's service, and blocks until it returns. Null if the pool has no service. */
  readonly callService: typeof callService | null;
}

/** Performs a job. If the job returns a run, that must be the last run simulated. */
type PerformJob<Job, Note, Summary> = (
  job: Job,
  context: JobContext<Note>,
) => Promise<{ readonly run: RunEnd | null; readonly summary?: Summary }>;

/** Null until a program has loaded. The thread starts without one, while the program is being built. */
let loaded: LoadedProgram | null = null;
/** The working directory of the command that the program belongs to. */
let directory = "";
/** The working directory in which the latest load or job began. Null until a node changes it. */
let startDirectory: string | null = null;
let controller = new AbortController();
let runCount = 0;
/** The events of the latest run that the main thread does not have. */
let unsentEvents: TraceEvent[] = [];

function report(message: Report<unknown, unknown>): void {
  parentPort?.postMessage(message);
}

/** Sends the queued events to the main thread, and returns the batches. */
function sendEvents(): readonly EventBatch[] {
  const { status }: WorkerData = workerData;
  const events = unsentEvents;
  unsentEvents = [];
  const batches: EventBatch[] = [];
  for (let start = 0; start < events.length; start += EVENTS_PER_BATCH) {
    const batch = encodeBatch(events.slice(start, start + EVENTS_PER_BATCH));
    Atomics.add(status, SLOT.pendingBatches, 1);
    report({ kind: "events", batch });
    batches.push(batch);
  }
  return batches;
}

function waitForMainThread(): void {
  const { status }: WorkerData = workerData;
  for (;;) {
    const pending = Atomics.load(status, SLOT.pendingBatches);
    if (pending < MAX_PENDING_BATCHES) return;
    Atomics.wait(status, SLOT.pendingBatches, pending, REPORT_INTERVAL_MS);
    // Advance the progress counter, so that the watchdog does not mistake this wait for a stuck node.
    Atomics.add(status, SLOT.step, 1);
  }
}

function createNotifier(): (note: unknown) => void {
  let lastReportAt = performance.now();
  return (note) => {
    if (performance.now() - lastReportAt < REPORT_INTERVAL_MS) return;
    lastReportAt = performance.now();
    report({ kind: "note", note });
  };
}

function simulate(config: SimulationConfig, recordedNodes?: CreateNodes): Promise<SimulatedRun> {
  // Queue each event for the main thread, and also pass the event to `config.trace`.
  const write = (event: TraceEvent): void => {
    unsentEvents.push(event);
    config.trace?.write(event);
  };
  return runLoadedProgram({ ...config, trace: { write } }, collectSimulationOutput, recordedNodes);
}

function stream(config: Omit<SimulationConfig, "trace">): Promise<RunEnd> {
  const sentBatches: EventBatch[] = [];
  const write = (event: TraceEvent): void => {
    unsentEvents.push(event);
    if (unsentEvents.length < EVENTS_PER_BATCH) return;
    sentBatches.push(...sendEvents());
    waitForMainThread();
  };
  const listEvents = () => [...sentBatches.flatMap(decodeBatch), ...unsentEvents];
  return runLoadedProgram({ ...config, trace: { write } }, (runConfig) => simulateRun(runConfig, listEvents));
}

async function streamUntilRealIo(config: Omit<SimulationConfig, "trace">): Promise<RunEnd> {
  const found = new AbortController();
  const watch = loaded?.watchRealIo?.(() => found.abort());
  if (watch === undefined) return stream(config);
  const signal = AbortSignal.any([controller.signal, found.signal]);
  const run = await stream({ ...config, signal }).finally(watch.stop);
  const realTimeNeed = watch.getNeed();
  if (realTimeNeed === undefined) return run;
  const crash = { reason: realTimeNeed.reason, isNodesFault: false, realTimeNeed };
  return { ...run, stopReason: { kind: "crash", crash } };
}

/** Calls `run` with nodes that execute the loaded program. Reports the nodes' progress to the watchdog. */
async function runLoadedProgram<End>(
  config: SimulationConfig,
  run: (config: RunConfig) => Promise<End>,
  recordedNodes?: CreateNodes,
): Promise<End & TestCase & Pick<RunEnd, "files" | "ioReach">> {
  if (loaded === null) throw new Error("runLoadedProgram: the worker has no program");
  const { options, seed } = config;
  const { status }: WorkerData = workerData;
  const nodeIndexes = new Map(options.nodes.map((node, index) => [node, index]));
  let stepCount = 0;
  const countSteps = (): number => stepCount;
  const noteStep = (node: string): void => {
    stepCount += 1;
    status[SLOT.node] = nodeIndexes.get(node) ?? 0;
    Atomics.add(status, SLOT.step, 1);
  };
  const createNodes = recordedNodes ?? loaded.prepareRun(options, config.omitsSourceLines);
  const { environment, listFiles, getIoReach } = createNodes(noteStep);
  unsentEvents = [];
  // Stop the watchdog on a crash. Explaining a long run takes seconds, and the watchdog would blame that
  // delay on the node that ran last.
  const onCrash = (): void => void Atomics.store(status, SLOT.run, 0);
  const end = await whileWatched(() =>
    run({ ...config, environment, limitsStorms: true, onCrash, runUntimed, countSteps }).finally(
      loaded?.cleanUpRun,
    ),
  );
  return { ...end, options, seed, files: listFiles(), ioReach: getIoReach() };
}

/** Runs `work` with the watchdog's limits enabled. */
async function whileWatched<Result>(work: () => Promise<Result>): Promise<Result> {
  const { status }: WorkerData = workerData;
  runCount += 1;
  Atomics.store(status, SLOT.run, runCount);
  const result = await work();
  Atomics.store(status, SLOT.run, 0);
  return result;
}

/** Runs `work` in the middle of a run, with the watchdog's limits disabled. */
function runUntimed<Result>(work: () => Result): Result {
  const { status }: WorkerData = workerData;
  const run = Atomics.exchange(status, SLOT.run, 0);
  const result = work();
  // Begin a new step, in case the watchdog took no sample meanwhile.
  Atomics.add(status, SLOT.step, 1);
  Atomics.store(status, SLOT.run, run);
  return result;
}

/**
 * Replaces the worker's program. Loading a server runs user code, so we supervise it and report the result.
 */
async function load(program: LoadableProgram, loadProgram: () => Promise<LoadedProgram>): Promise<void> {
  const earlier = loaded;
  loaded = earlier?.replace?.(program) ?? null;
  if (loaded !== null) return;
  earlier?.close?.();
  if (program.isServerModule !== true) {
    loaded = await loadProgram();
    return;
  }
  forwardOutput("stdout");
  forwardOutput("stderr");
  process.chdir = changeDirectory;
  // Let the thread exit, as a process would, if the module awaits a promise that never settles.
  parentPort?.unref();
  try {
    loaded = await whileWatched(loadProgram);
    report({ kind: "result", result: { run: null } });
  } catch (error) {
    if (error instanceof NeedsIsolation) {
      report({ kind: "needs-isolation", message: error.message });
    } else {
      reportFailure(error);
    }
  } finally {
    parentPort?.ref();
  }
}

/**
 * Forwards output immediately. Node's own forwarding needs the worker's event loop, so output would arrive
 * after the result, or never.
 */
function forwardOutput(stream: "stdout" | "stderr"): void {
  process[stream].write = (chunk: string | Uint8Array, ...rest: readonly unknown[]): boolean => {
    report({ kind: "output", stream, chunk });
    const callback = rest.at(-1);
    if (typeof callback === "function") process.nextTick(callback);
    return true;
  };
}

/**
 * Asks the main thread to change directory, because a worker cannot. Resolves a relative path against the
 * initial directory. The current directory would be wrong: all nodes share it, so another node may already
 * have changed it.
 */
function changeDirectory(target: string): void {
  startDirectory ??= process.cwd();
  const path = resolve(startDirectory, target);
  // Check access first, so that an invalid directory throws in the node's own thread.
  accessSync(`${path}/`, constants.X_OK);
  reportAndBlock({ kind: "chdir", path });
}

function callService<Result>(method: string, ...args: readonly unknown[]): Result {
  const { results }: WorkerData = workerData;
  reportAndBlock({ kind: "call", method, args });
  return receiveMessageOnPort(results)?.message;
}

function reportAndBlock(message: BlockingReport): void {
  const { status }: WorkerData = workerData;
  Atomics.store(status, SLOT.isBlocked, 1);
  report(message);
  // Loop, because the notification for the previous report may arrive late.
  while (Atomics.load(status, SLOT.isBlocked) === 1) Atomics.wait(status, SLOT.isBlocked, 1);
}

function reportFailure(error: unknown): void {
  const message = error instanceof Error ? error.message : String(error);
  if (error instanceof WorkloadError) report({ kind: "failed", message, culprit: "workload" });
  else if (error instanceof LoadError) report({ kind: "failed", message, culprit: "load" });
  else report({ kind: "failed", message, culprit: error instanceof InvalidValue ? "program" : "unknown" });
}

async function record(config: RecordingConfig, request: RecordingRequest): Promise<readonly Execution[]> {
  const recorder = new Recorder();
  const createNodes = await loaded?.prepareRecording?.(config.options, recorder);
  if (createNodes === undefined) return [];
  return recordExecutions(recorder, request, ({ signal, trace }) =>
    simulate(
      { ...config, signal: AbortSignal.any([signal, controller.signal]), trace, omitsSourceLines: false },
      createNodes,
    ),
  );
}

function endRun(run: RunEnd): RunEnd {
  const { options, seed, files, ioReach = "none", stopReason, wallClockDay } = run;
  sendEvents();
  return encodeTestCase({ options, seed, files, ioReach, stopReason, wallClockDay });
}

/**
 * Sends the remaining events and a stack trace. The V8 inspector interrupts the running code to call this
 * function, so the stack shows where the node is stuck.
 */
function sendLastWords(limitSeconds: number): void {
  loaded?.cleanUpRun?.();
  const workloadError = explainStuckWorkload(limitSeconds);
  if (workloadError !== null) {
    reportFailure(workloadError);
    return;
  }
  const frames = loaded?.describeStack() ?? [];
  sendEvents();
  report({ kind: "last-words", frames });
}

/**
 * Makes this thread a worker. Call it once.
 *
 * @param loadProgram - calls the `worker.ts` of the program's language
 */
export function serveJobs<Program extends LoadableProgram, Job extends TestCase, Note, Summary>(
  loadProgram: (program: Program, dataDirectory?: string) => Promise<LoadedProgram>,
  perform: PerformJob<Job, Note, Summary>,
): void {
  const { status }: WorkerData = workerData;
  Atomics.store(status, SLOT.threadId, getThreadId());
  publishRunningCall(status.subarray(SLOT.workloadCall));
  publishSlowProcess(status.subarray(SLOT.slowProcess));
  Reflect.set(globalThis, LAST_WORDS_FUNCTION, sendLastWords);
  // Publish off-heap memory use for the watchdog, because V8's limit covers only the heap.
  setInterval(() => {
    status[SLOT.externalMegabytes] = process.memoryUsage().external / 2 ** 20 + sumTrackedMegabytes();
  }, REPORT_INTERVAL_MS).unref();

  let loading: Promise<LoadableProgram> | null = null;
  const serve = async (job: Job, hasService: boolean): Promise<void> => {
    controller = new AbortController();
    try {
      if (loading === null) throw new Error("serveJobs: the worker has no program");
      const context = {
        directory,
        program: await loading,
        signal: controller.signal,
        simulate,
        stream,
        streamUntilRealIo,
        record,
        sendLogFile: (node: string, text: string) => report({ kind: "log-file", node, text }),
        notify: createNotifier(),
        callService: hasService ? callService : null,
      };
      const { run, summary } = await perform(decodeTestCase(job), context);
      report({ kind: "result", result: { run: run === null ? null : endRun(run), summary } });
    } catch (error) {
      reportFailure(error);
    }
    unsentEvents = [];
  };
  parentPort?.on("message", (request: Request<Job, Program>) => {
    if (request.kind !== "abort") {
      startDirectory = null;
      setCopyRoot(request.copyRoot);
    }
    if (request.kind === "load") {
      directory = request.directory;
      const { program, dataDirectory } = request;
      loading = load(program, () => loadProgram(program, dataDirectory)).then(() => program);
    }
    if (request.kind === "abort") controller.abort(request.reason);
    if (request.kind === "job") void serve(request.job, request.hasService);
  });
}

/** The main thread's handle on a worker: gives it jobs, and ends it if a node exceeds a limit. */

import { MessageChannel, threadId, Worker } from "node:worker_threads";
import { InvalidValue, type RealTimeNeed, WorkloadError } from "@gossip-glomers/engine";
import { explainStop, type StopCause, Watchdog } from "@gossip-glomers/engine/watchdog";
import type { TraceEvent } from "@gossip-glomers/trace";
import { isBeingDebugged } from "../debugger.ts";
import { LoadError, NeedsIsolation } from "../load-errors.ts";
import type { LoadableProgram } from "../loadable-program.ts";
import { readProcessMegabytes } from "../process/memory.ts";
import { realTimers } from "../real-timers.ts";
import { SAMPLE_INTERVAL_MS, ThreadTimer } from "../thread-timer.ts";
import { getCopyRoot } from "./current-copy.ts";
import { decodeBatch } from "./event-batch.ts";
import { interruptWorker } from "./interrupt-worker.ts";
import { getRunSeconds, type WorkerLimits } from "./limits.ts";
import {
  type BlockingReport,
  decodeTestCase,
  encodeTestCase,
  type JobResult,
  type JobService,
  LAST_WORDS_FUNCTION,
  type Output,
  type Report,
  type Request,
  SLOT,
  type TestCase,
  type WorkerData,
} from "./worker-protocol.ts";

/** How long a stuck worker gets to send its stack and its last events. */
const LAST_WORDS_TIMEOUT_MS = 3_000;

/**
 * Raised from V8's default of 16 MB per worker. Short-lived messages would fill 16 MB many times a second.
 */
const YOUNG_GENERATION_MEGABYTES = 96;

const EARLY_EXIT =
  "the process exited before there was a verdict, perhaps because a module called process.exit";

const ERROR_CLASSES = {
  workload: WorkloadError,
  load: LoadError,
  program: InvalidValue,
  unknown: Error,
} as const;

const TOO_SLOW: RealTimeNeed = {
  cause: "budget",
  reason: "Virtual time did not finish the run within its limit.",
};

export interface JobListener<Note> {
  /** Receives the events of the job's final run. */
  onEvent(event: TraceEvent): void;
  /** Receives a node's full log if the log is too long for the trace. */
  onLogFile?(node: string, text: string): void;
  onNote(note: Note): void;
  /** Whether to drop what a server prints. */
  readonly mutesOutput?: boolean;
}

export interface WorkerOptions {
  /** The worker's entry module. It must call `serveJobs`. */
  readonly url: URL;
  readonly limits: WorkerLimits;
  /** The command's working directory. */
  readonly directory: string;
}

let workerCount = 0;

export class SimulationWorker {
  /** `interruptWorker` finds the thread by this name, so it must be unique in the process. */
  readonly #name = `glomers worker ${threadId}.${++workerCount}.`;
  readonly #status = new Int32Array(
    new SharedArrayBuffer(Object.keys(SLOT).length * Int32Array.BYTES_PER_ELEMENT),
  );
  readonly #limits: WorkerLimits;
  readonly #thread: Worker;
  readonly #results = new MessageChannel();
  #program: LoadableProgram | null = null;
  #hasEnded = false;

  constructor({ url, limits }: WorkerOptions) {
    this.#limits = limits;
    const workerData: WorkerData = { status: this.#status, results: this.#results.port2 };
    this.#thread = new Worker(url, {
      name: this.#name,
      workerData,
      transferList: [workerData.results],
      // This differs from the default under Jest, where a test sets variables on a copy of `process`.
      env: { ...process.env },
      // The flags of this process, such as --input-type or --import, are not meant for the worker.
      execArgv: [],
      resourceLimits: {
        maxOldGenerationSizeMb: limits.memoryMegabytes,
        maxYoungGenerationSizeMb: YOUNG_GENERATION_MEGABYTES,
      },
    });
    // Handle errors between jobs, when there is no other listener. `unref` is safe, because the watchdog's
    // timer keeps the process alive during a job.
    this.#thread.on("error", () => this.end()).on("exit", () => this.end());
    this.#thread.unref();
  }

  /**
   * Loads a program. Call this before the first job, or between jobs to replace the program. It waits for the
   * worker only if the program is a server module, because loading a module runs its code.
   *
   * @throws {InvalidValue} if that module throws, or lacks an export
   * @throws {NeedsIsolation} if it cannot be evaluated twice
   * @throws {Error} if it exits or exceeds a limit
   */
  async load(program: LoadableProgram, directory: string, dataDirectory?: string): Promise<void> {
    if (program === this.#program) return;
    this.#program = program;
    this.#send({ kind: "load", program, directory, dataDirectory, copyRoot: getCopyRoot() });
    if (program.isServerModule !== true) return;
    // Buffer the module's output, and print it only if loading fails. After a successful load, each node
    // prints the same output anyway.
    const outputs: Output[] = [];
    const listener = (report: Report<unknown, unknown>): void => {
      if (report.kind === "output") outputs.push(report);
    };
    this.#thread.on("message", listener);
    try {
      const resultOrCause = await this.#supervise(Number.POSITIVE_INFINITY);
      if (!("run" in resultOrCause)) throw new Error(describeStop(resultOrCause, "the module", []));
    } catch (error) {
      this.end();
      if (!(error instanceof NeedsIsolation)) for (const output of outputs) print(output);
      throw error;
    } finally {
      this.#thread.off("message", listener);
      this.#thread.unref();
    }
  }

  get program(): LoadableProgram | null {
    return this.#program;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  end(): void {
    this.#hasEnded = true;
    void this.#thread.terminate();
  }

  /** Also waits for the I/O that the worker has started. */
  async endAndWait(): Promise<void> {
    this.#hasEnded = true;
    await this.#thread.terminate();
  }

  /** If a node exceeds a limit, this ends the worker, and the result is a crashed run. */
  async perform<Note, Summary>(
    job: TestCase,
    { onEvent, onLogFile, onNote, mutesOutput = false }: JobListener<Note>,
    signal: AbortSignal | undefined,
    service?: JobService,
  ): Promise<JobResult<Summary>> {
    const listener = (report: Report<Note, Summary>): void => {
      if (report.kind === "note") onNote(report.note);
      if (report.kind === "log-file") onLogFile?.(report.node, report.text);
      if (report.kind === "output" && !mutesOutput) print(report);
      if (report.kind !== "events") return;
      // Acknowledge the batch on the next event loop iteration, because Node handles no signals while
      // messages keep arriving.
      realTimers.setImmediate(() => {
        Atomics.sub(this.#status, SLOT.pendingBatches, 1);
        Atomics.notify(this.#status, SLOT.pendingBatches);
      });
      for (const event of decodeBatch(report.batch)) onEvent(event);
    };
    const abort = (): void => this.#send({ kind: "abort", reason: describeReason(signal?.reason) });
    const hasService = service !== undefined;
    this.#send({ kind: "job", job: encodeTestCase(job), hasService, copyRoot: getCopyRoot() });
    if (signal?.aborted === true) abort();
    signal?.addEventListener("abort", abort);
    this.#thread.on("message", listener);
    try {
      const resultOrCause = await this.#supervise<Summary>(
        getRunSeconds(this.#limits, job.options),
        signal,
        service,
      );
      if ("run" in resultOrCause) {
        const { run } = resultOrCause;
        return { ...resultOrCause, run: run === null ? null : decodeTestCase(run) };
      }
      // A limit was exceeded. The node whose step began last is named in the report.
      const node = job.options.nodes[Atomics.load(this.#status, SLOT.node)];
      // A worker that ran out of heap has already ended, and cannot be asked for its stack.
      const frames = this.#hasEnded ? [] : await this.#collectLastWords().finally(() => this.end());
      const reason = describeStop(resultOrCause, node, frames, this.#program?.stuckAdvice);
      if (resultOrCause.kind === "workload") throw new WorkloadError(reason);
      // If the run exceeded its time limit but no single step did, the simulation was just too slow. Ask for
      // a real-time run.
      const realTimeNeed = resultOrCause.kind === "run" ? TOO_SLOW : undefined;
      const crash = { reason, isNodesFault: true, hasExceededLimit: true, realTimeNeed };
      return {
        run: { options: job.options, seed: job.seed, files: [], stopReason: { kind: "crash", crash } },
      };
    } finally {
      signal?.removeEventListener("abort", abort);
      this.#thread.off("message", listener);
      this.#thread.unref();
    }
  }

  #unblock(report: BlockingReport, service: JobService | undefined): void {
    if (report.kind === "chdir") process.chdir(report.path);
    else this.#results.port1.postMessage(service?.[report.method]?.(...report.args));
    Atomics.store(this.#status, SLOT.isBlocked, 0);
    Atomics.notify(this.#status, SLOT.isBlocked);
  }

  #send(request: Request): void {
    this.#thread.postMessage(request);
  }

  /**
   * Waits for the first of these, and then stops listening:
   *
   * - The worker reports a result. Resolves with it.
   * - The watchdog finds a limit exceeded, or V8 ends the worker for lack of heap. Resolves with the cause.
   * - The worker reports a failure, exits, or dies of any other error. Rejects.
   * - A function of `service` throws. Rejects with its error.
   */
  #supervise<Summary>(
    runSeconds: number,
    signal?: AbortSignal,
    service?: JobService,
  ): Promise<JobResult<Summary> | StopCause> {
    const limits = { ...this.#limits, runSeconds, workloadSeconds: this.#limits.stepSeconds };
    // A thread that is paused at a breakpoint is not stuck.
    const watchdog = new Watchdog(isBeingDebugged() ? {} : limits);
    const threadTimer = new ThreadTimer();
    return new Promise((resolve, reject) => {
      const stopListening = (): void => {
        realTimers.clearInterval(watchdogTimer);
        this.#thread.off("message", onReport).off("error", onError).off("exit", onExit);
      };
      const finish = (resultOrCause: JobResult<Summary> | StopCause): void => {
        stopListening();
        resolve(resultOrCause);
      };
      const onBlocked = (report: BlockingReport): void => {
        try {
          this.#unblock(report, service);
        } catch (error) {
          stopListening();
          this.end();
          reject(error);
        }
      };
      const onReport = (report: Report<unknown, Summary>): void => {
        if (report.kind === "result") finish(report.result);
        if (report.kind === "chdir" || report.kind === "call") onBlocked(report);
        if (report.kind === "needs-isolation") onError(new NeedsIsolation(report.message));
        if (report.kind !== "failed") return;
        this.end();
        onError(new ERROR_CLASSES[report.culprit](report.message));
      };
      const onExit = (): void => onError(new Error(EARLY_EXIT));
      const onError = (error: Error): void => {
        stopListening();
        const isOutOfMemory = "code" in error && error.code === "ERR_WORKER_OUT_OF_MEMORY";
        if (isOutOfMemory) resolve({ kind: "memory", megabytes: this.#limits.memoryMegabytes });
        else reject(error);
      };
      // A busy worker sends no messages, so its progress is sampled from shared memory.
      const watchdogTimer = realTimers.setInterval(() => {
        const slowPid = Atomics.load(this.#status, SLOT.slowProcess);
        const slowMegabytes = slowPid === 0 ? 0 : readProcessMegabytes(slowPid);
        const cause = watchdog.check({
          usedMs: threadTimer.measure(Atomics.load(this.#status, SLOT.threadId), slowPid),
          step: Atomics.load(this.#status, SLOT.step),
          run: Atomics.load(this.#status, SLOT.run),
          workloadCall: Atomics.load(this.#status, SLOT.workloadCall),
          externalMegabytes: Atomics.load(this.#status, SLOT.externalMegabytes),
          residentMegabytes: process.memoryUsage.rss() / 2 ** 20 + slowMegabytes,
          isAborted: signal?.aborted === true,
        });
        if (cause !== null) finish(cause);
      }, SAMPLE_INTERVAL_MS);
      this.#thread.on("message", onReport).on("error", onError).on("exit", onExit);
    });
  }

  /**
   * Interrupts a stuck worker, which then sends its "last words": its remaining events and the node's stack.
   * Returns the stack, which is empty if the worker exits or does not respond in time.
   *
   * @throws {WorkloadError} if the worker is stuck in the workload's code, and not in a node
   */
  async #collectLastWords(): Promise<readonly string[]> {
    let timer: NodeJS.Timeout | undefined;
    const frames = new Promise<readonly string[]>((resolve, reject) => {
      timer = realTimers.setTimeout(resolve, LAST_WORDS_TIMEOUT_MS, []);
      this.#thread.once("exit", () => resolve([]));
      this.#thread.on("message", (report: Report<unknown, unknown>) => {
        if (report.kind === "last-words") resolve(report.frames);
        if (report.kind === "failed" && report.culprit === "workload")
          reject(new WorkloadError(report.message));
      });
    });
    // `frames` may reject while `interruptWorker` is awaited, which would count as an unhandled rejection.
    frames.catch(() => {});
    const disconnect = await interruptWorker(
      this.#name,
      `${LAST_WORDS_FUNCTION}(${this.#limits.stepSeconds})`,
    );
    try {
      return await frames;
    } finally {
      realTimers.clearTimeout(timer);
      disconnect();
    }
  }
}

/** @param frames - the node's stack, innermost first; empty if that is unknown */
function describeStop(
  cause: StopCause,
  node: string | undefined,
  frames: readonly string[],
  stuckAdvice?: string,
): string {
  const [problem, advice] = explainStop(cause, node);
  const stack = frames.length === 0 ? [] : ["It was running:", ...frames.map((frame) => `  at ${frame}`)];
  const languageAdvice = cause.kind === "step" && stuckAdvice !== undefined ? [stuckAdvice] : [];
  return [problem, ...stack, advice, ...languageAdvice].join("\n");
}

function print({ stream, chunk }: Output): void {
  process[stream].write(chunk);
}

function describeReason(reason: unknown): string {
  return reason instanceof Error ? reason.message : String(reason);
}

/**
 * Decides when a thread that runs a user's code has exceeded a limit. A stuck thread sends no messages, so
 * another thread samples its status from shared memory, and acts on the decision.
 */
import { StallDetector } from "./stall-detector.ts";
import type { StopCause } from "./stop-cause.ts";

/** After an interruption, a step gets this long to finish. */
const INTERRUPT_GRACE_MS = 500;

/** A limit that is left out does not apply. */
export interface WatchdogLimits {
  readonly stepSeconds?: number;
  readonly runSeconds?: number;
  /** The time limit for a single call to a workload function. */
  readonly workloadSeconds?: number;
  readonly memoryMegabytes?: number;
}

export interface Sample {
  /** The time that the thread has used since the previous sample. */
  readonly usedMs: number;
  /** Changes with every step of a node. */
  readonly step: number;
  /** Identifies the run that is being simulated. 0 if there is none. */
  readonly run: number;
  /** Identifies the running call to a function of the workload. 0 if there is none. */
  readonly workloadCall: number;
  readonly externalMegabytes?: number;
  /**
   * The resident memory of this process. If the thread is waiting for a node's process, includes that process
   * too.
   */
  readonly residentMegabytes?: number;
  readonly isAborted?: boolean;
}

export class Watchdog {
  readonly #limits: Required<WatchdogLimits>;
  readonly #step: StallDetector;
  readonly #run: StallDetector;
  readonly #workloadCall: StallDetector;
  readonly #interruptedStep = new StallDetector(INTERRUPT_GRACE_MS);
  /** The first sample of the current step. */
  #stepStart: Sample | null = null;

  constructor(limits: WatchdogLimits) {
    this.#limits = {
      stepSeconds: Number.POSITIVE_INFINITY,
      runSeconds: Number.POSITIVE_INFINITY,
      workloadSeconds: Number.POSITIVE_INFINITY,
      memoryMegabytes: Number.POSITIVE_INFINITY,
      ...limits,
    };
    this.#step = new StallDetector(this.#limits.stepSeconds * 1000);
    this.#run = new StallDetector(this.#limits.runSeconds * 1000);
    this.#workloadCall = new StallDetector(this.#limits.workloadSeconds * 1000);
  }

  /** Returns null while the thread may go on. */
  check(sample: Sample): StopCause | null {
    const { usedMs } = sample;
    const run = sample.run === 0 ? null : sample.run;
    const step = run === null ? null : sample.step;
    // Watch the workload even when no run is active, because judging a history also calls it.
    const workloadCall = sample.workloadCall === 0 ? null : sample.workloadCall;

    // Every detector must see every sample.
    const isWorkloadStuck = this.#workloadCall.observe(workloadCall, usedMs);
    const isStepStuck = this.#step.observe(step, usedMs);
    const isRunStuck = this.#run.observe(run, usedMs);
    const isGraceOver = this.#interruptedStep.observe(step, usedMs);
    const megabytes = this.#estimateMemory(sample);

    const { stepSeconds, runSeconds, workloadSeconds, memoryMegabytes } = this.#limits;
    if (isWorkloadStuck) return { kind: "workload", seconds: workloadSeconds };
    if (run === null) return null;
    if (megabytes > memoryMegabytes) return { kind: "memory", megabytes: memoryMegabytes };
    if (isStepStuck) return { kind: "step", seconds: stepSeconds };
    if (isRunStuck) return { kind: "run", seconds: runSeconds };
    if (isGraceOver && sample.isAborted === true) return { kind: "interrupted" };
    return null;
  }

  /**
   * A worker can measure its own memory only between steps. During a step, use the growth of the process as
   * an estimate.
   */
  #estimateMemory(sample: Sample): number {
    if (sample.run !== this.#stepStart?.run || sample.step !== this.#stepStart.step) this.#stepStart = sample;
    const growth = (sample.residentMegabytes ?? 0) - (this.#stepStart.residentMegabytes ?? 0);
    return Math.max(sample.externalMegabytes ?? 0, growth);
  }
}

/** Decides when a guest worker has exceeded a limit, from samples of its status that arrive at a fixed rate. */
import type { GuestLimits, StopCause } from "./limits.ts";

export const SAMPLE_INTERVAL_MS = 50;

/** After an interruption, a step gets this long to finish. */
const INTERRUPT_GRACE_MS = 500;

export interface Sample {
  /** Changes with every step of a node. */
  readonly step: number;
  /** Identifies the run that is being simulated. 0 if there is none. */
  readonly run: number;
  /** Identifies the running call to a function of the workload. 0 if there is none. */
  readonly workloadCall: number;
  readonly externalMegabytes: number;
  /** The resident memory of the whole process. */
  readonly residentMegabytes: number;
  readonly isAborted: boolean;
}

/** Time is counted in samples, so that a suspended process or a sleeping laptop exceeds no limit. */
export class Watchdog {
  readonly #limits: GuestLimits;
  readonly #runSeconds: number;
  /** The first sample of the current step. */
  #stepStart: Sample | null = null;
  #stepMs = 0;
  #runMs = 0;
  #workloadCall = 0;
  #workloadCallMs = 0;

  constructor(limits: GuestLimits, runSeconds: number) {
    this.#limits = limits;
    this.#runSeconds = runSeconds;
  }

  /** Returns null while the worker may go on. */
  check(sample: Sample): StopCause | null {
    return this.#checkWorkload(sample) ?? this.#checkNodes(sample);
  }

  /** Unlike the nodes, the workload also runs while a history is judged. */
  #checkWorkload({ workloadCall }: Sample): StopCause | null {
    const isSameCall = workloadCall !== 0 && workloadCall === this.#workloadCall;
    this.#workloadCall = workloadCall;
    this.#workloadCallMs = isSameCall ? this.#workloadCallMs + SAMPLE_INTERVAL_MS : 0;
    const { stepSeconds } = this.#limits;
    return this.#workloadCallMs >= stepSeconds * 1000 ? { kind: "workload", seconds: stepSeconds } : null;
  }

  #checkNodes(sample: Sample): StopCause | null {
    const isSameRun = sample.run !== 0 && sample.run === this.#stepStart?.run;
    const isSameStep = isSameRun && sample.step === this.#stepStart?.step;
    const stepStart = isSameStep ? (this.#stepStart ?? sample) : sample;
    this.#stepStart = stepStart;
    this.#runMs = isSameRun ? this.#runMs + SAMPLE_INTERVAL_MS : 0;
    this.#stepMs = isSameStep ? this.#stepMs + SAMPLE_INTERVAL_MS : 0;
    if (!isSameRun) return null;

    const { stepSeconds, memoryMegabytes } = this.#limits;
    // A worker measures its own memory only between steps. Within one, the growth of the process stands in.
    const growth = sample.residentMegabytes - stepStart.residentMegabytes;
    if (Math.max(sample.externalMegabytes, growth) > memoryMegabytes) {
      return { kind: "memory", megabytes: memoryMegabytes };
    }
    if (this.#stepMs >= stepSeconds * 1000) return { kind: "step", seconds: stepSeconds };
    if (this.#runMs >= this.#runSeconds * 1000) return { kind: "run", seconds: this.#runSeconds };
    if (sample.isAborted && this.#stepMs >= INTERRUPT_GRACE_MS) return { kind: "interrupted" };
    return null;
  }
}

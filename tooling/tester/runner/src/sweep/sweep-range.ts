/** Describes the space of runs from which a sweep draws. */
import type { Subject, TestOptions } from "@gossip-glomers/engine";
import type { LatencyDistribution } from "@gossip-glomers/simulator";

/** The faults that a sweep can inject. */
export const SWEEP_FAULTS = [
  "partition",
  "one-way",
  "pause",
  "kill",
  "loss",
  "duplicate",
  "reorder",
  "slow",
  "straggle",
  "power-loss",
  "clock",
] as const;

export type SweepFault = (typeof SWEEP_FAULTS)[number];

/**
 * These faults are off by default. The challenges allow a solution to keep its data in memory and trust its
 * clock. Most solutions do, so these faults would fail them unfairly.
 */
export const OPT_IN_FAULTS: readonly SweepFault[] = ["kill", "power-loss", "clock"];

/** The space of runs. Each seed picks one value from each list, and a subset of the faults. */
export interface SweepRange {
  /** The value of `-w`: a name, or the path of a file. */
  readonly workload: string;
  readonly subject: Subject;
  /** Whether the subject runs in virtual time and has goroutines or threads to preempt. */
  readonly isPreemptible?: boolean;
  /**
   * Enables the bug-finding heuristics: early seeds use several nodes, and virtual-time runs get a main fault
   * and often use `--aim`. `simulate` leaves this off, because users' tests depend on specific seeds.
   */
  readonly isTargeted?: boolean;
  readonly nodeCounts: readonly number[];
  /** Whether `testArguments` names the nodes, in which case the counts do not apply. */
  readonly hasNamedNodes?: boolean;
  readonly faults: readonly SweepFault[];
  readonly maxLoss: number;
  readonly latenciesMs: readonly number[];
  readonly distributions: readonly LatencyDistribution[];
  readonly rates: readonly number[];
  readonly timeLimitSeconds: number;
  /** If set, virtual time waits this long. By default, the recovery is as in `glomers test`. */
  readonly recoverySeconds?: number;
  /** Arguments of `glomers test` for every run. These options are never randomized. */
  readonly testArguments: readonly string[];
}

/** The options that a draw sets, on top of a cluster's base options. */
export type Changes = { -readonly [name in keyof TestOptions]?: TestOptions[name] };

/**
 * Seeds up to this one are *early seeds*. They avoid single-node clusters, which most faults cannot affect,
 * so that a short sweep does not waste its few runs.
 */
export const LAST_EARLY_SEED = 8;

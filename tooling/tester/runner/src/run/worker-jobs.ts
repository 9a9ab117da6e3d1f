/** The jobs that commands give to a simulation worker. Everything here survives `structuredClone`. */
import type { ReportedMetrics } from "@gossip-glomers/challenges";
import type { RunConfig } from "@gossip-glomers/engine";
import type { RecordingRequest } from "@gossip-glomers/host/worker/record-run";
import type { Progress } from "@gossip-glomers/simulator";
import type { Execution, Nanoseconds } from "@gossip-glomers/trace";
import type { Availability } from "./availability.ts";
import type { TestCase } from "./test.ts";

export type Job = RunJob | ExploreJob | RecordJob;

/** The part of a job that the worker needs to judge a run. */
export interface JudgedJob extends TestCase {
  readonly mayShareState: boolean;
}

export interface RunJob extends JudgedJob {
  /** In a `screen` job, the worker also judges the run, and omits the events if the run passes. */
  readonly kind: "run" | "screen";
  readonly endsEarly: boolean;
  readonly omitsSourceLines: boolean;
  readonly baseline?: RunConfig["baseline"];
  readonly maxMessages: RunConfig["maxMessages"];
  readonly maxEvents: RunConfig["maxEvents"];
  readonly budget: RunConfig["budget"];
  readonly stopsAtRealIo: boolean;
  readonly reportsProgress: boolean;
}

export interface ExploreJob extends JudgedJob {
  readonly kind: "explore";
  readonly limits: ExploreLimits;
  readonly omitsSourceLines: boolean;
}

export interface RecordJob extends TestCase {
  readonly kind: "record";
  readonly request: RecordingRequest;
}

export type JobNote =
  | { readonly kind: "progress"; readonly progress: Progress }
  | { readonly kind: "explored"; readonly progress: ExploreProgress };

export interface JobSummary {
  readonly executions?: readonly Execution[];
  readonly passed?: PassedRun;
  readonly exploration?: Omit<ExploreResult<never>, "failure">;
}

export interface ExploreLimits {
  /** `steps` and `losses` limit each schedule. See `explore/schedule.ts` for their definitions. */
  readonly steps: number;
  readonly losses: number;
  /** Stop trying new schedules after this much real time. */
  readonly budgetMs: number;
}

export interface ExploreProgress {
  readonly states: number;
  readonly runs: number;
}

export interface ExploreResult<Run> extends ExploreProgress {
  /** All schedules with at most this many deviations were tried. Infinity if the search was exhaustive. */
  readonly deviations: number;
  /** Whether all scripted faults fired in some schedule. */
  readonly hasFiredFaults: boolean;
  /** Null if no schedule failed. */
  readonly failure: Run | null;
}

/**
 * A summary of a valid run, for sweeps. It is much cheaper to send from a worker thread than the full run.
 */
export interface PassedRun {
  readonly metrics: ReportedMetrics;
  readonly duration: Nanoseconds;
  /** The longest time between two operations. */
  readonly longestPause: Nanoseconds;
  /** The headline of the first warning of each kind. */
  readonly warnings: ReadonlyMap<string, string>;
  readonly availability: Availability | null;
}

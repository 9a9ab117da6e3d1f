/** The outcome of a run: a verdict, or a crash that left nothing to judge. */
import type { Anomaly, Validity } from "@gossip-glomers/checkers";
import type { Finding, Phrase } from "@gossip-glomers/diagnostics";
import type { FatalMistake } from "@gossip-glomers/simulator";
import type {
  DatumRecord,
  MachineLoad,
  Nanoseconds,
  Run,
  TraceEvent,
  TraceHeader,
} from "@gossip-glomers/trace";
import type { RealTimeNeed } from "../options/real-time-need.ts";
import type { StoredPart } from "../stored/stored-part.ts";
import type { Status } from "./status.ts";

export type RunOutcome = JudgedOutcome<RunResult> | CrashedOutcome;

/**
 * These two types omit the findings. Code that decides a verdict or a retry uses them, so it cannot read one.
 */
export type UnexplainedOutcome = JudgedOutcome<UnexplainedResult> | CrashedOutcome;
export type UnexplainedResult = Omit<RunResult, "findings">;

interface RecordedRun {
  readonly events: readonly TraceEvent[];
  /** The content of results.edn, in Maelstrom's format. */
  readonly results: DatumRecord;
}

interface JudgedOutcome<Result> extends RecordedRun {
  readonly kind: "judged";
  readonly judged: Result;
  /** Whether we delayed messages to test for a storm, and found none. */
  readonly hasDelayedMessages?: boolean;
}

interface CrashedOutcome extends RecordedRun {
  readonly kind: "crashed";
  readonly reason: string;
  /** A shorter `reason` that fits on one screen. It quotes less of the node's stderr. */
  readonly briefReason?: string;
  /** Tells different crashes apart, like the signature of a finding. */
  readonly signature?: string;
  /** Whether a node provably caused the crash. This rules out a busy machine as the cause. */
  readonly isNodesFault?: boolean;
  /** Whether a node's setup failed. Such a run terminates on its own, so repeating it is safe. */
  readonly hasSetupFailed?: boolean;
  /** Set if the run hit a limitation of virtual time, which is not the nodes' fault. */
  readonly realTimeNeed?: RealTimeNeed | undefined;
  /** Whether the nodes were in a storm when the run ended. */
  readonly isStorm?: boolean;
  /** Whether a watchdog ended the run for exceeding its time or memory limit. */
  readonly hasExceededLimit?: boolean;
  /** See `RunResult.wallClockDay`. */
  readonly wallClockDay?: string | undefined;
}

/** A judged run, with everything that reports and tests need. */
export interface RunResult {
  /** The workload, nodes, seed and options. */
  readonly header: TraceHeader;
  /** `crashed` if a node exited on its own. Even then, `valid` holds the history's verdict. */
  readonly status: Status;
  readonly valid: Validity;
  /** The content of results.edn. */
  readonly results: DatumRecord;
  /** Returns what went wrong, most serious first. Lazy, because it may index the whole trace. */
  readonly listAnomalies: () => readonly Anomaly[];
  /** Findings only explain the verdict. Decisions about the run use `listAnomalies`. */
  readonly findings: readonly Finding[];
  readonly run: Run;
  /**
   * Returns the bytes sent between servers, or null if only a history is available. results.edn does not
   * include this figure.
   */
  readonly countServerBytes: () => number | null;
  /** Null in virtual time. */
  readonly machineLoad: MachineLoad | null;
  /**
   * The start date of the virtual wall clock, as `YYYY-MM-DD`. Set only if a node read that clock. For a
   * failed run, some message must also appear to contain a timestamp.
   */
  readonly wallClockDay?: string | undefined;
  /** The time of the last event. */
  readonly duration: Nanoseconds;
  /** The message counts and latencies cover the run up to this time. Set if they exclude the final phase. */
  readonly figuresEnd?: Nanoseconds | undefined;
  /** The reason for which the run was aborted, or null if it completed. */
  readonly interrupted: string | null;
  /** Set if the run has no verdict because it was suspended. Its traffic and delays then prove nothing. */
  readonly wasSuspended?: boolean;
  /** Set if a late reply or a timeout was blamed on a busy machine. */
  readonly hasDelayFromLoad?: boolean;
  /** Set if a node's mistake has ended the run early. The verdict is about the run up to then. */
  readonly fatalMistake?: FatalMistake | undefined;
  /** The command line that repeats the run. */
  readonly again: string;
  /** The file that defines the workload, as the user typed it, if it is not built in. */
  readonly workloadFile?: string | null;
}

/** The progress of a run that has not ended yet. */
export interface RunProgress {
  /** The time of its latest operation, or null if it has stored none. */
  readonly elapsed: Nanoseconds | null;
}

/** The part of a result that live and stored runs have in common. */
export interface JudgedRun
  extends Pick<
    RunResult,
    | "header"
    | "run"
    | "valid"
    | "results"
    | "listAnomalies"
    | "findings"
    | "countServerBytes"
    | "workloadFile"
  > {
  /** The command line that repeats the run, if it is known. */
  readonly again: string | null;
  /** See `RunResult`. */
  readonly interrupted?: string | null;
  /** Set if Maelstrom ended before it stored a history. */
  readonly isAborted?: boolean;
  /** Set if the run is still in progress. */
  readonly progress?: RunProgress;
  /** The id of the challenge part for which the run was made, such as `3d`, if that is known. */
  readonly partId?: string | null;
  /** The challenge part that did not pass because of this run. */
  readonly part?: StoredPart | null;
  /**
   * Set if these results replace the stored ones, for example because the run was checked with other options.
   */
  readonly isRejudged?: true;
  /**
   * Says which settings were assumed for a stored run that does not record them. Omitted if there are none.
   */
  readonly assumed?: readonly Phrase[];
  /** Set if Maelstrom stored the history. `valid` is null if it stored no results. */
  readonly maelstrom?: { readonly valid: Validity | null; readonly failedAnalysis: readonly Phrase[] };
  /** The arguments of `maelstrom test`, if Maelstrom made the run and recorded them. */
  readonly maelstromArguments?: readonly string[] | null;
  /** The lines of each node's stderr, if the trace does not contain them. */
  readonly nodeLogs?: ReadonlyMap<string, readonly string[]>;
  /** The number of lines that each node wrote. `nodeLogs` keeps only the end of a very long log. */
  readonly nodeLogLengths?: ReadonlyMap<string, number> | undefined;
}

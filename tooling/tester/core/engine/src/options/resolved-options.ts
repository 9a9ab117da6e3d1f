/** The options of a test, once `read-options.ts` has parsed and resolved them. */
import type { FaultKind, PinnedNetwork, Script } from "@gossip-glomers/simulator";
import type { ValuesOf } from "./option.ts";
import type { callOptions, runOptions } from "./test-options.ts";

/** The code under test, with its arguments: a program that runs in real time, or a module in virtual time. */
export interface Subject {
  readonly kind: "bin" | "module";
  /** A path. For `bin`, it may also be a command line. */
  readonly file: string;
  readonly args: readonly string[];
  /** The shell build command. It runs only when the user typed the command line, never from a stored run. */
  readonly build?: string;
  /**
   * The nodes' environment variables. Only a real process also inherits the CLI's environment.
   */
  readonly env?: Readonly<Record<string, string>>;
}

type ParsedValues = ValuesOf<typeof runOptions> & Omit<ValuesOf<typeof callOptions>, "scriptFile">;

/** All options of a test, with defaults filled in. */
export interface TestOptions
  extends Omit<ParsedValues, "nemesis" | "faults" | "slowMs" | "script" | "finalPhase"> {
  readonly subject: Subject;
  /** The workload's name. */
  readonly workload: string;
  /** The file that defines the workload, as the user typed it. Null if the workload comes with glomers. */
  readonly workloadFile: string | null;
  readonly nodes: readonly string[];
  readonly nemesis: readonly "partition"[];
  readonly faults: readonly FaultKind[];
  readonly slowMs: ReadonlyMap<string, number>;
  /** Faults and operations at fixed times, from `--script` and `--at`. */
  readonly script: Script | null;
  readonly finalPhase: boolean;
  /** Set only in the shrinker's intermediate runs. It has no flag, so no command can repeat such a run. */
  readonly pinnedNetwork?: PinnedNetwork;
  /**
   * Shortens the recovery and the final reads, and leaves the main phase unchanged. A correct node may fail
   * such a run, and no command can repeat it. A sweep sets this to screen its seeds.
   */
  readonly hasShortEnding?: boolean;
  /**
   * Whether a sweep or `simulate` drew the random faults. Only some of their runs get each fault, so a run
   * need not inject all that it drew.
   */
  readonly hasDrawnFaults?: boolean;
  /** False if the latency is only a default, which `withDefaultLatency` may replace. */
  readonly isLatencyFixed: boolean;
  /** Whether `--recovery` was given. Read it through `hasFixedRecovery`. */
  readonly isRecoveryGiven: boolean;
  /** Warnings for the user, about options that are ignored or probably not what they meant. */
  readonly notes: readonly string[];
}

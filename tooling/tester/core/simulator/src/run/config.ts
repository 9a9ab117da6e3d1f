/** The input and the result of `runSimulation`. */
import type { Nanoseconds, NodeFaultEvent, Operation, TraceSink } from "@gossip-glomers/trace";
import type { Clock } from "../clock/clock.ts";
import type { TurnOptions } from "../generator/turns.ts";
import type { Host } from "../host/host.ts";
import type { Impairment } from "../network/message.ts";
import type { SimulatedNetwork } from "../network/simulated-network.ts";
import type { Jitter } from "../random/jitter.ts";
import type { Random } from "../random/random.ts";
import type { FaultKind } from "../vocabulary.ts";
import type { FatalMistake } from "./early-end.ts";
import type { WriteLogFile } from "./log-files.ts";
import type { Script } from "./script.ts";
import type { FinalStage, RecoveryProbe, Workload } from "./workload.ts";

/**
 * The parameters and the live components of one run. The clock and the host decide whether it runs in real or
 * in virtual time.
 */
export interface SimulationConfig {
  readonly workload: Workload;
  readonly nodes: readonly string[];
  /** Staggers the start of the nodes. By default, they all start at once. */
  readonly jitter?: Jitter | undefined;
  /** The number of client threads. Thread i sends its requests to node i mod n. */
  readonly concurrency: number;
  /** By default, threads take turns as in Jepsen. */
  readonly turns?: TurnOptions;
  /** Operations per second, over all threads. With 0, only the final operations run. */
  readonly rate: number;
  /** The duration of the main phase, counted from its first operation. */
  readonly timeLimit: Nanoseconds;
  /**
   * Random partitions (MAELSTROM.md section 6). The time between a start and a stop, or a stop and a start,
   * is uniform in [0, 2·interval).
   */
  readonly partitions?: { readonly interval: Nanoseconds };
  /**
   * Random faults that Maelstrom does not have. Each kind is timed independently, in the same way as
   * partitions.
   */
  readonly faults?: { readonly kinds: readonly FaultKind[]; readonly interval: Nanoseconds };
  /**
   * Whether each random fault waits for an event on some node, and then targets that node. See
   * aimed-faults.ts.
   */
  readonly isAimed?: boolean;
  /** Whether random partitions follow each other without a pause. See moving-cut.ts. */
  readonly isCutMoving?: boolean;
  /** Whether random stragglers, kills and power losses last only a moment. See brief-faults.ts. */
  readonly hasBriefFaults?: boolean;
  /**
   * The maximum number of nodes that may be down at once. Further kills are skipped. By default, there is no
   * limit.
   */
  readonly maxDown?: number;
  /**
   * Whether faults behave exactly as on Maelstrom. A random partition may then cut no link, and a restarted node
   * gets `init`, but not the workload's setup.
   */
  readonly maelstromCompat?: boolean;
  /** Random message faults, active from the first operation until the recovery phase. */
  readonly impairment?: Impairment;
  /** Faults, and optionally operations, at fixed times. */
  readonly script?: Script;
  /** A scripted kill is skipped if its event does not occur within this time. By default, it keeps waiting. */
  readonly maxTriggerWait?: Nanoseconds;
  /** The quiet period before the final operations. Defaults to Maelstrom's 10 s. */
  readonly recovery?: Nanoseconds;
  /** Whether the recovery period ends early if the nodes keep sending messages. */
  readonly hasShortRecovery?: boolean;
  /** Replaces the workload's final operations. Each node that has no client thread gets one for this phase. */
  readonly finalPhase?: FinalPhaseConfig;
  /** Whether waiting costs time. If so, the recovery is probed from its start. */
  readonly isRealTime?: boolean;
  readonly clock: Clock;
  readonly network: SimulatedNetwork;
  readonly host: Host;
  /** The parent of the random streams for the workload and the faults. */
  readonly random: Random;
  /** Receives operations, logs and node faults as they happen. The network writes its own events. */
  readonly trace: TraceSink;
  /** Receives a node's full log if the log is too long for the trace. */
  readonly writeLogFile?: WriteLogFile | undefined;
  /** Interrupts the run: operations in flight complete as `info`, and the nodes are killed. */
  readonly signal?: AbortSignal;
  /** Whether a node's fatal mistake interrupts the run, just like `signal`. See early-end.ts. */
  readonly endsAtFatalMistake?: boolean;
  readonly observer?: Observer;
  /**
   * Awaited before the first operation. Parallel runs use this barrier so that timing begins only after every
   * run has started its nodes.
   */
  readonly ready?: () => Promise<void>;
}

interface FinalPhaseConfig {
  /** The stages run in sequence. */
  readonly stages: readonly FinalStage[];
  /** The recovery period ends early once this probe returns true. */
  readonly probe?: RecoveryProbe | undefined;
  /** By default, the network's latency drops from the recovery phase on. */
  readonly keepsLatency?: boolean;
}

/** Receives progress reports. An observer cannot affect the run. */
export interface Observer {
  /** Called about once a second while operations run. */
  progress?(progress: Progress): void;
  /** Receives a status line, such as "Waiting for recovery...". */
  log?(line: string): void;
}

/** A snapshot of a run. `ok`, `fail` and `info` count the completed client operations. */
export interface Progress {
  /** The time since the run began. */
  readonly elapsed: Nanoseconds;
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
  readonly inFlight: number;
  /** Whether a partition is active. */
  readonly partitioned: boolean;
}

/** The result of a run that reached its main phase or was interrupted. */
export interface SimulationResult {
  /** All invocations and completions, in index order. */
  readonly history: readonly Operation[];
  /** The nodes' protocol violations and exits, in the order in which they were noticed. */
  readonly faults: readonly NodeFaultEvent[];
  /** Whether the abort signal ended the run. */
  readonly interrupted: boolean;
  /** Set if the run ended early because of a node's mistake. */
  readonly fatalMistake?: FatalMistake;
}

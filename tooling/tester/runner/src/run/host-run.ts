/** The configuration and result types of `runOnHost`. */
import type { MachineLoad, RunConfig, RunOutcome } from "@gossip-glomers/engine";
import type { IoReach } from "@gossip-glomers/host/simulation/io-reach";
import type { SavedFile } from "@gossip-glomers/trace";

/** The engine's `RunConfig` without the fields that depend on the kind of subject. */
export interface BaseRunConfig extends Omit<RunConfig, "environment" | "machineLoad" | "mayShareState"> {
  /** Whether to skip recording the source line that sent each message. */
  readonly omitsSourceLines: boolean;
  /**
   * Whether to discard a server's `console` output. This keeps a repeated run from printing the same output
   * again.
   */
  readonly mutesOutput?: boolean;
  /**
   * Whether to stop a server's run as soon as a node starts I/O outside the simulation. The run is then
   * marked as needing real time.
   */
  readonly stopsAtRealIo?: boolean;
  /**
   * Called if the run restarts with the subject's `fallback`. All events reported so far belong to the
   * `abandoned` run.
   */
  readonly onRestart?: (abandoned: RunOutcome) => void;
}

export interface HostRun {
  readonly outcome: RunOutcome;
  /** Null in virtual time, which the machine's load does not affect. */
  readonly machineLoad: MachineLoad | null;
  /** The files that the nodes left, with their paths in the run's folder. */
  readonly files: readonly SavedFile[];
  /** Known only in virtual time. */
  readonly ioReach?: IoReach;
}

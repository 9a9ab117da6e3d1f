/** A host's input for one run, and its result. */
import type { MachineLoad, RunConfig, RunOutcome } from "@gossip-glomers/engine";
import type { IoReach } from "@gossip-glomers/guests/node";
import type { SavedFile } from "@gossip-glomers/history";

/** The engine's `RunConfig` without the fields that depend on the kind of subject. */
export interface BaseRunConfig extends Omit<RunConfig, "environment" | "machineLoad" | "mayShareState"> {
  /**
   * Whether to skip recording the source line that sent each message. In `runForVerdict`, the default is
   * `hasCostlyLines`.
   */
  readonly omitsSourceLines?: boolean;
  /** Whether to drop what a server prints through `console`. A repeat would print it all again. */
  readonly mutesOutput?: boolean;
  /**
   * If true, a server's run ends as soon as a node starts I/O outside the simulation, and is marked as
   * needing real time.
   */
  readonly stopsAtRealIo?: boolean;
  /** Called if the run starts again with the subject's fallback. The events so far belong to `abandoned`. */
  readonly onRestart?: (abandoned: RunOutcome) => void;
}

export interface Execution {
  readonly outcome: RunOutcome;
  /** Null in virtual time, which the machine's load does not affect. */
  readonly machineLoad: MachineLoad | null;
  /** The files that the nodes left, with their paths in the run's folder. */
  readonly files: readonly SavedFile[];
  /** Known only in virtual time. */
  readonly ioReach?: IoReach;
}

import type { SimulatedSystem } from "@gossip-glomers/host/simulation/simulated-process";

/** The parts of `SimulatedSystem` that a JavaScript process uses. */
export interface ProcessSystem
  extends Omit<
    SimulatedSystem,
    | "sharedRandom"
    | "noteReading"
    | "reportFault"
    | "reportListening"
    | "beginPreemption"
    | "reportPreemption"
  > {
  /**
   * Blocks until the next chunk of input arrives, and returns it. Available only if the process has a
   * dedicated thread.
   */
  waitForInput?(): string;
}

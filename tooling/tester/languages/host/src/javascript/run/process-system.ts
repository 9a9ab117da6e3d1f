import type { GuestSystem } from "../../host/guest.ts";

/** The parts of `GuestSystem` that a JavaScript process uses. */
export interface ProcessSystem
  extends Omit<
    GuestSystem,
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

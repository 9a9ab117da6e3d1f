import type { GuestSystem } from "../../host/guest.ts";

/** The system as a JavaScript process uses it. */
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
  /** Blocks until the next chunk of input, and returns it. Only a process with a thread of its own can do that. */
  waitForInput?(): string;
}

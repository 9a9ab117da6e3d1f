import type { Nanoseconds, SourceLocation } from "@gossip-glomers/trace";
import type { Chunk } from "../simulation/simulated-process.ts";
import type { Effect } from "./protocol.ts";

/** A handler counts as blocked once it has waited this long, because its client has then given up. */
export const MIN_WAIT_NS: Nanoseconds = 5e9;

/**
 * Tells the process to pause a thread for `pauseMs`. The pause begins after `steps` instrumented sites have
 * run in this turn.
 */
export interface PlannedPause {
  readonly steps: number;
  readonly pauseMs: number;
}

/**
 * Plans thread pauses for an instrumented node, and decodes the source locations and recordings that it reports.
 * Each language implements this interface, with one instance per process. A method may throw a `ProtocolError`.
 */
export interface ProcessInstrumentation {
  /** @param input - the data that the node receives on stdin in this turn */
  beginTurn(input: Chunk): PlannedPause | null;
  /** Decodes the source line of an `out` effect. The location data starts at index 2 of the effect. */
  locate(effect: Effect): SourceLocation | undefined;
  /**
   * Returns the source line of an `unsupported` or `divergence` effect. Omit this method if the language's
   * runner already reports a file and line.
   */
  locateCall?(effect: Effect): SourceLocation | undefined;
  /** Returns the reply payload for an `ask` effect. */
  answer(effect: Effect): Uint8Array;
  /** Handles any effect that `LockstepProcess` does not recognize. */
  apply(effect: Effect): void;
}

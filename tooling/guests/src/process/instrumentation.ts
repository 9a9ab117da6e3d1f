import type { Nanoseconds, SourceLocation } from "@gossip-glomers/history";
import type { Chunk } from "../host/guest.ts";
import type { Effect } from "./protocol.ts";

/** A handler counts as blocked once it has waited this long, because its client has then given up. */
export const MIN_WAIT_NS: Nanoseconds = 5e9;

/** The process pauses a thread for `pauseMs`, once it has passed `steps` sites in this turn. */
export interface PlannedPause {
  readonly steps: number;
  readonly pauseMs: number;
}

/**
 * Plans thread pauses for an instrumented node, and decodes the source locations and recordings that it reports.
 * Each language implements this interface, with one instance per process. A method may throw a `ProtocolError`.
 */
export interface ProcessInstrumentation {
  /** @param input - what the turn puts on stdin */
  beginTurn(input: Chunk): PlannedPause | null;
  /** Returns the line that has caused an effect `out`, whose items from index 2 on say where it was. */
  locate(effect: Effect): SourceLocation | undefined;
  /** Returns the place of an effect `unsupported` or `divergence`. Absent if the runner gives a file and a line. */
  locateCall?(effect: Effect): SourceLocation | undefined;
  /** Returns the payload that answers an effect `ask`. */
  answer(effect: Effect): Uint8Array;
  /** Gets each effect that the guest does not know. */
  apply(effect: Effect): void;
}

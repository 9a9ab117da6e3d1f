/**
 * Ends a run as soon as a node has made a mistake that the rest of the run cannot undo.
 *
 * Timeouts and ordinary errors do not count, because the node may be slow, or still electing a leader.
 */

import { isRpcError } from "@gossip-glomers/protocol";
import type { Operation } from "@gossip-glomers/trace";
import { MalformedReply } from "../client/call.ts";

/** A handler is broken if it has answered every request with a malformed reply or the error `not-supported`. */
export type FatalMistake = "exit" | "broken handler";

export class EarlyEnd {
  readonly #controller = new AbortController();
  /** The number of malformed or `not-supported` replies, keyed by the operation's `f`. */
  readonly #failureCounts = new Map<string, number>();
  #mistake: FatalMistake | null = null;

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** The first fatal mistake, or null if there has been none. */
  get mistake(): FatalMistake | null {
    return this.#mistake;
  }

  noteExit(): void {
    this.#end("exit");
  }

  noteClientError(f: string, error: unknown): void {
    const isUnsupported = isRpcError(error) && error.codeName === "not-supported";
    if (isUnsupported || error instanceof MalformedReply) {
      this.#failureCounts.set(f, (this.#failureCounts.get(f) ?? 0) + 1);
    }
  }

  /**
   * Ends the run if a handler failed every request. We must wait for the end of the main phase to know this.
   * If even one request succeeds, the history may be valid, and only the full run can tell.
   */
  noteEndOfMainPhase(history: readonly Operation[]): void {
    for (const [failed, failureCount] of this.#failureCounts) {
      const invocations = history.filter(({ type, f }) => type === "invoke" && f === failed);
      if (failureCount === invocations.length) this.#end("broken handler");
    }
  }

  #end(mistake: FatalMistake): void {
    this.#mistake ??= mistake;
    this.#controller.abort();
  }
}

/**
 * Ends a run as soon as a node has made a mistake that the rest of the run cannot undo.
 *
 * A timeout is no such mistake, and neither is an ordinary error: the node may be slow, or still elect a leader.
 */
import type { Operation } from "@gossip-glomers/history";
import { isRpcError } from "@gossip-glomers/protocol";
import { MalformedReply } from "../client/call.ts";

/** A handler is broken if it has answered every request with a malformed reply or the error `not-supported`. */
export type FatalMistake = "exit" | "broken handler";

export class EarlyEnd {
  readonly #controller = new AbortController();
  /** For each function, the number of its operations that got such an answer. */
  readonly #failureCounts = new Map<string, number>();
  #mistake: FatalMistake | null = null;

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** The first one. Null while the run goes on. */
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

  /** One success leaves a history valid, and only the whole run can then tell its verdict. So this waits for all. */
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

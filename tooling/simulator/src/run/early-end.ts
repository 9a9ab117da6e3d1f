/**
 * Ends a run as soon as a node has made a mistake that the rest of the run cannot undo.
 *
 * A timeout is no such mistake, and neither is an ordinary error: the node may be slow, or still elect a leader.
 */
import type { Operation } from "@gossip-glomers/history";
import { isRpcError } from "@gossip-glomers/protocol";
import { MalformedReply } from "../client/call.ts";

export type FatalMistake = "exit" | "malformed reply" | "not supported";

export class EarlyEnd {
  readonly #controller = new AbortController();
  /** For each function, the number of its operations that got the error `not-supported`. */
  readonly #refusalCounts = new Map<string, number>();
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

  /** Call it once the operation's completion is in the history, or the run would record it as interrupted. */
  noteClientError(f: string, error: unknown): void {
    if (error instanceof MalformedReply) this.#end("malformed reply");
    if (isRpcError(error) && error.codeName === "not-supported") {
      this.#refusalCounts.set(f, (this.#refusalCounts.get(f) ?? 0) + 1);
    }
  }

  /** One refusal proves nothing, because another node may serve that function. So this waits for all of them. */
  noteEndOfMainPhase(history: readonly Operation[]): void {
    for (const [refused, refusalCount] of this.#refusalCounts) {
      const invocations = history.filter(({ type, f }) => type === "invoke" && f === refused);
      if (refusalCount === invocations.length) this.#end("not supported");
    }
  }

  #end(mistake: FatalMistake): void {
    this.#mistake ??= mistake;
    this.#controller.abort();
  }
}

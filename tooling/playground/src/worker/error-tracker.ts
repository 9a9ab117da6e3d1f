/** Records the first error and the first likely slip of a learner's code. They explain a failure best. */
import { isInvalidArgumentError } from "@gossip-glomers/protocol";
import { describeError } from "./explain-error.ts";
import type { LineNote } from "./messages.ts";
import { findSourceLines, replaceUselessStack } from "./stack.ts";

/** Distinguishes a bug in the code from an expected failure, such as a timeout. */
export function isProgrammingError(error: unknown): boolean {
  return error instanceof TypeError || error instanceof ReferenceError;
}

export class ErrorTracker {
  readonly #sourceLines: readonly string[];
  #uncaught: LineNote | null = null;
  /** A caught error or a suspicious action. It may be intended, so it is shown only if the run fails. */
  #likelySlip: LineNote | null = null;
  #lastCallLine: number | null = null;

  constructor(code: string) {
    this.#sourceLines = code.split("\n");
  }

  recordCall(line: number): void {
    this.#lastCallLine = line;
  }

  /** A call from an earlier turn must not be blamed for a library's error in this one. */
  forgetLastCall(): void {
    this.#lastCallLine = null;
  }

  recordUncaught(error: unknown): void {
    if (this.#uncaught === null) {
      const [line] = findSourceLines(error, this.#lastCallLine);
      if (line !== undefined) this.#uncaught = { line, text: describeError(error) };
    }
    replaceUselessStack(error);
  }

  recordCaught(error: unknown): void {
    if (this.#likelySlip !== null) return;
    const [innermost, ...callers] = findSourceLines(error, this.#lastCallLine);
    // A helper that sends to an invalid destination usually got it from the nearest call with arguments.
    const caller = callers.find((line) => /\((?!\))/.test(this.#sourceLines[line - 1] ?? ""));
    const isInvalidDest = isInvalidArgumentError(error) && error.argument === "dest";
    const line = isInvalidDest ? (caller ?? innermost) : innermost;
    if (line !== undefined) this.#likelySlip = { line, text: describeError(error) };
  }

  /** @param knownLine defaults to the line of the code that is running */
  recordLikelySlip(text: string, knownLine?: number): void {
    if (this.#likelySlip !== null) return;
    const line = knownLine ?? findSourceLines(new Error(), this.#lastCallLine)[0];
    if (line !== undefined) this.#likelySlip = { line, text };
  }

  /** The first uncaught error. It is worth showing even if the run is valid. */
  get uncaught(): LineNote | null {
    return this.#uncaught;
  }

  /** The note for a run that failed: the uncaught error, the likely slip, or both. */
  get failureNote(): LineNote | null {
    if (this.#uncaught === null || this.#likelySlip === null) return this.#uncaught ?? this.#likelySlip;
    const { line, text } = this.#uncaught;
    const fullStop = text.endsWith(".") || text.endsWith("?") ? "" : ".";
    return { line, text: `${text}${fullStop} ${this.#likelySlip.text}` };
  }
}

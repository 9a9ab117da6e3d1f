/**
 * Records errors and likely mistakes in the user's code. Keeps the first of each kind, which explains a
 * failure best, and prefers an uncaught error to a logged one.
 */
import { isInvalidArgumentError } from "@gossip-glomers/protocol/internal";
import { createStoppedRun, type LineNote, type StoppedRun } from "@gossip-glomers/report/play";
import { createCodeErrorRun, describeError } from "./explain-error.ts";
import { findSourceLines, replaceUselessStack } from "./stack.ts";

/** Distinguishes a bug in the code from an expected failure, such as a timeout. */
export function isProgrammingError(error: unknown): boolean {
  return error instanceof TypeError || error instanceof ReferenceError;
}

export class ErrorTracker {
  readonly #sourceLines: readonly string[];
  #uncaught: LineNote | null = null;
  #logged: LineNote | null = null;
  #fatal: StoppedRun | null = null;
  /** A caught error or a suspicious action. It may be intended, so it is shown only if the run fails. */
  #likelyMistake: LineNote | null = null;
  #lastCallLine: number | null = null;

  constructor(code: string) {
    this.#sourceLines = code.split("\n");
  }

  recordCall(line: number): void {
    this.#lastCallLine = line;
  }

  /**
   * Call this when a timer fires, so that an earlier callback's call is not blamed for an error in a library.
   */
  forgetLastCall(): void {
    this.#lastCallLine = null;
  }

  /** Returns the code's lines on the stack of an error, innermost first. */
  listLines(error: unknown): readonly number[] {
    return findSourceLines(error, this.#lastCallLine);
  }

  recordLogged(error: unknown): void {
    this.#logged ??= this.#locate(error);
    replaceUselessStack(error);
  }

  recordUncaught(error: unknown): void {
    this.#uncaught ??= this.#locate(error);
    replaceUselessStack(error);
  }

  recordFatal(error: unknown): void {
    const note = this.#locate(error);
    this.#fatal ??= note === null ? createStoppedRun(describeError(error), "") : createCodeErrorRun(note);
    // Also record the error as uncaught, in case the run continues. That happens when a restarted node's init
    // hook throws.
    this.recordUncaught(error);
  }

  recordCaught(error: unknown): void {
    this.#likelyMistake ??= this.#locateCaught(error);
  }

  /** @param knownLine defaults to the line of the code that is running */
  recordLikelyMistake(text: string, knownLine?: number): void {
    if (this.#likelyMistake !== null) return;
    const line = knownLine ?? findSourceLines(new Error(), this.#lastCallLine)[0];
    if (line !== undefined) this.#likelyMistake = { line, text };
  }

  /** The explanation of a run that an error has ended. */
  get fatal(): StoppedRun | null {
    return this.#fatal;
  }

  /** The error that is worth showing even if the run is valid. */
  get firstError(): LineNote | null {
    return this.#uncaught ?? this.#logged;
  }

  /** The note for a failed run: the first error, the likely mistake, or both. */
  get failureNote(): LineNote | null {
    return this.#addLikelyMistake(this.firstError);
  }

  /** The note for a message storm. Only uncaught errors make peers retry, so logged errors are ignored. */
  get stormNote(): LineNote | null {
    return this.#addLikelyMistake(this.#uncaught);
  }

  /** Returns the note for an error that the code keeps catching. */
  explainRetried(error: unknown): LineNote | null {
    return this.#addLikelyMistake(this.#locateCaught(error) ?? this.#uncaught);
  }

  /** Appends the likely mistake to a note. If there is no note, returns the likely mistake alone. */
  #addLikelyMistake(note: LineNote | null): LineNote | null {
    if (note === null || this.#likelyMistake === null) return note ?? this.#likelyMistake;
    const { line, text } = note;
    if (text === this.#likelyMistake.text) return note;
    const fullStop = text.endsWith(".") || text.endsWith("?") ? "" : ".";
    return { line, text: `${text}${fullStop} ${this.#likelyMistake.text}` };
  }

  #locate(error: unknown): LineNote | null {
    const [line] = findSourceLines(error, this.#lastCallLine);
    return line === undefined ? null : { line, text: describeError(error) };
  }

  #locateCaught(error: unknown): LineNote | null {
    const [innermost, ...callers] = findSourceLines(error, this.#lastCallLine);
    // A helper usually gets an invalid destination from its caller, so blame the nearest caller that passes
    // arguments.
    const caller = callers.find((line) => /\((?!\))/.test(this.#sourceLines[line - 1] ?? ""));
    const isInvalidDest = isInvalidArgumentError(error) && error.argument === "dest";
    const line = isInvalidDest ? (caller ?? innermost) : innermost;
    return line === undefined ? null : { line, text: describeError(error) };
  }
}

/**
 * Finds the learner's lines in an error.
 *
 * V8 and SpiderMonkey name evaluated code after its `sourceURL` comment, so its frames can be picked out of the
 * stack. JavaScriptCore (Safari) ignores that comment, and its frames of evaluated code have no position. There,
 * only the error's `line` property is of use.
 */

/** The file name under which the learner's code is evaluated. It has the same in a project that is taken home. */
export const SOURCE_FILE = "server.ts";

/** The lookbehind excludes the frames of other files, such as `test-server.ts` and `src/server.ts`. */
const SOURCE_FRAME = /(?<![\w/-])server\.ts:(\d+)/g;

/** V8's default of ten frames can end within the library, above the learner's line. */
const STACK_TRACE_LIMIT = 16;

/** More lines than a learner's file has. */
const LIBRARY_LINE_OFFSET = 100_000;

/** JavaScriptCore adds the line of the innermost frame. */
interface PositionedError extends Error {
  readonly line: number;
}

function isPositioned(error: unknown): error is PositionedError {
  return error instanceof Error && "line" in error && typeof error.line === "number";
}

export function isJavaScriptCore(): boolean {
  return isPositioned(new Error());
}

/**
 * Puts empty lines before the worker's script. JavaScriptCore evaluates both that script and the learner's code,
 * and names the file of neither. So only the line's number can tell which of them made an error.
 */
export function shiftLibraryLines(script: string): string {
  return "\n".repeat(LIBRARY_LINE_OFFSET) + script;
}

function isSyntaxErrorInSource(error: Error): error is SyntaxError & { readonly lineNumber: number } {
  // `JSON.parse` throws a SyntaxError, too. Its position is that of the call, which is just as good.
  return error instanceof SyntaxError && "lineNumber" in error && typeof error.lineNumber === "number";
}

/**
 * Returns the lines of the learner's code on an error's stack, innermost first.
 *
 * @param lastCallLine the line that last made a call. In JavaScriptCore, a library's error is attributed to it.
 */
export function findSourceLines(error: unknown, lastCallLine: number | null = null): readonly number[] {
  if (!(error instanceof Error)) return [];
  // SpiderMonkey has the position of a syntax error here, and not on the stack.
  if (isSyntaxErrorInSource(error)) return [error.lineNumber];
  const frames = [...(error.stack ?? "").matchAll(SOURCE_FRAME)];
  if (frames.length > 0 || !isPositioned(error)) return frames.map(([, line]) => Number(line));
  if (error.line <= LIBRARY_LINE_OFFSET) return [error.line];
  return lastCallLine === null ? [] : [lastCallLine];
}

export function setStackTraceLimit(): void {
  Error.stackTraceLimit = STACK_TRACE_LIMIT;
}

/** The node logs an error's stack. In JavaScriptCore, that has neither the message nor any line. */
export function dropUselessStack(error: unknown): void {
  if (isPositioned(error)) error.stack = String(error);
}

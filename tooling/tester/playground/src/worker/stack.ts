/**
 * Finds the user's lines in an error.
 *
 * V8 and SpiderMonkey name evaluated code after its `sourceURL` comment, so its frames can be picked out of
 * the stack. JavaScriptCore (Safari) ignores that comment, and its frames of evaluated code have no position.
 * There, only the error's `line` property is of use.
 */

/** The file name under which the user's code is evaluated. A downloaded project uses the same name. */
export const SOURCE_FILE = "server.ts";

/** The lookbehind excludes the frames of other files, such as `test-server.ts` and `src/server.ts`. */
const SOURCE_FRAME = /(?<![\w/-])server\.ts:(\d+)/g;

/** Library line numbers start after this offset, far beyond the end of any user's file. */
const LIBRARY_LINE_OFFSET = 100_000;

/** In JavaScriptCore, an error has the line of its innermost frame as a property. */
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
 * Prepends empty lines to the worker's script, so that an error's line number shows whether it came from our
 * code or the user's. In JavaScriptCore, both go through `eval`, so neither has a file name.
 */
export function shiftLibraryLines(script: string): string {
  return "\n".repeat(LIBRARY_LINE_OFFSET) + script;
}

function isSyntaxErrorInSource(error: Error): error is SyntaxError & { readonly lineNumber: number } {
  // This also matches a SyntaxError from `JSON.parse`. That is fine, because its `lineNumber` points to the
  // call.
  return error instanceof SyntaxError && "lineNumber" in error && typeof error.lineNumber === "number";
}

/**
 * Returns the lines of the user's code on an error's stack, innermost first.
 *
 * @param lastCallLine the user's line that made the most recent call. In JavaScriptCore, we report this line
 * for errors thrown inside a library.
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

/**
 * In V8, raises the limit, because the default ten frames may not reach the user's code. In JavaScriptCore,
 * lowers it: the frames only clutter the node's log, and the `line` property needs just two.
 */
export function setStackTraceLimit(): void {
  Error.stackTraceLimit = isJavaScriptCore() ? 2 : 16;
}

/**
 * Rewrites `error.stack` for the node's log, so that it contains only the message and the user's frames.
 * JavaScriptCore's native stack lacks both. A read-only stack is left unchanged.
 */
export function replaceUselessStack(error: unknown): void {
  if (!(error instanceof Error)) return;
  const lines = isPositioned(error) ? [] : findSourceLines(error);
  const frames = lines.map((line) => `\n    at ${SOURCE_FILE}:${line}:1`);
  Reflect.set(error, "stack", String(error) + frames.join(""));
}

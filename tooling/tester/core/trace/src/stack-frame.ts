/** Reads the stack traces of JavaScript, in the format that V8, Deno and Bun print. */

export interface StackFrame {
  /**
   * The file path. `file:` URLs are converted to paths. Other locations, such as `node:fs`, are unchanged.
   */
  readonly file: string;
  readonly line: number;
}

/**
 * Matches a frame, with an optional logger prefix. Also allows a trailing `{`, because Node prints an error's
 * properties right after the last frame.
 */
const FRAME = /(?:^\s|\s\s)at (?:async )?(.*?)(?: \{)?$/;

/**
 * A stricter pattern for `error.stack`, which has no logger prefix. It rejects message lines such as
 * `at 12:30`.
 */
const UNLOGGED_FRAME = /^\s+at .*:\d+:\d+\)?$/;

/**
 * Captures the location in `name (location)`. The name may contain parentheses too, as in `send (retry)`,
 * provided that they enclose no slash.
 */
const NAMED_FRAME = /^(?:[^(]*\([^()/\\]*\))*[^(]*\((.*)\)$/;

/**
 * Matches a query or fragment, but only after the file extension. Deno prints URLs decoded, so the path
 * itself may contain `?` or `#`, as in `c#/node.js`.
 */
const QUERY_OR_FRAGMENT = /(?<=\.[cm]?[jt]sx?)[?#].*/;

/** Matches the file lazily, so that the column is not mistaken for the line. */
const LOCATION = /^(.+?):(\d+)(?::\d+)?$/;

/** Returns the frames of a stack, innermost first. Frames of native code have no line, and are omitted. */
export function parseStack(stack: string): readonly StackFrame[] {
  const lines = stack.split(/\r?\n/).filter((text) => UNLOGGED_FRAME.test(text));
  return lines.flatMap((text) => parseStackFrame(text) ?? []);
}

/** Reads `    at handle (/a/node.js:31:14)`, or `    at /a/node.js:31:14` for a function without a name. */
export function parseStackFrame(text: string): StackFrame | null {
  const frame = FRAME.exec(text)?.[1];
  if (frame === undefined) return null;
  // Only a frame that ends in `)` has a name. Other parentheses may be part of the path, as in `glomers (1)`.
  return parseFileAndLine(NAMED_FRAME.exec(frame)?.[1] ?? frame);
}

/** Reads `/a/node.js:31`, with or without a column. */
export function parseFileAndLine(location: string): StackFrame | null {
  const [, file, line] = LOCATION.exec(location) ?? [];
  return file === undefined ? null : { file: toPath(file), line: Number(line) };
}

function toPath(file: string): string {
  if (!file.startsWith("file://")) return file;
  const path = file.slice("file://".length).replace(QUERY_OR_FRAGMENT, "");
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}

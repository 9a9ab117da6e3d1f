/** Reads the stack traces of JavaScript, in the format that V8, Deno and Bun print. */

export interface StackFrame {
  /** A path, also where the trace has a `file:` URL. Other locations, such as `node:fs`, stay as they are. */
  readonly file: string;
  readonly line: number;
}

/** A logger may put a prefix before each line. Node prints the properties of an error after its last frame. */
const FRAME = /(?:^\s|\s\s)at (?:async )?(.*?)(?: \{)?$/;

/** An error's own stack has no prefix, and its message may have a line such as `  at 12:30`. */
const UNLOGGED_FRAME = /^\s+at .*:\d+:\d+\)?$/;

/** A function's name may have brackets too, as in `send (retry)`. Unlike those around a path, they enclose no slash. */
const NAMED_FRAME = /^(?:[^(]*\([^()/\\]*\))*[^(]*\((.*)\)$/;

/** Deno prints URLs decoded, so a `?` or `#` before the file's extension is part of the path, as in `c#/node.js`. */
const QUERY_OR_FRAGMENT = /(?<=\.[cm]?[jt]sx?)[?#].*/;

/** The shortest file, so that the column is not taken for the line. */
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
  // A path may have brackets, as in `glomers (1)`. So the last character tells the two forms apart.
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

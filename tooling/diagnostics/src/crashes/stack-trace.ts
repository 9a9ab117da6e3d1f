/**
 * Finds an uncaught error in a node's stderr, and the innermost stack frame in the author's own code.
 *
 * Each runtime prints a fixed format. To add one, describe its frames in frames.ts, write a `Parser` that says
 * where its message and its frames stand, and teach `beginsTrace` its first line.
 */
import { FRAME_FORMATS, type Frame, findOwner, type PrintedFrame, readFrames } from "./frames.ts";

export interface LoggedError {
  /** The error's type and message, without the runtime's preamble. */
  readonly message: string;
  /** Null if the output has no frame in the author's code. */
  readonly frame: Frame | null;
  /** Whether a frame is outside libraries, if only in a helper. Otherwise this may be an ordinary log line. */
  readonly isInProject: boolean;
  /** The lines of stderr that show the error and the frame, in their original order. */
  readonly excerpt: readonly string[];
}

interface ParsedError {
  /** The index of the line that holds the message. */
  readonly index: number;
  readonly message: string;
  /** Innermost first. */
  readonly frames: readonly PrintedFrame[];
}

/** Gets the lines of stderr without the empty ones. Returns null if they have no error in its format. */
type Parser = (lines: readonly string[]) => ParsedError | null;

const PARSERS: readonly Parser[] = [
  parseGoPanic,
  parseRustPanic,
  parsePythonTraceback,
  parseRubyError,
  parseAtFrames,
];

/** Without a frame, this many lines on either side of the error may still show its place. */
const CONTEXT_LINES = 3;

/** Returns the last error in the output, or null if nothing in it looks like one. */
export function findLoggedError(stderr: readonly string[]): LoggedError | null {
  const lines = omitBacktraces(stderr).filter((line) => line.trim() !== "");
  const candidates = PARSERS.flatMap((parse) => parse(lines) ?? []);
  const lastCandidate = candidates.toSorted((a, b) => a.index - b.index).at(-1);
  const error = lastCandidate ?? parseErrorLine(lines);
  if (error === null) return null;
  const { index, message, frames } = error;
  const isInProject = frames.some(({ owner }) => owner !== "library");
  const frame = frames.find(isAuthors);
  if (frame === undefined) {
    const excerpt = lines.slice(Math.max(0, index - CONTEXT_LINES), index + CONTEXT_LINES + 1);
    return { message, frame: null, isInProject, excerpt };
  }
  const shown = new Set([index, ...frame.indexes]);
  const excerpt = lines.filter((_, lineIndex) => shown.has(lineIndex));
  return { message, frame: { file: frame.file, line: frame.line }, isInProject, excerpt };
}

/** `  8: __libc_start_main_impl`, or the location under it. */
const BACKTRACE_LINE = /^\s+(\d+: |at )/;

/**
 * Removes the frames that Rust's `anyhow` appends to an error if RUST_BACKTRACE is set. They are those of the
 * program that prints the error, which may be a runtime such as Deno. A panic's begin in lower case, and stay.
 */
export function omitBacktraces(stderr: readonly string[]): readonly string[] {
  const kept: string[] = [];
  let isInBacktrace = false;
  for (const line of stderr) {
    isInBacktrace = line === "Stack backtrace:" || (isInBacktrace && BACKTRACE_LINE.test(line));
    if (!isInBacktrace) kept.push(line);
  }
  return kept;
}

function isAuthors({ owner }: PrintedFrame): boolean {
  return owner === "author";
}

/** Ordinary logs follow a stack trace, up to the next one. This limit keeps them from being parsed. */
const MAX_TRACE_LINES = 200;

/** Returns every error in the output that has a frame outside libraries, in order. */
export function listLoggedErrors(printed: readonly string[]): readonly LoggedError[] {
  const stderr = omitBacktraces(printed);
  const starts = [...stderr.keys()].filter((index) =>
    beginsTrace(stderr[index] ?? "", stderr[index + 1] ?? ""),
  );
  const errors: LoggedError[] = [];
  for (const [index, start] of starts.entries()) {
    const end = Math.min(starts[index + 1] ?? stderr.length, start + MAX_TRACE_LINES);
    const error = findLoggedError(stderr.slice(start, end));
    if (error?.isInProject) errors.push(error);
  }
  return errors;
}

function beginsTrace(line: string, nextLine: string): boolean {
  if ([PYTHON_HEADER, GO_PANIC, RUST_PANIC, RUBY_ERROR].some((header) => header.test(line))) return true;
  // On the JVM and in JavaScript, a trace begins with any unindented line that a frame follows.
  const isHeader = /^\S/.test(line) && !ANY_AT_FRAME.test(line) && ANY_AT_FRAME.test(nextLine);
  return isHeader && !CAUSE.test(line);
}

const GO_PANIC = /^(panic|fatal error): /;

/** Go prints `panic: assignment to entry in nil map`, and then the frames. */
function parseGoPanic(lines: readonly string[]): ParsedError | null {
  const index = lines.findLastIndex((line) => GO_PANIC.test(line));
  const message = lines[index];
  if (message === undefined) return null;
  return { index, message, frames: readFrames(FRAME_FORMATS.go, lines, index + 1, lines.length) };
}

/** Before Rust 1.73 the message stood in quotes before the location. Since then it is on the next line. */
const RUST_PANIC = /^thread '.*?' (?:\(\d+\) )?panicked at (?:'(.*)', )?.+?:\d+:\d+/;

/**
 * Takes the first panic: later ones usually come from the lock that it poisoned or the channel it closed. The
 * header has one location. More frames follow only with RUST_BACKTRACE, and only from a build with line numbers.
 *
 *     thread 'main' panicked at src/main.rs:42:9:
 *     called `Option::unwrap()` on a `None` value
 */
function parseRustPanic(lines: readonly string[]): ParsedError | null {
  const start = lines.findIndex((line) => RUST_PANIC.test(line));
  const [header, inlineMessage] = RUST_PANIC.exec(lines[start] ?? "") ?? [];
  if (header === undefined) return null;
  const isMessageOnNextLine = inlineMessage === undefined && start + 1 < lines.length;
  const index = isMessageOnNextLine ? start + 1 : start;
  const message = inlineMessage ?? lines[index] ?? header;

  const nextPanic = lines.findIndex((line, lineIndex) => lineIndex > start && RUST_PANIC.test(line));
  const end = nextPanic < 0 ? lines.length : nextPanic;
  const [origin, ...backtrace] = readFrames(FRAME_FORMATS.rust, lines, start, end);
  if (origin === undefined) return { index, message, frames: [] };
  // The header names no function. The backtrace has that of the same file, and so knows a helper.
  const sameFile = backtrace.find(({ file }) => file.endsWith(origin.file));
  const owner = sameFile?.owner ?? findOwner(FRAME_FORMATS.rust, header);
  return { index, message, frames: [{ ...origin, owner, indexes: [start] }, ...backtrace] };
}

const PYTHON_HEADER = /^( +\| )?Traceback /;

/** The margin of the errors in a group, such as those of an `asyncio.TaskGroup`. */
const PYTHON_GROUP_MARGIN = /^ +\| /;

/**
 * Python prints the innermost frame last, and the error on the first unindented line after it.
 *
 *     Traceback (most recent call last):
 *       File "node.py", line 9, in handle
 *         log = logs[key]
 *     KeyError: 4
 */
function parsePythonTraceback(printed: readonly string[]): ParsedError | null {
  const lines = printed.map((line) => line.replace(PYTHON_GROUP_MARGIN, ""));
  const innermost = lines.findLastIndex((line) => FRAME_FORMATS.python.location.test(line));
  const index = lines.findIndex((line, lineIndex) => lineIndex > innermost && !line.startsWith(" "));
  const message = lines[index];
  if (innermost < 0 || message === undefined) return null;
  const start = lines.findLastIndex((line, lineIndex) => lineIndex < innermost && !line.startsWith(" "));
  const outermostFirst = readFrames(FRAME_FORMATS.python, lines, start + 1, index);
  const frames = outermostFirst.map((frame) => addSourceLine(frame, lines)).toReversed();

  // An error can set off others inside a library, as when asyncio cancels its tasks. Each has a traceback.
  const isChained = /^(During handling of the|The) above exception/.test(lines[start - 1] ?? "");
  if (!isChained || frames.some(isAuthors)) return { index, message, frames };
  const original = parsePythonTraceback(lines.slice(0, start - 1));
  return original?.frames.some(isAuthors) ? original : { index, message, frames };
}

function addSourceLine(frame: PrintedFrame, lines: readonly string[]): PrintedFrame {
  const next = Math.max(...frame.indexes) + 1;
  return lines[next]?.startsWith("    ") ? { ...frame, indexes: [...frame.indexes, next] } : frame;
}

const RUBY_ERROR = /^\S[^:]*(?::[^:]+)?:\d+:(?:in [`'].*?': | (?=syntax error))(.*)/;

/**
 * Ruby prints the innermost frame and the error on one line. In a chain of causes, the root cause comes last.
 *
 *     /home/me/node.rb:7:in `fetch': key not found: :a (KeyError)
 *         from /home/me/node.rb:7:in `handle'
 */
function parseRubyError(lines: readonly string[]): ParsedError | null {
  const index = lines.findLastIndex((line) => RUBY_ERROR.test(line));
  const [, message] = RUBY_ERROR.exec(lines[index] ?? "") ?? [];
  if (message === undefined) return null;
  return { index, message, frames: readFrames(FRAME_FORMATS.ruby, lines, index, lines.length) };
}

/** Also matches frames after a logger's prefix, and those without a line: `at JSON.parse (<anonymous>)`. */
const ANY_AT_FRAME = /(^\s|\s\s)at \S/;

/** `... 12 more`, which stands for frames that are left out. */
const OMITTED_FRAMES = /^\s+\.\.\. \d+ /;

const CAUSE = /(^|\s)(Caused by|\[cause\]): /;

/** An error's name and what follows it. Before it may stand a runtime's or a logger's words. */
const NAMED_ERROR = /(?<=^|\s)[\w.$]*(Error|Exception)(: .*| \[\w+\]: .*|$)/;

const JVM_PREAMBLE = /^(Exception in thread ".*?"|Caused by:) /;

/** A message may have several lines, such as the difference that an assertion found. */
const MAX_MESSAGE_LINES = 20;

/** Above an error, Node prints its location, the source line, and a line that points into that. */
const NODE_PREAMBLE_LINES = 3;

/**
 * The JVM and JavaScript print the error, and then one `at` line per frame, innermost first. In a chain of
 * causes the root cause comes last. If it has no frame of the author's, the error that wraps it may.
 *
 *     TypeError: Cannot read properties of undefined (reading 'push')
 *         at handleSend (/home/me/node.js:31:14)
 */
function parseAtFrames(lines: readonly string[]): ParsedError | null {
  // Rust's backtraces have `at` lines, too.
  if (lines.some((line) => RUST_PANIC.test(line))) return null;
  const lastFrame = lines.findLastIndex((line) => ANY_AT_FRAME.test(line) && /:\d+(\)|:\d+)/.test(line));
  const index = findHeader(lines, lastFrame);
  const header = lines[index];
  if (header === undefined) return null;
  const isJvm = FRAME_FORMATS.jvm.location.test(lines[lastFrame] ?? "");
  const format = isJvm ? FRAME_FORMATS.jvm : FRAME_FORMATS.javascript;

  const frames = [...readFrames(format, lines, index + 1, lastFrame + 1)];
  let cause = index;
  while (CAUSE.test(lines[cause] ?? "")) {
    const wrapper = findHeader(lines, cause - 1);
    frames.push(...readFrames(format, lines, wrapper + 1, cause));
    cause = wrapper;
  }
  if (/^\s*\^+$/.test(lines[cause - 1] ?? "")) {
    frames.push(...readFrames(format, lines, cause - NODE_PREAMBLE_LINES, cause - 1));
  }
  const message = NAMED_ERROR.exec(header)?.[0] ?? header.replace(JVM_PREAMBLE, "");
  return { index, message: message.trim(), frames };
}

/** Returns the index of the first line of the message above the frames that end at `lastFrame`, or -1. */
function findHeader(lines: readonly string[], lastFrame: number): number {
  const isFrame = (line: string) => ANY_AT_FRAME.test(line) || OMITTED_FRAMES.test(line);
  const lastLine = lines.findLastIndex((line, index) => index <= lastFrame && !isFrame(line));
  for (let index = lastLine; index >= Math.max(0, lastLine - MAX_MESSAGE_LINES); index--) {
    const line = lines[index] ?? "";
    if (isFrame(line)) break;
    if (CAUSE.test(line) || JVM_PREAMBLE.test(line) || NAMED_ERROR.test(line)) return index;
  }
  return lastLine;
}

/** An error without a stack trace that we can read: `KeyError: 3`, Ruby's `… (NameError)`, a lost coroutine. */
const ERROR_LINE = /^(Uncaught )?[\w.:]*(Error|Exception)\b|\([\w:]*Error\)$|was never awaited$/;

function parseErrorLine(lines: readonly string[]): ParsedError | null {
  const index = lines.findLastIndex((line) => ERROR_LINE.test(line));
  const message = lines[index];
  return message === undefined ? null : { index, message, frames: [] };
}

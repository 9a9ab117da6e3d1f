/**
 * Finds an uncaught error in a node's stderr, and the innermost stack frame in user code.
 *
 * Each runtime prints a fixed format. To add one, describe its frames in frames.ts, write a `Parser` that
 * locates its message and frames, and add its first line to `findTraceStart`.
 */
import { FRAME_FORMATS, type Frame, findOwner, type PrintedFrame, readFrames } from "./frames.ts";

export interface LoggedError {
  /** The error's type and message, without the runtime's preamble. */
  readonly message: string;
  /** Null if no frame is in user code. */
  readonly frame: Frame | null;
  /** Whether any frame is in user or helper code. If not, this may be an ordinary log line. */
  readonly isInProject: boolean;
  /** Set if a library reports that a handler failed with this error, but prints no stack trace. */
  readonly isFromHandler?: boolean;
  /** The lines of stderr that show the error and the frame, in their original order. */
  readonly excerpt: readonly string[];
  /** The code at the frame, if the runtime prints it. */
  readonly source?: string | undefined;
  /**
   * An explicit key for grouping occurrences of the same bug. Set only if neither the frame nor the message
   * would work as a key.
   */
  readonly signature?: string;
}

interface ParsedError {
  /** The index of the line that holds the message. */
  readonly index: number;
  readonly message: string;
  /** Innermost first. */
  readonly frames: readonly PrintedFrame[];
}

/** Takes the nonempty stderr lines. Returns null if they contain no error in the parser's format. */
type Parser = (lines: readonly string[]) => ParsedError | null;

const PARSERS: readonly Parser[] = [
  parseGoPanic,
  parseRustPanic,
  parsePythonTraceback,
  parseRubyError,
  parseAtFrames,
];

/**
 * How many lines to quote before and after an error that has no stack frames. Those lines may reveal its
 * location.
 */
const CONTEXT_LINES = 3;

/** Returns the last error in the output, or null if nothing in it looks like one. */
export function findLoggedError(stderr: readonly string[]): LoggedError | null {
  const lines = omitBacktraces(stderr).filter((line) => line.trim() !== "");
  const error = parseLastTrace(lines) ?? parseErrorLine(lines);
  return error && toLoggedError(error, lines);
}

function parseLastTrace(lines: readonly string[]): ParsedError | undefined {
  const candidates = PARSERS.flatMap((parse) => parse(lines) ?? []);
  return candidates.toSorted((a, b) => a.index - b.index).at(-1);
}

function toLoggedError({ index, message, frames }: ParsedError, lines: readonly string[]): LoggedError {
  const isInProject = frames.some(({ owner }) => owner !== "library");
  const frame = frames.find(isUserCode);
  const quoted = frame ?? frames[0];
  const isShown = (other: number) =>
    quoted === undefined
      ? Math.abs(other - index) <= CONTEXT_LINES
      : other === index || quoted.indexes.includes(other);
  const excerpt = lines.filter((_, other) => isShown(other));
  if (frame === undefined) return { message, frame: null, isInProject, excerpt };
  const { file, line, source } = frame;
  return { message, frame: { file, line }, isInProject, excerpt, source };
}

/** Matches a Rust backtrace line: a frame such as `8: __libc_start_main_impl`, or its `at …` location. */
const BACKTRACE_LINE = /^\s+(\d+: |at )/;

/**
 * Removes the backtraces that Rust's `anyhow` crate prints if RUST_BACKTRACE is set. They may show the
 * internals of a runtime such as Deno. Panic backtraces are kept, because their header is the lowercase
 * `stack backtrace:`.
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

function isUserCode({ owner }: PrintedFrame): boolean {
  return owner === "user";
}

/** Parse at most this many lines per stack trace, because ordinary log output may follow it. */
const MAX_TRACE_LINES = 200;

/** One exception and its causes. They occupy the stderr lines in the range [`from`, `end`). */
interface Trace {
  readonly error: LoggedError;
  /** The first line, including any runtime or logger preamble. The trace itself begins at `start`. */
  readonly from: number;
  readonly start: number;
  readonly end: number;
}

/** Returns the stack traces in the nonempty stderr lines, in order. */
export function findTraces(lines: readonly string[]): readonly Trace[] {
  const starts: number[] = [];
  for (const index of lines.keys()) {
    const start = findTraceStart(lines, index, starts.at(-1) ?? -1);
    if (start !== null) starts.push(start);
  }
  const traces: Trace[] = [];
  for (const [index, start] of starts.entries()) {
    const limit = Math.min(starts[index + 1] ?? lines.length, start + MAX_TRACE_LINES);
    const traceLines = omitBacktraces(lines.slice(start, limit));
    const parsed = parseLastTrace(traceLines);
    if (parsed === undefined) continue;
    const from = Math.max(findIntroduction(lines, start, parsed.message), traces.at(-1)?.end ?? 0);
    const end = start + Math.max(parsed.index, ...parsed.frames.flatMap(({ indexes }) => indexes)) + 1;
    traces.push({ error: toLoggedError(parsed, traceLines), from, start, end });
  }
  return traces;
}

/**
 * Returns the lines from `start` on. If that would cut a stack trace, begins with the trace instead, because
 * frames are unreadable without their error.
 */
export function sliceAtWholeTrace(stderr: readonly string[], start: number): readonly string[] {
  const isNonblank = (line: string) => line.trim() !== "";
  const earlier = stderr.slice(Math.max(start - MAX_TRACE_LINES, 0), start).filter(isNonblank);
  const tail = stderr.slice(start);
  const traces = findTraces([...earlier, ...tail.slice(0, MAX_TRACE_LINES).filter(isNonblank)]);
  const cut = traces.find((trace) => trace.start < earlier.length && earlier.length < trace.end);
  return cut === undefined ? tail : [...earlier.slice(cut.start), ...tail];
}

/** If the line at `index` belongs to a new stack trace, returns the index where that trace starts. */
function findTraceStart(lines: readonly string[], index: number, lastStart: number): number | null {
  const line = lines[index] ?? "";
  const previous = lines[index - 1] ?? "";
  if (PYTHON_HEADER.test(line)) return PYTHON_CHAIN.test(previous) ? null : index;
  // Python prints a syntax error without a header, so a location line can also start a trace.
  if (FRAME_FORMATS.python.readLocation(line) !== null)
    return previous.startsWith(" ") || PYTHON_HEADER.test(previous) ? null : index;
  if (RUBY_ERROR.test(line)) {
    const isCause = previous.startsWith("\tfrom ") && RUBY_WRAPPER.test(lines[lastStart] ?? "");
    return isCause ? null : index;
  }
  if (RUST_PANIC.test(line) || isGoPanic(lines, index)) return index;
  // JVM and JavaScript errors have no fixed header. Detect the first stack frame, then search upwards for the
  // message.
  if (!ANY_AT_FRAME.test(line) || isAtFrame(previous) || BACKTRACE_LINE.test(previous)) return null;
  const offset = Math.max(lastStart + 1, index - MAX_MESSAGE_LINES);
  const header = findHeader(lines.slice(offset, index), index);
  return header < 0 || CAUSE.test(lines[offset + header] ?? "") ? null : offset + header;
}

/**
 * Finds the log line that introduces a stack trace. Looks just above the trace for the error type, as in the
 * `throw` line that Node prints. Falls back to the line directly above.
 */
function findIntroduction(lines: readonly string[], start: number, message: string): number {
  const [type] = /\b\w+(Error|Exception)\b/.exec(message) ?? [];
  for (let index = start - NODE_PREAMBLE_LINES; index < start; index++) {
    if (type !== undefined && lines[index]?.includes(type)) return index;
  }
  return start - 1;
}

const GO_PANIC = /^(panic|fatal error): /;

/** The date and time with which Go's `log` begins each line. */
export const GO_LOG_TIMESTAMP: RegExp = /^\d{4}\/\d\d\/\d\d [\d:.]+ (?=\S)/;

/**
 * Whether a Go panic starts at this line. Also matches recovered panics, where the handler logs custom text
 * and then the stack.
 */
function isGoPanic(lines: readonly string[], index: number): boolean {
  return GO_PANIC.test(lines[index] ?? "") || lines[index + 2] === "runtime/debug.Stack()";
}

/**
 * Parses a Go panic: a line such as `panic: assignment to entry in nil map`, followed by frames. For a
 * recovered panic, skips the frames above `panic(…)`, which belong to the recovery code.
 */
function parseGoPanic(lines: readonly string[]): ParsedError | null {
  const index = lines.findLastIndex((_, lineIndex) => isGoPanic(lines, lineIndex));
  const message = lines[index]?.replace(GO_LOG_TIMESTAMP, "");
  if (message === undefined) return null;
  const isRecovered = lines[index + 2] === "runtime/debug.Stack()";
  const first = isRecovered ? lines.findLastIndex((line) => line.startsWith("panic(")) : index;
  if (first < index) return null;
  return { index, message, frames: readFrames(FRAME_FORMATS.go, lines, first + 1, lines.length) };
}

/** Before Rust 1.73 the message stood in quotes before the location. Since then it is on the next line. */
const RUST_PANIC = /^thread '.*?' (?:\(\d+\) )?panicked at (?:'(.*)', )?.+?:\d+:\d+/;

/**
 * Parses the first panic. Later panics usually just result from a poisoned lock or a closed channel. The
 * header gives one location. More frames follow only if RUST_BACKTRACE is set and the build has line numbers.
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
  // We recognise helper code by function name, but the panic header names no function. So copy `owner` from a
  // backtrace frame in the same file.
  const sameFile = backtrace.find(({ file }) => file.endsWith(origin.file));
  const owner = sameFile?.owner ?? findOwner(FRAME_FORMATS.rust, header);
  return { index, message, frames: [{ ...origin, owner, indexes: [start] }, ...backtrace] };
}

const PYTHON_HEADER = /^( +\+ Exception Group )?Traceback /;

const PYTHON_CHAIN = /^(During handling of the|The) above exception/;

/** Python prints this prefix on each line of an exception group, for example from `asyncio.TaskGroup`. */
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
  const innermost = lines.findLastIndex((line) => FRAME_FORMATS.python.readLocation(line) !== null);
  const index = lines.findIndex((line, lineIndex) => lineIndex > innermost && !line.startsWith(" "));
  const message = lines[index];
  if (innermost < 0 || message === undefined) return null;
  const start = lines.findLastIndex((line, lineIndex) => lineIndex < innermost && !line.startsWith(" "));
  const outermostFirst = readFrames(FRAME_FORMATS.python, lines, start + 1, index);
  const frames = outermostFirst.map((frame) => addSourceLine(frame, lines)).toReversed();

  // One error can trigger more errors inside a library, for example when asyncio cancels its tasks. Prefer
  // the traceback that reaches user code.
  const isChained = PYTHON_CHAIN.test(lines[start - 1] ?? "");
  if (!isChained || frames.some(isUserCode)) return { index, message, frames };
  const original = parsePythonTraceback(lines.slice(0, start - 1));
  return original?.frames.some(isUserCode) ? original : { index, message, frames };
}

function addSourceLine(frame: PrintedFrame, lines: readonly string[]): PrintedFrame {
  const next = Math.max(...frame.indexes) + 1;
  const source = lines[next];
  if (!source?.startsWith("    ")) return frame;
  return { ...frame, indexes: [...frame.indexes, next], source: source.trim() };
}

const RUBY_ERROR = /^\S[^:]*(?::[^:]+)?:\d+:(?:in [`'].*?': | (?=syntax error))(.*)/;

/** Matches an error raised while handling another. The original error is printed next. */
const RUBY_WRAPPER = /:in [`']rescue in /;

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

/**
 * Matches an `at` frame, even after a logger prefix or without a line number: `at JSON.parse (<anonymous>)`.
 */
const ANY_AT_FRAME = /(^\s|\s\s)at \S/;

/** `... 12 more`, which stands for frames that are left out. */
const OMITTED_FRAMES = /^\s+\.\.\. \d+ /;

function isAtFrame(line: string): boolean {
  return ANY_AT_FRAME.test(line) || OMITTED_FRAMES.test(line);
}

const CAUSE = /(^|\s)(Caused by|\[cause\]): /;

/** Matches an error's name and message, after any runtime or logger prefix. */
const NAMED_ERROR = /(?<=^|\s)[\w.$]*(Error|Exception)(: .*| \[\w+\]: .*|$)/;

const JVM_PREAMBLE = /^(Exception in thread ".*?"|Caused by:) /;

/**
 * The prefix of Deno's error messages. Our usual heuristics miss these messages: Deno prints source code
 * between the message and the frames, and many of its error names lack `Error`.
 */
const DENO_PREAMBLE = /^error: Uncaught (\(in promise\) )?/;

/** An error message can span several lines, for example when it includes an assertion diff. */
const MAX_MESSAGE_LINES = 20;

/** Node prints three lines above an error: the location, the source line, and a `^` marker. */
const NODE_PREAMBLE_LINES = 3;

/**
 * Parses a JVM or JavaScript stack trace: the error, then one `at` line per frame, innermost first. For
 * chained errors, returns the root cause (printed last). Appends the outer errors' frames in case the root
 * cause has none in user code.
 *
 *     TypeError: Cannot read properties of undefined (reading 'push')
 *         at handleSend (/home/me/node.js:31:14)
 */
function parseAtFrames(lines: readonly string[]): ParsedError | null {
  // Rust's backtraces have `at` lines, too.
  if (lines.some((line) => RUST_PANIC.test(line))) return null;
  const lastFrame = lines.findLastIndex((line) => ANY_AT_FRAME.test(line) && /:\d+(\)|:\d+)/.test(line));
  if (/\.rs:\d/.test(lines[lastFrame] ?? "")) return null;
  const index = findHeader(lines, lastFrame);
  const header = lines[index];
  if (header === undefined) return null;
  const isJvm = FRAME_FORMATS.jvm.readLocation(lines[lastFrame] ?? "") !== null;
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
  const message =
    NAMED_ERROR.exec(header)?.[0] ?? header.replace(JVM_PREAMBLE, "").replace(DENO_PREAMBLE, "");
  return { index, message: message.trim(), frames };
}

/**
 * Searches upwards from a stack trace's last frame for the error message. Returns the index of the message's
 * first line, or -1.
 */
function findHeader(lines: readonly string[], lastFrame: number): number {
  const lastLine = lines.findLastIndex((line, index) => index <= lastFrame && !isAtFrame(line));
  for (let index = lastLine; index >= Math.max(0, lastLine - MAX_MESSAGE_LINES); index--) {
    const line = lines[index] ?? "";
    if (isAtFrame(line)) break;
    if (CAUSE.test(line) || JVM_PREAMBLE.test(line) || DENO_PREAMBLE.test(line) || NAMED_ERROR.test(line))
      return index;
  }
  return lastLine;
}

const CAUSE_NUMBER = /^ +\d+: /;

/**
 * Matches an error without a parsable stack trace: `KeyError: 3`, Ruby's `… (NameError)`, an unawaited
 * coroutine, or Elixir's `** (KeyError) …`.
 */
const ERROR_LINE =
  /^(Uncaught )?[\w.:]*(Error|Exception)\b|\([\w:]*Error\)$|was never awaited$|^\s*\*\* \([\w.]+\) /;

/**
 * If the error lists its causes, as those of Rust's `anyhow` do, returns the root cause, which comes last.
 *
 *     Error: could not parse a request
 *     Caused by:
 *         0: invalid body
 *         1: missing field `key`
 */
function parseErrorLine(lines: readonly string[]): ParsedError | null {
  let index = lines.findLastIndex((line) => ERROR_LINE.test(line));
  if (index < 0) return null;
  if (lines[index + 1] === "Caused by:" && index + 2 < lines.length) {
    index += 2;
    while (CAUSE_NUMBER.test(lines[index + 1] ?? "")) index++;
  }
  const message = (lines[index] ?? "").replace(CAUSE_NUMBER, "").trim();
  return { index, message, frames: [] };
}

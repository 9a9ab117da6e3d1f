/**
 * Finds an uncaught error in a node's stderr, and the innermost stack frame in the author's own code.
 *
 * The runtimes of Go, Rust, Python, Java and JavaScript each print a fixed format. Frames in the standard
 * library and in dependencies are skipped, because the mistake is almost never there.
 *
 * To add a language, write a `Parser`, list it in `PARSERS`, and teach `beginsTrace` its first line.
 */

export interface LoggedError {
  /** The error's type and message, without the runtime's preamble. */
  readonly message: string;
  /** Null if the output has no frame in the author's code. */
  readonly frame: Frame | null;
  /** The lines of stderr that show the error and the frame, in their original order. */
  readonly excerpt: readonly string[];
}

export interface Frame {
  readonly file: string;
  readonly line: number;
}

interface ParsedFrame extends Frame {
  /** The indexes of the lines that make up the frame. */
  readonly indexes: readonly number[];
}

interface ParsedError {
  /** The index of the line that holds the message. */
  readonly index: number;
  readonly message: string;
  readonly frame: ParsedFrame | null;
}

/** Gets the lines of stderr without the empty ones. Returns null if they have no error in its format. */
type Parser = (lines: readonly string[]) => ParsedError | null;

const PARSERS: readonly Parser[] = [parseGoPanic, parseRustPanic, parsePythonTraceback, parseAtFrames];

/** Without a frame, this many lines on either side of the error may still show its place. */
const CONTEXT_LINES = 3;

/** Returns the last error in the output, or null if nothing in it looks like one. */
export function findLoggedError(stderr: readonly string[]): LoggedError | null {
  const lines = stderr.filter((line) => line.trim() !== "");
  const candidates = PARSERS.flatMap((parse) => parse(lines) ?? []);
  const lastCandidate = candidates.toSorted((a, b) => a.index - b.index).at(-1);
  const error = lastCandidate ?? parseErrorLine(lines);
  if (error === null) return null;
  const { index, message, frame } = error;
  if (frame === null) {
    const excerpt = lines.slice(Math.max(0, index - CONTEXT_LINES), index + CONTEXT_LINES + 1);
    return { message, frame, excerpt };
  }
  const shown = new Set([index, ...frame.indexes]);
  const excerpt = lines.filter((_, lineIndex) => shown.has(lineIndex));
  return { message, frame: { file: frame.file, line: frame.line }, excerpt };
}

/** Ordinary logs follow a stack trace, up to the next one. This limit keeps them from being parsed. */
const MAX_TRACE_LINES = 200;

/** Returns every error in the output that has a frame in the author's code, in order. */
export function listLoggedErrors(stderr: readonly string[]): readonly LoggedError[] {
  const starts = [...stderr.keys()].filter((index) =>
    beginsTrace(stderr[index] ?? "", stderr[index + 1] ?? ""),
  );
  const errors: LoggedError[] = [];
  for (const [index, start] of starts.entries()) {
    const end = Math.min(starts[index + 1] ?? stderr.length, start + MAX_TRACE_LINES);
    const error = findLoggedError(stderr.slice(start, end));
    if (error !== null && error.frame !== null) errors.push(error);
  }
  return errors;
}

function beginsTrace(line: string, nextLine: string): boolean {
  if (line.startsWith("Traceback ") || GO_PANIC.test(line) || RUST_PANIC.test(line)) return true;
  // On the JVM and in JavaScript, a trace begins with any unindented line that a frame follows.
  const isHeader = /^\S/.test(line) && ANY_AT_FRAME.test(nextLine);
  return isHeader && !line.startsWith("Caused by: ");
}

const GO_PANIC = /^(panic|fatal error): /;
const GO_LOCATION = /^\t(.+\.go):(\d+)/;
const GO_DEPENDENCY = /\/pkg\/mod\/|\/vendor\/|@v\d/;

/** The standard library is recognised by import path, because GOROOT can be anywhere. */
const GO_STANDARD_PACKAGES = new Set(
  `bufio bytes cmp compress container context crypto encoding errors expvar flag fmt hash internal io iter log
  maps math net os panic path reflect regexp runtime slices sort strconv strings sync syscall text time unicode
  unique`.split(/\s+/),
);

/** A copy of Maelstrom's library in the author's own module, as `glomers new` writes it. */
const GO_MAELSTROM_FUNCTION = /^(created by )?[^\s(]*\/maelstrom(\/demo\/go)?\./;

/** Whether a frame of a Go program is outside the standard library, Maelstrom's and all dependencies. */
export function isOwnGoFrame(functionLine: string, file: string): boolean {
  if (GO_DEPENDENCY.test(file) || GO_MAELSTROM_FUNCTION.test(functionLine)) return false;
  const [rootPackage = ""] = functionLine.replace("created by ", "").split(/[./(]/);
  return !GO_STANDARD_PACKAGES.has(rootPackage);
}

/**
 * Go prints two lines per frame, innermost first: the function, and then its file.
 *
 *     panic: assignment to entry in nil map
 *     goroutine 7 [running]:
 *     main.(*server).handleSend(…)
 *         /home/me/kafka/main.go:55 +0x1f
 */
function parseGoPanic(lines: readonly string[]): ParsedError | null {
  const index = lines.findLastIndex((line) => GO_PANIC.test(line));
  const message = lines[index];
  if (message === undefined) return null;
  for (let next = index + 2; next < lines.length; next++) {
    const [, file, line] = GO_LOCATION.exec(lines[next] ?? "") ?? [];
    if (file === undefined || !isOwnGoFrame(lines[next - 1] ?? "", file)) continue;
    return { index, message, frame: { file, line: Number(line), indexes: [next - 1, next] } };
  }
  return { index, message, frame: null };
}

/** Before Rust 1.73 the message stood in quotes before the location. Since then it is on the next line. */
const RUST_PANIC = /^thread '.*?' (?:\(\d+\) )?panicked at (?:'(.*)', )?(.+?):(\d+):\d+/;
const RUST_BACKTRACE_LOCATION = /^\s+at (.+\.rs):(\d+)/;
const RUST_LIBRARY = /^\/rustc\/|^library\/|[\\/]\.(cargo|rustup)[\\/]|[\\/]registry[\\/]src[\\/]/;

/**
 * Takes the first panic: later ones usually come from the lock that it poisoned or the channel it closed. If
 * it is inside a library, the backtrace is searched, which Rust prints only with RUST_BACKTRACE.
 *
 *     thread 'main' panicked at src/main.rs:42:9:
 *     called `Option::unwrap()` on a `None` value
 */
function parseRustPanic(lines: readonly string[]): ParsedError | null {
  const start = lines.findIndex((line) => RUST_PANIC.test(line));
  const [header, inlineMessage, file = "", line] = RUST_PANIC.exec(lines[start] ?? "") ?? [];
  if (header === undefined) return null;
  const isMessageOnNextLine = inlineMessage === undefined && start + 1 < lines.length;
  const index = isMessageOnNextLine ? start + 1 : start;
  const message = inlineMessage ?? lines[index] ?? header;
  if (!RUST_LIBRARY.test(file))
    return { index, message, frame: { file, line: Number(line), indexes: [start] } };
  for (let next = index + 1; next < lines.length; next++) {
    const [, caller, callerLine] = RUST_BACKTRACE_LOCATION.exec(lines[next] ?? "") ?? [];
    if (caller === undefined || RUST_LIBRARY.test(caller)) continue;
    return { index, message, frame: { file: caller, line: Number(callerLine), indexes: [next - 1, next] } };
  }
  return { index, message, frame: null };
}

const PYTHON_FRAME = /^ {2}File "(.+)", line (\d+)/;
const PYTHON_LIBRARY = /[\\/]lib(64)?[\\/]python\d|[\\/]Lib[\\/]|(site|dist)-packages|^<frozen /;

/**
 * Python prints the innermost frame last, and the error on the first unindented line after it.
 *
 *     Traceback (most recent call last):
 *       File "node.py", line 9, in handle
 *         log = logs[key]
 *     KeyError: 4
 */
function parsePythonTraceback(lines: readonly string[]): ParsedError | null {
  const innermost = lines.findLastIndex((line) => PYTHON_FRAME.test(line));
  const index = lines.findIndex((line, lineIndex) => lineIndex > innermost && !line.startsWith(" "));
  const message = lines[index];
  if (innermost < 0 || message === undefined) return null;
  for (let previous = innermost; lines[previous]?.startsWith(" "); previous--) {
    const [, file, line] = PYTHON_FRAME.exec(lines[previous] ?? "") ?? [];
    if (file === undefined || PYTHON_LIBRARY.test(file)) continue;
    const hasSourceLine = lines[previous + 1]?.startsWith("    ") === true;
    const indexes = hasSourceLine ? [previous, previous + 1] : [previous];
    return { index, message, frame: { file, line: Number(line), indexes } };
  }
  // An error can set off others inside a library, as when asyncio cancels its tasks. Each has a traceback.
  const start = lines.findLastIndex((line, lineIndex) => lineIndex < innermost && !line.startsWith(" "));
  const isChained = lines[start - 1]?.startsWith("During handling of the above exception") === true;
  const original = isChained ? parsePythonTraceback(lines.slice(0, start - 1)) : null;
  return original?.frame ? original : { index, message, frame: null };
}

/** `at app.Node.handle(Node.java:31)` */
const JVM_FRAME = /^\s+at \S+\((\S+):(\d+)\)/;
const JVM_LIBRARY =
  /\sat (\S+\/)?(java|javax|jdk|sun|kotlin|kotlinx|scala|clojure|com\.(sun|fasterxml|google|eclipsesource)|org\.(json|apache))\./;
/** `at handle (/me/node.js:31:14)` or `at async /me/node.js:31:14`. Node.js may append ` {`. */
const JS_FRAME = /\s\sat (?:async )?(?:[^(]*\()?([^()]+):(\d+):\d+\)?(?: \{)?$/;
const JS_LIBRARY =
  /^(node:|internal\/|ext:)|[\\/]node_modules[\\/]|[\\/]packages[\\/](protocol|kv-client)[\\/]/;

/** Also matches frames without a line number, such as `at JSON.parse (<anonymous>)`. */
const ANY_AT_FRAME = /(^\s|\s\s)at \S/;

/** `... 12 more`, which stands for frames that are left out. */
const OMITTED_FRAMES = /^\s+\.\.\. \d+ /;

const JVM_PREAMBLE = /^(Exception in thread ".*?"|Caused by:) /;

/**
 * The JVM and JavaScript print the error, and then one `at` line per frame, innermost first. In a chain of
 * causes the root cause comes last. If it has no frame of the author's, the error that wraps it may.
 *
 *     TypeError: Cannot read properties of undefined (reading 'push')
 *         at handleSend (/home/me/node.js:31:14)
 */
function parseAtFrames(lines: readonly string[]): ParsedError | null {
  const innermost = lines.findLastIndex((line) => JVM_FRAME.test(line) || JS_FRAME.test(line));
  const index = findHeader(lines, innermost);
  const header = lines[index];
  if (header === undefined) return null;
  // Rust's backtraces have `at` lines, too.
  if (lines.some((line) => RUST_PANIC.test(line))) return null;

  let current = index;
  let frame = findOwnAtFrame(lines, current);
  while (frame === null && lines[current]?.startsWith("Caused by: ")) {
    current = findHeader(lines, current - 1);
    frame = findOwnAtFrame(lines, current);
  }
  return { index, message: header.replace(JVM_PREAMBLE, "").trim(), frame };
}

/** Returns the index of the line above the frames that end at `lastFrame`, or -1. */
function findHeader(lines: readonly string[], lastFrame: number): number {
  return lines.findLastIndex(
    (line, index) => index <= lastFrame && !ANY_AT_FRAME.test(line) && !OMITTED_FRAMES.test(line),
  );
}

function findOwnAtFrame(lines: readonly string[], header: number): ParsedFrame | null {
  for (let next = header + 1; ANY_AT_FRAME.test(lines[next] ?? ""); next++) {
    const text = lines[next] ?? "";
    const [, file, line] = JS_FRAME.exec(text) ?? JVM_FRAME.exec(text) ?? [];
    if (file === undefined || JS_LIBRARY.test(file) || JVM_LIBRARY.test(text)) continue;
    return { file, line: Number(line), indexes: [next] };
  }
  return null;
}

/**
 * An error without a stack trace that we can read: `KeyError: 3`, Ruby's `… (NameError)`, a lost coroutine.
 */
const ERROR_LINE = /^(Uncaught )?[\w.:]*(Error|Exception)\b|\((\w|::)*Error\)$|was never awaited$/;

function parseErrorLine(lines: readonly string[]): ParsedError | null {
  const index = lines.findLastIndex((line) => ERROR_LINE.test(line));
  const message = lines[index];
  return message === undefined ? null : { index, message, frame: null };
}

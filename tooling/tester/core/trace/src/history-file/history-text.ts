/**
 * Jepsen's human-readable history.txt: `process ⇥ type ⇥ f ⇥ value ⇥ error` (MAELSTROM.md section 9). For
 * some runs, it is the only remaining file. Jepsen's log contains the same lines with a prefix, among other
 * messages.
 *
 * It has no timestamps, so an operation's time is its index: the order is right, but durations mean nothing.
 * It also does not mark a counter's final reads, which `final-reads.ts` infers.
 */
import { type Datum, isVector, Keyword } from "../datum.ts";
import { printEdn } from "../edn/print.ts";
import { EdnReader, EdnSyntaxError, readEdn } from "../edn/read.ts";
import type { Operation } from "../operation.ts";
import { decodeLatin1, decodeUtf8, NEWLINE } from "../text.ts";
import { HistorySyntaxError, OperationFieldError } from "./errors.ts";
import { markFinalReads } from "./final-reads.ts";
import { assertCheckableValue, parseOperation } from "./operation-datum.ts";

export function printHistoryTextLine({ process, type, f, value, error }: Operation): string {
  const line = `${process === "nemesis" ? ":nemesis" : process}\t:${type}\t:${f}\t${printEdn(value)}`;
  return error === undefined ? line : `${line}\t${printEdn(error)}`;
}

/** A range of byte offsets, without the newline. */
interface Line {
  readonly start: number;
  readonly end: number;
}

/** The first two columns of a line. */
interface LineHead {
  readonly process: string;
  readonly type: string;
  /** The offset of the third column. */
  readonly end: number;
}

/** Accepts spaces between columns, because terminals and editors convert tabs to spaces. */
const PLAIN_LINE_HEAD = /^(\d+|:?nemesis)[\t ]+:(invoke|ok|fail|info)[\t ]/;
/**
 * Matches an operation in Jepsen's log. The prefix varies with Jepsen's version and the log's destination,
 * but ends with the logger's name. To skip log lines inside EDN comments and strings, the prefix must not
 * start with a comment character or contain a quote.
 */
const LOG_LINE_HEAD =
  /^(?![;#/])[^"\n]{0,200}?\bjepsen\.(?:util|print)\b[-: ]+(\S+)[\t ]+:(invoke|ok|fail|info)[\t ]/m;
const TEST_START = /\bjepsen\.core\b.*\bRunning test\b/;
const MAX_LINE_HEAD_BYTES = 256;
/** How far to search for a log's first operation, which follows the cluster setup messages. */
const LOG_SEARCH_BYTES = 2 ** 20;

function decodeLineHead(bytes: Uint8Array, { start, end }: Line): string {
  return decodeLatin1(bytes.subarray(start, Math.min(end, start + MAX_LINE_HEAD_BYTES)));
}

function matchLineHead(bytes: Uint8Array, line: Line, pattern: RegExp): LineHead | null {
  const [match, process, type] = pattern.exec(decodeLineHead(bytes, line)) ?? [];
  if (match === undefined || process === undefined || type === undefined) return null;
  return { process, type, end: line.start + match.length };
}

function isBlank(bytes: Uint8Array, line: Line): boolean {
  return decodeUtf8(bytes.subarray(line.start, line.end)).trim() === "";
}

function* splitLines(bytes: Uint8Array): Iterable<Line> {
  for (let start = 0; start < bytes.length;) {
    const newline = bytes.indexOf(NEWLINE, start);
    const end = newline < 0 ? bytes.length : newline;
    yield { start, end };
    start = end + 1;
  }
}

function startsWithPlainLine(bytes: Uint8Array): boolean {
  return PLAIN_LINE_HEAD.test(decodeLatin1(bytes.subarray(0, MAX_LINE_HEAD_BYTES)).trimStart());
}

function isLog(bytes: Uint8Array): boolean {
  if (startsWithPlainLine(bytes)) return false;
  const text = decodeLatin1(bytes.subarray(0, LOG_SEARCH_BYTES));
  // Try a simple search first, because the full pattern is much slower.
  return /jepsen\.(?:util|print)\b/.test(text) && LOG_LINE_HEAD.test(text);
}

export function isHistoryText(bytes: Uint8Array): boolean {
  return startsWithPlainLine(bytes) || isLog(bytes);
}

/**
 * Parses history.txt or a log. Values are EDN, so tabs and newlines in them are escaped. Only an unquoted
 * error text, such as that of a malformed reply, may span several lines.
 *
 * @throws {HistorySyntaxError} at the first malformed operation, or at a line that cannot be skipped
 */
export function parseHistoryText(bytes: Uint8Array): readonly Operation[] {
  const isLogFile = isLog(bytes);
  const history: Operation[] = [];
  for (const line of splitLines(bytes)) {
    const head = matchLineHead(bytes, line, isLogFile ? LOG_LINE_HEAD : PLAIN_LINE_HEAD);
    if (head !== null) {
      history.push(parseLine(bytes.subarray(0, line.end), head, history.length));
    } else if (isLogFile) {
      if (history.length > 0 && TEST_START.test(decodeLineHead(bytes, line))) {
        throw new HistorySyntaxError("a second test starts here", bytes, line.start, "split the log by test");
      }
    } else if (typeof history.at(-1)?.error !== "string" && !isBlank(bytes, line)) {
      throw new HistorySyntaxError("a line should start with a process and a type", bytes, line.start);
    }
  }
  return markFinalReads(history);
}

/** Returns the offset of the line with the operation at `position`. */
export function findHistoryTextLine(bytes: Uint8Array, position: number): number {
  const pattern = isLog(bytes) ? LOG_LINE_HEAD : PLAIN_LINE_HEAD;
  const operationLines = [...splitLines(bytes)].filter(
    (line) => matchLineHead(bytes, line, pattern) !== null,
  );
  return operationLines[position]?.start ?? 0;
}

/** @param bytes - the file up to the end of this line */
function parseLine(bytes: Uint8Array, head: LineHead, position: number): Operation {
  const reader = new EdnReader(bytes, "edn", head.end);
  let valueOffset = head.end;
  try {
    const f = reader.read();
    reader.peek();
    valueOffset = reader.offset;
    const value = reader.read();
    const rest = decodeUtf8(bytes.subarray(reader.offset));
    // Treat trailing text as the error column only if it follows a tab, or the operation's type is `fail` or
    // `info`. Otherwise the text is probably part of a value with missing brackets.
    const mayHaveError = rest.startsWith("\t") || head.type === "fail" || head.type === "info";
    const hasError = mayHaveError && rest.trim() !== "";
    if (!hasError) reader.expectEnd();
    const process = /^\d+$/.test(head.process) ? Number(head.process) : head.process.replace(/^:/, "");
    if (process !== "nemesis") assertCheckableValue(value);
    const error = hasError ? parseError(rest.trim()) : undefined;
    return parseOperation({ process, type: head.type, f, value, error }, position);
  } catch (error) {
    if (error instanceof EdnSyntaxError) throw new HistorySyntaxError(error.problem, bytes, error.offset);
    if (!(error instanceof OperationFieldError)) throw error;
    throw new HistorySyntaxError(error.message, bytes, error.field === "value" ? valueOffset : head.end);
  }
}

/** Jepsen prints an error without quotes. `:net-timeout` and `[:abort "…"]` are EDN; all else is text. */
function parseError(text: string): Datum {
  try {
    const datum = readEdn(text);
    return datum instanceof Keyword || isVector(datum) ? datum : text;
  } catch {
    return text;
  }
}

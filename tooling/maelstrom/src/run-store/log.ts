/**
 * Parses Jepsen's log for what the results omit: nodes whose output Maelstrom stopped reading, and how far
 * a test came before it crashed or was stopped (MAELSTROM.md 2.6 and 4.2). The log is never in memory as a whole.
 *
 * The log goes to `jepsen.log` and to the console. The messages are the same across releases, in these
 * layouts:
 *
 *     2023-02-25 21:15:31,337{GMT}⇥WARN⇥[n1 stdout] maelstrom.process: Error!        jepsen.log
 *     WARN [2023-02-25 21:15:31,337] n1 stdout - maelstrom.process Error!             console
 *     21:15:29.491 [main] INFO jepsen.cli - Test options:                             console, at startup
 */

import {
  EdnSyntaxError,
  type ExactRecord,
  type Files,
  isExactRecord,
  isRecord,
  joinPath,
  type NodeFault,
  type NodeFaultEvent,
  printExactJson,
  readEdn,
  readLines,
  Tagged,
  type TestCrash,
  wireJson,
} from "@gossip-glomers/history";

export interface LogEntry {
  /** In milliseconds. Only differences are meaningful, because the log's time zone is unknown. */
  readonly at: number | null;
  readonly level: string;
  readonly thread: string;
  readonly logger: string;
  /** Includes continuation lines, but not the frames of a stack trace. */
  readonly message: string;
}

const TIME = String.raw`(?<at>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3})`;

const LAYOUTS: readonly RegExp[] = [
  new RegExp(
    String.raw`^(?:${TIME}\{GMT\}\t)?(?<level>[A-Z]+)\t\[(?<thread>[^\]]*)\] (?<logger>[\w.$-]+): ?(?<message>.*)$`,
  ),
  new RegExp(
    String.raw`^(?<level>[A-Z]+) \[${TIME}\] (?<thread>.*?) - (?<logger>[a-z][\w.$-]*) ?(?<message>.*)$`,
  ),
  /^\d\d:\d\d:\d\d\.\d{3} \[(?<thread>[^\]]*)\] (?<level>[A-Z]+) +(?<logger>[\w.$-]+) - (?<message>.*)$/,
];

/** Parses the first line of an entry. Returns null for any other line. */
export function parseEntryStart(line: string): LogEntry | null {
  for (const layout of LAYOUTS) {
    const groups = layout.exec(line)?.groups;
    if (groups === undefined) continue;
    const { at, level = "", thread = "", logger = "", message = "" } = groups;
    return { at: at === undefined ? null : parseTimestamp(at), level, thread, logger, message };
  }
  return null;
}

/** A crash quotes 64 lines of a node's output. Further lines of a longer entry are dropped. */
const MAX_ENTRY_CHARS = 2 ** 22;

/** Parses a whole log. Lines before the first entry, such as JVM warnings, are skipped. */
export function* parseLog(lines: Iterable<string>): Iterable<LogEntry> {
  let head: LogEntry | null = null;
  let message = "";
  for (const rawLine of lines) {
    const line = rawLine.endsWith("\r") ? rawLine.slice(0, -1) : rawLine;
    const next = parseEntryStart(line);
    if (next === null) {
      if (message.length < MAX_ENTRY_CHARS && !isStackFrame(line)) message += `\n${line}`;
      continue;
    }
    if (head !== null) yield { ...head, message: message.trimEnd() };
    head = next;
    message = next.message;
  }
  if (head !== null) yield { ...head, message: message.trimEnd() };
}

function isStackFrame(line: string): boolean {
  return /^\s+at [\w.$/<>-]+\(/.test(line) || /^\s*\.\.\. \d+ (?:common frames omitted|more)$/.test(line);
}

function parseTimestamp(text: string): number {
  return Date.parse(`${text.replace(" ", "T").replace(",", ".")}Z`);
}

/** The stages of a test, in their order. Maelstrom stores the history between `running` and `analysing`. */
export type TestStage = "starting" | "initialising" | "running" | "tearing-down" | "analysing";

/** The start of the entry with which each stage begins. */
const STAGE_STARTS: readonly (readonly [stage: TestStage, start: string])[] = [
  ["initialising", "launching "],
  ["running", "Relative time begins now"],
  ["tearing-down", "Run complete"],
  ["analysing", "Analyzing"],
];

export interface RunLog {
  /** The last stage that the test entered. */
  readonly stage: TestStage;
  /** Null if the test finished or was interrupted, or the log is truncated. */
  readonly crash: TestCrash | null;
  /** Whether a signal, such as that of Ctrl-C, stopped Maelstrom before it had stored a history. */
  readonly isInterrupted: boolean;
  /** The invalid outputs after which Maelstrom stopped reading a node. */
  readonly faults: readonly NodeFaultEvent[];
  /** The first lines of history.txt, if the test ended in the stage `running`, and so never wrote that file. */
  readonly operations: readonly string[];
}

export function readRunLog(directory: string, files: Files): RunLog | null {
  const path = joinPath(directory, "jepsen.log");
  return files.isFile(path) ? summarizeLog(parseLog(readLines(files, path))) : null;
}

/** About 50,000 operations. */
const MAX_OPERATION_CHARS = 2 ** 22;

const OPERATION = /^(?:\d+|:nemesis)\t:(?:invoke|ok|fail|info)\t.*/;

export function summarizeLog(entries: Iterable<LogEntry>): RunLog {
  const stageTimes = new Map<TestStage, number | null>();
  // A node's reader dies of its first failure.
  const readerFailures = new Map<string, LogEntry>();
  const operations: string[] = [];
  let operationChars = 0;
  let crash: TestCrash | null = null;
  let isInterrupted = false;
  let areNodesStopping = false;
  for (const entry of entries) {
    const { at, thread, logger, message } = entry;
    // With --log-stderr, a node's own lines are entries too.
    if (thread.endsWith(" stderr")) continue;
    const [entered] = STAGE_STARTS.find(([, start]) => message.startsWith(start)) ?? [];
    if (entered !== undefined && !stageTimes.has(entered)) stageTimes.set(entered, at);
    if (thread === "Jepsen shutdown hook" && !stageTimes.has("tearing-down")) {
      // Ctrl-C also reaches the nodes, so whatever follows is not their fault.
      isInterrupted = true;
      break;
    }
    if (/^(Test crashed!|Oh jeez.*Jepsen broke)/.test(message)) {
      crash = parseCrash(message.split("\n").slice(1).join("\n"));
      break;
    }
    // Nodes that send during teardown cause the same errors, but those are harmless.
    areNodesStopping ||=
      entered === "tearing-down" || (logger === "maelstrom.db" && message.startsWith("Tearing down"));
    if (areNodesStopping) continue;
    if (isReaderFailure(entry) && !readerFailures.has(thread)) readerFailures.set(thread, entry);
    const operation = operationChars < MAX_OPERATION_CHARS ? OPERATION.exec(message)?.[0] : undefined;
    if (operation !== undefined) operationChars += operation.length;
    if (operation !== undefined) operations.push(operation);
  }
  const stage = STAGE_STARTS.findLast(([name]) => stageTimes.has(name))?.[0] ?? "starting";
  // Without a history, the run's clock is that of the journal, which begins with the first `init`.
  const launchedAt = stageTimes.has("tearing-down") ? undefined : stageTimes.get("initialising");
  const start = launchedAt ?? stageTimes.get("running") ?? null;
  const faults = [...readerFailures.values()].map((entry) => parseReaderFailure(entry, start));
  return { stage, crash, isInterrupted, faults, operations: stage === "running" ? operations : [] };
}

function isReaderFailure({ thread, logger, message }: LogEntry): boolean {
  return /^\S+ stdout$/.test(thread) && logger === "maelstrom.process" && message.startsWith("Error!");
}

/** Parses `[n1 stdout] maelstrom.process: Error!` and the exception that killed the reader of n1's stdout. */
function parseReaderFailure(entry: LogEntry, start: number | null): NodeFaultEvent {
  const node = entry.thread.slice(0, -" stdout".length);
  const exception = entry.message.slice("Error!".length).trim();
  const elapsedMs = entry.at === null || start === null ? 0 : Math.max(entry.at - start, 0);
  return { kind: "fault", at: elapsedMs * 1e6, node, fault: parseNodeFault(exception) };
}

const NOT_JSON =
  /printed a line to STDOUT which was not well-formed JSON:\n([\s\S]*?)\nDid you mean to encode/;
const MALFORMED =
  /Malformed network message\. [^\n]* via STDOUT:\n\n([\s\S]*?)\n+This is malformed because:\n\n([\s\S]*?)(?:\n+See doc\/|$)/;
const INVALID_ADDRESS = /Invalid (dest|source) for message (#[^\n]*)/;
const CLOSED_CLIENT = /No such node in network: "(c\d+)"/;
/** Stricter than `isClient`: only an address of this form can have belonged to one of Maelstrom's clients. */
const CLIENT_ID = /^c\d+$/;

function parseNodeFault(exception: string): NodeFault {
  const line = NOT_JSON.exec(exception)?.[1];
  if (line !== undefined) return { fault: "not-json", line, reason: describeInvalidJson(line) };
  const [, message, errors] = MALFORMED.exec(exception) ?? [];
  if (message !== undefined)
    return { fault: "malformed-message", line: restoreLine(message), reason: joinLines(errors ?? "") };
  const [, end, printed] = INVALID_ADDRESS.exec(exception) ?? [];
  if (printed !== undefined) return parseAddressFault(end === "dest" ? "dest" : "src", printed);
  // The client has left between Maelstrom's check of the address and the delivery.
  const client = CLOSED_CLIENT.exec(exception)?.[1];
  if (client !== undefined) return { fault: "late-reply", line: "(not in the log)", client, request: null };
  return { fault: "malformed-message", line: "(not in the log)", reason: joinLines(exception) };
}

/** Maelstrom's log omits the parser's error. */
function describeInvalidJson(line: string): string {
  return line.trim() === "{"
    ? "Maelstrom reads each line as a whole message, so print JSON on one line, without indentation"
    : "Maelstrom could not read it as JSON";
}

/** Turns the EDN in which Maelstrom quotes a malformed message back into the JSON that the node printed. */
function restoreLine(printed: string): string {
  const message = parsePrintedMessage(printed);
  if (message === null) return joinLines(printed);
  // Maelstrom adds an empty body to any object without one, such as a log record.
  const { body, ...withoutBody } = message;
  const hasBody = !isExactRecord(body) || Object.keys(body).length > 0;
  return printExactJson(hasBody ? message : withoutBody);
}

/**
 * Classifies a message whose source or destination does not exist. A reply to an unknown client means that
 * the client has timed out and left, so the reply was more than 5 s late.
 */
function parseAddressFault(field: "dest" | "src", printed: string): NodeFault {
  const message = parsePrintedMessage(printed);
  if (message === null) return { fault: "unknown-address", line: printed, address: `an unknown ${field}` };
  const line = printExactJson(message);
  const { [field]: named, body = null } = message;
  const address = typeof named === "string" ? named : printExactJson(named ?? null);
  const isReply = isExactRecord(body) && Object.hasOwn(body, "in_reply_to");
  return field === "dest" && CLIENT_ID.test(address) && isReply
    ? { fault: "late-reply", line, client: address, request: null }
    : { fault: "unknown-address", line, address };
}

/** Parses `#maelstrom.net.message.Message{:id 71, :src "n1", …}`, and drops the id that Maelstrom added. */
function parsePrintedMessage(printed: string): ExactRecord | null {
  try {
    const datum = readEdn(printed);
    const record = datum instanceof Tagged ? datum.value : datum;
    if (!isRecord(record)) return null;
    const { id: _, ...message } = record;
    const json = wireJson(message);
    return isExactRecord(json) ? json : null;
  } catch (error) {
    if (error instanceof EdnSyntaxError) return null;
    throw error;
  }
}

const EXITED =
  /Node (\S+) crashed with exit status (-?\d+)\. Before crashing, it wrote to STDOUT:\n\n([\s\S]*?)(?:\n\nAnd to STDERR:\n\n([\s\S]*?)(?:\n\nFull STDERR logs|$)|$)/;
const NO_INIT = /Expected node (\S+) to respond to an init message[^\n]*/;
/** Only a node is started in a directory of its own. Maelstrom also runs git, gnuplot and dot. */
const NO_PROGRAM = /Cannot run program "([^"]*)" \(in directory [^\n]*?\): ((?:error=|CreateProcess)[^\n]*)/;

function parseCrash(exception: string): TestCrash {
  const [, node, status, stdout = "", stderr = ""] = EXITED.exec(exception) ?? [];
  if (node !== undefined && status !== undefined)
    return {
      kind: "node-exited",
      node,
      status: Number(status),
      stdout: nonBlankLines(stdout),
      stderr: nonBlankLines(stderr),
    };
  const init = NO_INIT.exec(exception);
  if (init !== null) return { kind: "init-failed", node: init[1] ?? "", reason: init[0] };
  const [, program, reason] = NO_PROGRAM.exec(exception) ?? [];
  if (program !== undefined && reason !== undefined) return { kind: "not-started", program, reason };
  const [firstLine = "", ...details] = nonBlankLines(exception);
  return { kind: "other", reason: firstLine, details };
}

function nonBlankLines(text: string): readonly string[] {
  return text.split("\n").filter((line) => line.trim() !== "");
}

function joinLines(text: string): string {
  return text.trim().replace(/\s*\n\s*/g, " ");
}

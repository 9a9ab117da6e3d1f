/**
 * Streams Jepsen's log to extract what the results omit: the output that made Maelstrom stop reading a node,
 * and how far a test got before it crashed or was stopped (MAELSTROM.md 2.6 and 4.2).
 *
 * The result contains only facts. The engine turns them into run events, and explains that run like any
 * other.
 */

import { type Files, joinPath, type Nanoseconds, readLines, type TestCrash } from "@gossip-glomers/trace";
import { type LogEntry, parseLog } from "./log-entries.ts";
import { isOperation, type LoggedOperation, OperationLog } from "./logged-operations.ts";
import { parseRejectedOutput, type RejectedOutput } from "./rejected-output.ts";

/** The stages of a test, in their order. Maelstrom stores the history between `running` and `analysing`. */
export type TestStage = "starting" | "initialising" | "running" | "tearing-down" | "analysing";

/** The log message prefix that begins each stage. */
const STAGE_STARTS: readonly (readonly [stage: TestStage, start: string])[] = [
  ["initialising", "launching "],
  ["running", "Relative time begins now"],
  ["tearing-down", "Run complete"],
  ["analysing", "Analyzing"],
];

interface Rejection {
  /** Time since the start of the history or, if there is none, of the journal. */
  readonly at: Nanoseconds;
  readonly node: string;
  readonly output: RejectedOutput;
}

export interface RunLog {
  /** The last stage that the test entered. */
  readonly stage: TestStage;
  /** Null if the test finished or was interrupted, or the log is truncated. */
  readonly crash: TestCrash | null;
  /** Whether a signal, such as that of Ctrl-C, stopped the test before it had stored a history. */
  readonly isInterrupted: boolean;
  /** The nodes that Maelstrom set up, in any order. Empty for other Jepsen tests. */
  readonly nodes: readonly string[];
  /** The outputs after which Maelstrom stopped reading a node. */
  readonly rejections: readonly Rejection[];
  /** When the history begins, on the same clock as `LogEntry.at`. */
  readonly startedAt: number | null;
  /**
   * The first logged operations. Empty unless the test ended in the `running` stage, before it could write
   * its history.
   */
  readonly operations: readonly LoggedOperation[];
  readonly operationCounts: OperationLog["counts"];
}

export function readRunLog(directory: string, files: Files): RunLog | null {
  const path = joinPath(directory, "jepsen.log");
  return files.isFile(path) ? summarizeLog(parseLog(readLines(files, path))) : null;
}

export function summarizeLog(entries: Iterable<LogEntry>): RunLog {
  const stageTimes = new Map<TestStage, number | null>();
  const nodes = new Set<string>();
  // Keep only each node's first failure, because it kills the reader thread.
  const readerFailures = new Map<string, LogEntry>();
  const operations = new OperationLog();
  let crash: TestCrash | null = null;
  let isInterrupted = false;
  let areNodesStopping = false;
  for (const entry of entries) {
    const { at, thread, logger, message } = entry;
    // Skip the nodes' own output, which --log-stderr adds to the log.
    if (thread.endsWith(" stderr")) continue;
    const entered = findStage(entry);
    if (entered !== undefined && !stageTimes.has(entered)) stageTimes.set(entered, at);
    if (thread === "Jepsen shutdown hook" && !stageTimes.has("tearing-down")) {
      // Ctrl-C also reaches the nodes, so whatever follows is not their fault.
      isInterrupted = true;
      break;
    }
    if (/^(Test crashed!|Oh jeez.*Jepsen broke)/.test(message)) {
      crash = parseCrash(message.split("\n").slice(1).join("\n"), stageTimes.has("initialising"));
      break;
    }
    const isAboutNodes = logger === "maelstrom.db";
    if (isAboutNodes && message.startsWith("Setting up ")) nodes.add(message.slice("Setting up ".length));
    // Stop collecting once teardown begins. Nodes that send then cause the same errors, but those are
    // harmless.
    areNodesStopping ||= entered === "tearing-down" || (isAboutNodes && message.startsWith("Tearing down"));
    if (areNodesStopping) continue;
    if (isReaderFailure(entry) && !readerFailures.has(thread)) readerFailures.set(thread, entry);
    operations.add(entry);
  }
  const stage = STAGE_STARTS.findLast(([name]) => stageTimes.has(name))?.[0] ?? "starting";
  const startedAt = stageTimes.get("running") ?? null;
  // If there are no operations, measure times from the first `init`, where the message journal begins.
  const hasOperations = stageTimes.has("tearing-down") || operations.kept.length > 0;
  const origin = hasOperations ? startedAt : (stageTimes.get("initialising") ?? startedAt);
  return {
    stage,
    crash,
    isInterrupted,
    nodes: [...nodes],
    rejections: [...readerFailures.values()].map((entry) => toRejection(entry, origin)),
    startedAt,
    operations: stage === "running" ? operations.kept : [],
    operationCounts: operations.counts,
  };
}

function findStage(entry: LogEntry): TestStage | undefined {
  // Older versions of Jepsen do not announce their first operation.
  if (isOperation(entry)) return "running";
  const [stage] = STAGE_STARTS.find(([, start]) => entry.message.startsWith(start)) ?? [];
  return stage === "initialising" && entry.logger !== "maelstrom.process" ? undefined : stage;
}

function isReaderFailure({ thread, logger, message }: LogEntry): boolean {
  return /^\S+ stdout$/.test(thread) && logger === "maelstrom.process" && message.startsWith("Error!");
}

/** Parses `[n1 stdout] maelstrom.process: Error!` and the exception that killed the reader of n1's stdout. */
function toRejection(entry: LogEntry, origin: number | null): Rejection {
  const node = entry.thread.slice(0, -" stdout".length);
  const elapsedMs = entry.at === null || origin === null ? 0 : Math.max(entry.at - origin, 0);
  return { at: elapsedMs * 1e6, node, output: parseRejectedOutput(entry) };
}

const EXITED =
  /Node (\S+) crashed with exit status (-?\d+)\. Before crashing, it wrote to STDOUT:\n\n([\s\S]*?)(?:\n\nAnd to STDERR:\n\n([\s\S]*?)(?:\n\nFull STDERR logs|$)|$)/;
const NO_INIT = /Expected node (\S+) to respond to an init message[^\n]*/;
/** "in directory" distinguishes a node from the other programs that Maelstrom runs: git, gnuplot and dot. */
const NO_PROGRAM = /Cannot run program "([^\n]*?)" \(in directory "[^\n]*?"\): ([^\n]*)/;
/** Java 17 writes `error=13, Permission denied`, and Java 25 `Exec failed, error: 13 (Permission denied)`. */
const SYSTEM_ERROR = /(\d+)\W+(.*?)\W*$/;

function parseCrash(exception: string, hasLaunchedNode: boolean): TestCrash {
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
  const [, program, error = ""] = NO_PROGRAM.exec(exception) ?? [];
  if (program !== undefined && hasLaunchedNode) {
    const [, errno, reason = error.trim()] = SYSTEM_ERROR.exec(error) ?? [];
    return { kind: "not-started", program, errno: errno === undefined ? null : Number(errno), reason };
  }
  const [firstLine = "", ...details] = nonBlankLines(exception);
  return { kind: "other", reason: firstLine, details };
}

function nonBlankLines(text: string): readonly string[] {
  return text.split("\n").filter((line) => line.trim() !== "");
}

/**
 * Reads a stored run, ours or Maelstrom's (MAELSTROM.md 17.2): its history, its results, and the command that
 * produced it. Each file is optional, because Maelstrom writes the history only after the last operation.
 */
import { type DatumRecord, isRecord } from "../datum.ts";
import { readEdn } from "../edn/read.ts";
import { HistorySyntaxError } from "../history-file/errors.ts";
import { locateField, type ParsedHistory, parseHistory } from "../history-file/parse-history.ts";
import { decodeUtf8, InvalidTextError, type TextPosition, toUtf8 } from "../text.ts";
import { parseTrace, type Trace } from "../trace/read.ts";
import { splitShellWords } from "./argv.ts";
import {
  type Files,
  findFirstFile,
  findTraceFile,
  joinPath,
  listWithExtension,
  readText,
  TRACE_FILE,
} from "./files.ts";
import { type JournalEvent, listJournalFiles, readJournal } from "./read-journal.ts";
import { readLastLines, readLines } from "./read-lines.ts";
import { restorePollResults } from "./restore-polls.ts";
import { StoreError, withStoreError } from "./store-error.ts";

export interface StoredRun extends ParsedHistory {
  /** The run's folder, or the path of a standalone history file. */
  readonly directory: string;
  /** Null if the run did not finish. */
  readonly results: DatumRecord | null;
  /** Null for a Maelstrom run. */
  readonly trace: Trace | null;
  /** Maelstrom's network journal. Null for our runs, whose messages are in the trace. */
  readonly journal: readonly JournalEvent[] | null;
  /** Whether the folder contains only part of a journal. If so, `journal` is null. */
  readonly isJournalIncomplete?: boolean;
  /** The arguments of `maelstrom test`, if the folder records them. */
  readonly arguments: readonly string[] | null;
  /** The command line that repeats one of our runs. */
  readonly command: string | null;
  /** The lines of each node's stderr. Very long logs are truncated. */
  readonly nodeLogs: ReadonlyMap<string, readonly string[]>;
  /** The number of lines in each file of node-logs, if those were read. */
  readonly nodeLogLengths?: ReadonlyMap<string, number> | undefined;
}

/** The names that a run's history file may have, in order of preference. */
const HISTORY_FILES = ["history.edn", "history.json", "history.txt"];

/** Files that Maelstrom creates before it starts a node. `jepsen.log` is often git-ignored. */
const START_FILES = ["jepsen.log", "test.jepsen"];

/**
 * How much to read from the end of each node log. This fits a full goroutine dump, and is far more than a
 * report or page shows.
 */
const MIN_NODE_LOG_CHARS = 2 ** 19;

/** Returns the name of the history file in a folder, or null if it has none. */
export function findHistoryFileName(directory: string, files: Files): string | null {
  return HISTORY_FILES.find((name) => files.isFile(joinPath(directory, name))) ?? null;
}

/** Whether a folder contains a trace or a history. */
export function hasHistory(directory: string, files: Files): boolean {
  return findTraceFile(directory, files) !== null || findHistoryFileName(directory, files) !== null;
}

/** Whether a folder contains a Maelstrom run that started but stored no history. */
export function isAbortedRun(directory: string, files: Files): boolean {
  return !hasHistory(directory, files) && findFirstFile(directory, START_FILES, files) !== null;
}

export function isRun(directory: string, files: Files): boolean {
  return hasHistory(directory, files) || isAbortedRun(directory, files);
}

/**
 * Reads a run's folder, or a standalone history file.
 *
 * @throws {StoreError} naming the first malformed file and the position in it
 */
export function readStoredRun(directory: string, files: Files): StoredRun {
  const trace = findTraceFile(directory, files) === null ? null : readTrace(directory, files);
  const isAborted = isAbortedRun(directory, files);
  const parsed =
    trace === null && !isAborted ? readHistory(directory, files) : extractHistory(trace?.events ?? []);
  // Skip the results of an aborted run. There is no history to compare them with, so a damaged file should
  // not cause an error.
  const hasResults = !isAborted && files.isFile(joinPath(directory, "results.edn"));
  const results = hasResults ? readResults(directory, files) : null;
  const eventCount = countJournalEvents(results);
  const journal = readJournal(directory, files, { mayBeCutOff: isAborted, eventCount });
  return {
    directory,
    ...parsed,
    history: restorePollResults(parsed.history, directory, files),
    results,
    trace,
    journal,
    isJournalIncomplete: journal === null && listJournalFiles(directory, files).length > 0,
    arguments: readMaelstromArguments(directory, files),
    command: readCommand(directory, files),
    ...(trace === null ? readNodeLogs(directory, files) : { nodeLogs: extractNodeLogs(trace) }),
  };
}

/** Returns the number of sends and receives that Maelstrom counted, if its results say. */
function countJournalEvents(results: DatumRecord | null): number | undefined {
  const counts = isRecord(results?.net) ? results.net.all : undefined;
  if (!isRecord(counts)) return undefined;
  const { "send-count": sends, "recv-count": receives } = counts;
  return typeof sends === "number" && typeof receives === "number" ? sends + receives : undefined;
}

/**
 * Reads the node logs from the trace, because the files in node-logs can be too large for memory. The trace
 * keeps the first and last lines of each log.
 */
function extractNodeLogs({ header, events }: Trace): StoredRun["nodeLogs"] {
  const logs = new Map<string, string[]>(header.nodes.toSorted().map((node) => [node, []]));
  for (const event of events) {
    if (event.kind === "log") logs.get(event.node)?.push(event.line);
  }
  return logs;
}

function extractHistory(events: Trace["events"]): ParsedHistory {
  const history = events.flatMap((event) => (event.kind === "op" ? event.op : []));
  return { history, timed: true, ignoredFields: [] };
}

/**
 * Returns the history file's path. If the folder has no history, defaults to history.edn, so that the later
 * read error names that file.
 */
export function resolveHistoryFile(path: string, files: Files): string {
  if (files.isFile(path)) return path;
  return findFirstFile(path, HISTORY_FILES, files) ?? joinPath(path, "history.edn");
}

/**
 * Reads the history in a run's folder, or in a file.
 *
 * @throws {StoreError} naming the line and column of the first malformed operation
 */
export function readHistory(path: string, files: Files): ParsedHistory {
  const file = resolveHistoryFile(path, files);
  const bytes = readAsUtf8(file, files);
  try {
    return parseHistory(bytes);
  } catch (cause) {
    if (cause instanceof InvalidTextError)
      throw new StoreError(`${file} cannot be read`, cause, cause.advice);
    if (!(cause instanceof HistorySyntaxError)) throw cause;
    throw errorAtPosition(file, cause, cause, cause.advice ?? REPAIR_ADVICE);
  }
}

/**
 * Creates the error for an operation that was parsed, but has a field that its workload does not allow.
 *
 * @param path - the run's folder, or the history file
 * @param position - the operation's position in the history
 * @param field - the name of the offending field
 */
export function operationError(
  path: string,
  position: number,
  field: string,
  cause: unknown,
  files: Files,
  advice: string = REPAIR_ADVICE,
): StoreError {
  const file = resolveHistoryFile(path, files);
  if (!files.isFile(file)) return new StoreError(`${path}, operation ${position}`, cause, "correct it");
  return errorAtPosition(file, locateField(readAsUtf8(file, files), position, field), cause, advice);
}

const REPAIR_ADVICE = "correct that line";

function errorAtPosition(path: string, position: TextPosition, cause: unknown, advice: string): StoreError {
  const { line, column } = position;
  return new StoreError(`${path}, line ${line}, column ${column}`, cause, advice);
}

/** @throws {StoreError} if results.edn is malformed, or is missing because the run was interrupted */
export function readResults(directory: string, files: Files): DatumRecord {
  const path = joinPath(directory, "results.edn");
  const bytes = readAsUtf8(path, files);
  return withStoreError(`${path} is malformed`, "run the test again", () => {
    const results = readEdn(decodeUtf8(bytes));
    if (!isRecord(results)) throw new Error("it should be a map with keyword keys");
    return results;
  });
}

/** @throws {StoreError} naming the first malformed line */
export function readTrace(directory: string, files: Files): Trace {
  const path = findTraceFile(directory, files) ?? joinPath(directory, TRACE_FILE);
  const bytes = readAsUtf8(path, files);
  return withStoreError(`${path} is malformed`, "run the test again", () => parseTrace(decodeUtf8(bytes)));
}

function readAsUtf8(path: string, files: Files): Uint8Array {
  const advice = "name the folder of a finished run, such as store/latest";
  return withStoreError(`${path} cannot be read`, advice, () => toUtf8(files.read(path)));
}

/** Returns the end of each node's stderr. */
export function readNodeLogs(
  directory: string,
  files: Files,
): Pick<StoredRun, "nodeLogs" | "nodeLogLengths"> {
  const folder = joinPath(directory, "node-logs");
  const names = listWithExtension(files, folder, ".log");
  const nodeLogs = new Map<string, readonly string[]>();
  const nodeLogLengths = new Map<string, number>();
  for (const name of names.sort()) {
    const node = name.slice(0, -".log".length);
    const { lines, lineCount } = readLastLines(files, joinPath(folder, name), MIN_NODE_LOG_CHARS);
    nodeLogs.set(node, lines);
    nodeLogLengths.set(node, lineCount);
  }
  return { nodeLogs, nodeLogLengths };
}

/**
 * Returns the arguments after `maelstrom test`, or null if the folder does not record them.
 *
 * Jepsen logs the command line at the start of `jepsen.log`: `lein run test -w echo --bin …`. Collections of
 * runs often have a `meta.json` with a list of `arguments` instead.
 */
function readMaelstromArguments(directory: string, files: Files): readonly string[] | null {
  const logPath = joinPath(directory, "jepsen.log");
  for (const line of files.isFile(logPath) ? readLines(files, logPath) : []) {
    const commandLine = /^(?:lein run|\S*maelstrom\S*) test (.*)/.exec(line)?.[1];
    if (commandLine !== undefined) return splitShellWords(commandLine);
  }

  const argv = readOptionalJsonField(joinPath(directory, "meta.json"), "arguments", files);
  if (!Array.isArray(argv) || !argv.every((argument) => typeof argument === "string")) return null;
  return argv[0] === "test" ? argv.slice(1) : argv;
}

function readCommand(directory: string, files: Files): string | null {
  const command = readOptionalJsonField(joinPath(directory, "run.json"), "command", files);
  return typeof command === "string" ? command : null;
}

/** Returns undefined if the file is missing or malformed: another tool may use the same file name. */
function readOptionalJsonField(path: string, name: string, files: Files): unknown {
  try {
    const content: unknown = JSON.parse(readText(files, path));
    return typeof content === "object" && content !== null ? Reflect.get(content, name) : undefined;
  } catch {
    return undefined;
  }
}

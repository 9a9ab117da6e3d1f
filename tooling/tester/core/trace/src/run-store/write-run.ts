/**
 * Writes a run's folder while the run is in progress, in Maelstrom's layout (MAELSTROM.md section 17.2):
 *
 *     <root>/<workload>/<UTC timestamp>/
 *       history.edn  history.txt   every invocation and completion
 *       node-logs/<node>.log       the node's stderr
 *       trace.jsonl                every event (not in Maelstrom); compressed when the run ends
 *       run.json                   what the trace must not contain: paths, versions, the command
 *       data/<node>/               the node's data directory, if the run failed
 *       working-directory/         the files that nodes wrote there, if any
 *       results.edn                written last, so a run without it was killed
 *     <root>/current               link to the run that started last
 *     <root>/latest                link to the run that ended last; also <root>/<workload>/latest
 *
 * In real time, an event is written within one turn of the event loop, so the store of a killed run is
 * complete up to that point.
 */

import { appendFileSync, existsSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Json } from "@gossip-glomers/protocol";
import { type DatumRecord, EdnSymbol } from "../datum.ts";
import { prettyEdn, printEdn } from "../edn/print.ts";
import { printHistoryTextLine } from "../history-file/history-text.ts";
import { operationDatum } from "../history-file/operation-datum.ts";
import type { TraceEvent, TraceHeader, TraceSink } from "../trace/events.ts";
import { traceHeaderLine, traceLine } from "../trace/write.ts";
import { compressTrace } from "./compress-trace.ts";
import { readInChunks } from "./disk.ts";
import { LineWriter, makeFolder, replaceLink } from "./file-writing.ts";
import { TRACE_FILE } from "./files.ts";
import type { SavedFile } from "./node-files.ts";
import type { SpooledLogs } from "./spooled-logs.ts";
import { withStoreError } from "./store-error.ts";
import { WriterGroup } from "./writer-group.ts";

const NEWLINE_BYTE = 0x0a;

export interface RunDescription {
  /**
   * The trace's first line. The folder is named after `header.workload`, and the log files after
   * `header.nodes`.
   */
  readonly header: TraceHeader;
  readonly startedAt: Date;
  /** The content of run.json. */
  readonly run: { readonly [name: string]: Json };
}

/** Stores the events of a run. End it with `finish` if there is a verdict, or else with `close`. */
export interface RunStore extends TraceSink {
  readonly directory: string;
  /** @throws {StoreError} if this event, or a buffered earlier one, cannot be written */
  write(event: TraceEvent): void;
  /**
   * Replaces the first `events.length` events of the trace with more detailed versions. Nothing may be
   * written afterwards.
   */
  replaceTrace(events: readonly TraceEvent[]): void;
  /** Replaces the truncated node logs with the complete ones. No event may be written afterwards. */
  replaceLogs(logs: SpooledLogs): void;
  /** Saves the nodes' leftover files in the run's folder. */
  saveFiles(files: readonly SavedFile[]): void;
  finish(results: DatumRecord): void;
  /** Flushes the files and points the `latest` links at this run. Idempotent. */
  close(): void;
}

/**
 * Creates the folder of a new run below `root`, and `root` itself if necessary.
 *
 * @throws {StoreError} if a folder or file cannot be created
 */
export function createRunStore(root: string, { header, startedAt, run }: RunDescription): RunStore {
  const workloadFolder = join(root, header.workload);
  const directory = createRunDirectory(workloadFolder, startedAt);
  writeFile(join(directory, "run.json"), `${JSON.stringify(run, null, 2)}\n`);
  replaceLink(join(root, "current"), directory);

  const writers = new WriterGroup();
  const historyEdn = writers.open(join(directory, "history.edn"));
  const historyText = writers.open(join(directory, "history.txt"));
  const trace = writers.open(join(directory, TRACE_FILE));
  const nodeLogs = new Map(header.nodes.map((node) => [node, writers.open(nodeLogPath(directory, node))]));
  let isClosed = false;

  function write(event: TraceEvent): void {
    writers.rethrowFlushError();
    trace.append(traceLine(event));
    if (event.kind === "op") {
      // Format the value only once for both files, because it may be long. Wrapping the text in an
      // `EdnSymbol` makes both printers emit it verbatim.
      const op = { ...event.op, value: new EdnSymbol(printEdn(event.op.value)) };
      historyEdn.append(printEdn(operationDatum(op)));
      historyText.append(printHistoryTextLine(op));
    } else if (event.kind === "log") {
      nodeLogs.get(event.node)?.append(event.line);
    }
    writers.scheduleFlush();
  }

  function replaceTrace(events: readonly TraceEvent[]): void {
    writers.close();
    const path = join(directory, TRACE_FILE);
    const replacement = new LineWriter(`${path}.new`);
    replacement.append(traceHeaderLine(header));
    for (const event of events) replacement.append(traceLine(event));
    replacement.close();
    appendRemainingLines(path, `${path}.new`, 1 + events.length);
    renameSync(`${path}.new`, path);
  }

  function replaceLogs(logs: SpooledLogs): void {
    writers.flush();
    for (const node of logs.listNodes()) {
      const path = nodeLogPath(directory, node);
      withStoreError(`${path} cannot be written`, "make room, or choose another folder", () =>
        logs.copyTo(node, path),
      );
    }
  }

  function finish(results: DatumRecord): void {
    writers.close();
    writers.rethrowFlushError();
    // The existence of results.edn marks the run as complete, so the file must appear atomically.
    const path = join(directory, "results.edn");
    writeFile(`${path}.new`, `${prettyEdn(results)}\n`);
    renameSync(`${path}.new`, path);
    close();
  }

  function close(): void {
    if (isClosed) return;
    isClosed = true;
    writers.close();
    compressTrace(directory);
    replaceLink(join(root, "latest"), directory);
    replaceLink(join(workloadFolder, "latest"), directory);
    writers.rethrowFlushError();
  }

  trace.append(traceHeaderLine(header));
  trace.flush();
  writers.flushOnExit();
  return {
    directory,
    write,
    replaceTrace,
    replaceLogs,
    saveFiles: (files) => saveFiles(directory, files),
    finish,
    close,
  };
}

function saveFiles(directory: string, files: readonly SavedFile[]): void {
  for (const file of files) {
    const path = join(directory, file.path);
    withStoreError(`${path} cannot be written`, "make room, or choose another folder", () => {
      makeFolder(dirname(path));
      writeFileSync(path, file.content);
    });
  }
}

/** Appends the file `from` to the file `to`, without its first `skippedLines` lines. */
function appendRemainingLines(from: string, to: string, skippedLines: number): void {
  let linesToSkip = skippedLines;
  withStoreError(`${to} cannot be written`, "make room, or choose another folder", () => {
    for (const chunk of readInChunks(from)) {
      let start = 0;
      for (; linesToSkip > 0; linesToSkip--) {
        const end = chunk.indexOf(NEWLINE_BYTE, start);
        if (end < 0) break;
        start = end + 1;
      }
      if (linesToSkip === 0) appendFileSync(to, chunk.subarray(start));
    }
  });
}

/**
 * Sanitizes the node name, because it comes from the command line. A name such as `../n1` must not escape the
 * folder.
 */
function nodeLogPath(directory: string, node: string): string {
  return join(directory, "node-logs", `${node.replaceAll(/[^\w.-]/g, "_")}.log`);
}

/** Creates a folder named by the start time in Jepsen's format, with a suffix if that name is taken. */
function createRunDirectory(parent: string, startedAt: Date): string {
  const timestamp = startedAt.toISOString().replaceAll(/[-:]/g, "");
  return withStoreError(`${parent} cannot be created`, "choose a folder that can be written to", () => {
    makeFolder(parent);
    for (let attempt = 1; ; attempt++) {
      const directory = join(parent, attempt === 1 ? timestamp : `${timestamp}-${attempt}`);
      try {
        mkdirSync(directory);
      } catch (error) {
        if (existsSync(directory)) continue;
        throw error;
      }
      mkdirSync(join(directory, "node-logs"));
      return directory;
    }
  });
}

function writeFile(path: string, content: string): void {
  withStoreError(`${path} cannot be written`, "make room, or choose another folder", () =>
    writeFileSync(path, content),
  );
}

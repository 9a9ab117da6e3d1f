/**
 * The folder of one run, in Maelstrom's layout (MAELSTROM.md section 17.2), written while the run goes on:
 *
 *     <root>/<workload>/<UTC timestamp>/
 *       history.edn  history.txt   each operation as it is invoked and as it completes
 *       node-logs/<node>.log       what the node wrote to stderr
 *       trace.jsonl                every event; the one file that is ours alone, compressed when the run is over
 *       run.json                   what differs between two runs of one seed: date, versions, command line
 *       results.edn                at the end; a run without it was killed
 *     <root>/current               the run that began last
 *     <root>/latest  <root>/<workload>/latest     the run that ended last
 *
 * In real time no event waits longer than one turn of the event loop to be written, so a killed run leaves a store
 * that is whole up to its end.
 */
import { existsSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Json } from "@gossip-glomers/protocol";
import type { DatumRecord } from "../datum.ts";
import { prettyEdn, printEdn } from "../edn/print.ts";
import { traceHeaderLine, traceLine } from "../trace/write.ts";
import type { TraceEvent, TraceHeader, TraceSink } from "../trace.ts";
import { attempt, TRACE } from "./files.ts";
import { historyTextLine } from "./history-text.ts";
import { operationDatum } from "./operation-datum.ts";
import { LineFile, makeFolder, packTrace, replaceLink } from "./writing.ts";

// Taken now: in virtual time most events happen in the midst of some node's work, on whose behalf the global one refuses
// to work.
const macroTask = setImmediate;

export interface RunDescription {
  /** The trace's first line; its workload names the folder, its nodes the log files. */
  readonly header: TraceHeader;
  readonly startedAt: Date;
  readonly run: { readonly [name: string]: Json };
}

/** Takes the events of a run and keeps them; `finish` ends it with a verdict, `close` without. */
export interface RunStore extends TraceSink {
  readonly directory: string;
  /** @throws {StoreError} if a file cannot be written, also one of an earlier event */
  write(event: TraceEvent): void;
  finish(results: DatumRecord): void;
  /** Writes what is left and moves the links to this run. Doing it twice does nothing. */
  close(): void;
}

/**
 * Makes the folder of a new run below `root`, which is made if need be.
 *
 * @throws {StoreError} if that is impossible
 */
export function createRunStore(root: string, { header, startedAt, run }: RunDescription): RunStore {
  const directory = createDirectory(join(root, header.workload), startedAt);
  writeWhole(join(directory, "run.json"), `${JSON.stringify(run, null, 2)}\n`);
  replaceLink(join(root, "current"), directory);
  const fileNamed = (name: string): LineFile => new LineFile(join(directory, name));
  const [historyEdn, historyText, trace] = [
    fileNamed("history.edn"),
    fileNamed("history.txt"),
    fileNamed(TRACE),
  ];
  // Node names come from the command line; one such as `../n1` must not leave the folder.
  const logs = new Map(
    header.nodes.map((node) => [node, fileNamed(`node-logs/${node.replaceAll(/[^\w.-]/g, "_")}.log`)]),
  );
  const files = [historyEdn, historyText, trace, ...logs.values()];
  let flushing: NodeJS.Immediate | null = null;
  let failure: unknown = null;
  let isClosed = false;

  /**
   * One file that cannot be written does not keep the others from it. There may be nobody to catch the error here, so it
   * is kept for the next call that can throw it.
   */
  const flush = (): void => {
    flushing = null;
    for (const file of files) {
      try {
        file.flush();
      } catch (error) {
        failure ??= error;
      }
    }
  };
  const throwFailure = (): void => {
    if (failure !== null) throw failure;
  };
  const closeFiles = (): void => {
    process.off("exit", flush);
    if (flushing !== null) clearImmediate(flushing);
    flush();
    for (const file of files) file.close();
  };
  const close = (): void => {
    if (isClosed) return;
    isClosed = true;
    closeFiles();
    packTrace(directory);
    for (const folder of [root, join(root, header.workload)]) replaceLink(join(folder, "latest"), directory);
    throwFailure();
  };

  trace.append(traceHeaderLine(header));
  trace.flush();
  // Also when a crash ends the process: an uncaught exception lets the listeners of `exit` run.
  process.on("exit", flush);
  return {
    directory,
    write(event) {
      throwFailure();
      trace.append(traceLine(event));
      if (event.kind === "op") {
        historyEdn.append(printEdn(operationDatum(event.op)));
        historyText.append(historyTextLine(event.op));
      } else if (event.kind === "log") {
        logs.get(event.node)?.append(event.line);
      }
      flushing ??= macroTask(flush);
    },
    finish(results) {
      closeFiles();
      throwFailure();
      // In one step, as results.edn says that the run is complete.
      const path = join(directory, "results.edn");
      writeWhole(`${path}.new`, `${prettyEdn(results)}\n`);
      renameSync(`${path}.new`, path);
      close();
    },
    close,
  };
}

/** Makes a folder named by the time, in Jepsen's format, and by a number if a run already has that name. */
function createDirectory(parent: string, startedAt: Date): string {
  const timestamp = startedAt.toISOString().replaceAll(/[-:]/g, "");
  return attempt(`${parent} cannot be created`, "choose a folder that can be written to", () => {
    makeFolder(parent);
    for (let number = 1; ; number++) {
      const directory = join(parent, number === 1 ? timestamp : `${timestamp}-${number}`);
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

function writeWhole(path: string, content: string): void {
  attempt(`${path} cannot be written`, "make room, or choose another folder", () =>
    writeFileSync(path, content),
  );
}

/** Reads a stored run, determines which tool made it, and converts it to the checkers' input. */
import type { RunOrigin } from "@gossip-glomers/checkers";
import type { RunLog } from "@gossip-glomers/maelstrom";
import { readRunLog } from "@gossip-glomers/maelstrom/log";
import {
  type Files,
  isAbortedRun,
  type Run,
  readStoredRun,
  runOfEvents,
  runOfHistory,
  type StoredRun,
} from "@gossip-glomers/trace";
import { dropInterruptedExits } from "../run/interrupted-exits.ts";
import { insertFaults, listLoggedFaults } from "./log-events.ts";
import { reconstructTrace } from "./maelstrom-events.ts";
import { hasJournalFiles } from "./unfinished.ts";

export interface LoadedRun extends StoredRun {
  readonly origin: RunOrigin;
  /** Whether Maelstrom ended before it stored a history. */
  readonly isAborted: boolean;
  /** The summary of jepsen.log. Null if that file is missing, or if glomers made the run. */
  readonly log: RunLog | null;
  /** The file system that contains the run. */
  readonly files: Files;
}

/** @throws {StoreError} if a file is malformed */
export function loadRun(directory: string, files: Files): LoadedRun {
  const stored = readStoredRun(directory, files);
  const log = stored.trace === null ? readRunLog(directory, files) : null;
  const loaded = { ...stored, isAborted: isAbortedRun(directory, files), log, files };
  return { ...loaded, origin: detectOrigin(loaded) };
}

function detectOrigin(stored: Omit<LoadedRun, "origin">): RunOrigin {
  const { trace, results, log, arguments: argv, nodeLogs, isAborted } = stored;
  if (trace !== null) return "glomers";
  const logsNodeStarts = log !== null && log.nodes.length > 0;
  if (hasJournalFiles(stored) || results?.net !== undefined || logsNodeStarts) return "maelstrom";
  const hasJepsenFiles = isAborted || log !== null || results !== null || argv !== null || nodeLogs.size > 0;
  return hasJepsenFiles ? "other jepsen test" : "bare history";
}

/**
 * Builds the checkers' input. Maelstrom records node faults only in its log. They are added here, so that
 * they are reported as in one of our runs.
 */
export function buildRun({ trace, results, history, journal, timed, log }: LoadedRun): Run {
  if (trace !== null) {
    const isInterrupted = results?.interrupted !== undefined;
    return runOfEvents(isInterrupted ? dropInterruptedExits(trace.events) : trace.events);
  }
  const faults = listLoggedFaults(log);
  // A run without events gets no message counts, which is better than counts of zero.
  if (journal === null)
    return { ...runOfHistory(history), nodeFaults: faults, ...(!timed && { isUntimed: true }) };
  return {
    ...runOfEvents(insertFaults(reconstructTrace(history, journal), faults)),
    isReconstructed: true,
    ...(log?.crash?.kind === "node-exited" && { hasUntimedExits: true }),
  };
}

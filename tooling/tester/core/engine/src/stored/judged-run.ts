/** Converts a checked run to the input of the HTML report. */

import {
  type Files,
  joinPath,
  lazily,
  type TraceHeader,
  traceHeaderLine,
  traceLine,
} from "@gossip-glomers/trace";
import type { JudgedRun } from "../run/outcome.ts";
import type { Workload } from "../workloads/workload.ts";
import { checkRun } from "./check-run.ts";
import { NO_OVERRIDES } from "./check-settings.ts";
import { type CheckedRun, isAboutRun } from "./checked-run.ts";

/** The subfolder of a run that contains its shrunk version. */
export const SHRUNK_FOLDER = "shrunk";

/**
 * Checks a stored run with its recorded settings.
 *
 * @param workload - replaces the recorded one
 * @throws {StoreError} if a file of the run is malformed
 * @throws {OptionError} if its workload cannot be determined
 */
export function readJudgedRun(directory: string, files: Files, workload: Workload | null = null): JudgedRun {
  return toJudgedRun(checkRun(directory, { ...NO_OVERRIDES, workload }, files));
}

/** Returns null if the run has no shrunk version. */
export function readShrunkRun(directory: string, files: Files): JudgedRun | null {
  const folder = joinPath(directory, SHRUNK_FOLDER);
  try {
    return files.list(folder) === null ? null : readJudgedRun(folder, files);
  } catch {
    // An unreadable shrunk run must not break the original run's report.
    return null;
  }
}

export function toJudgedRun(checked: CheckedRun): JudgedRun {
  const { config, run, valid, results, countServerBytes, part, stored, maelstrom } = checked;
  const getHeader = lazily(() => checked.header ?? synthesizeHeader(config.workload, run));
  const isBareHistory = config.origin === "bare history";
  // For a bare history file, also keep the notes on which settings we assumed. The reader needs them to
  // understand the verdict.
  const getFindings = lazily(() =>
    checked.findings.filter((finding) => isBareHistory || isAboutRun(finding)),
  );
  const assumed = isBareHistory ? [] : config.assumed.map(({ headline }) => headline);
  return {
    get header() {
      return getHeader();
    },
    run,
    valid,
    results,
    listAnomalies: checked.listAnomalies,
    countServerBytes,
    isAborted: checked.isAborted,
    get findings() {
      return getFindings();
    },
    interrupted: typeof stored?.interrupted === "string" ? stored.interrupted : null,
    part,
    ...(assumed.length > 0 && { assumed }),
    get partId() {
      return checked.partId;
    },
    ...(maelstrom !== undefined && { maelstrom }),
    ...(checked.comparison !== null && !checked.repeatsStoredResults && { isRejudged: true }),
    get again() {
      return checked.again;
    },
    get workloadFile() {
      return checked.workloadFile;
    },
    maelstromArguments: checked.arguments,
    // Add the log files only if the trace has no logs. Our own traces include timestamped logs.
    ...(run.logs.size === 0 && { nodeLogs: checked.nodeLogs, nodeLogLengths: checked.nodeLogLengths }),
  };
}

/** Builds a minimal header for a run that did not record its options. */
function synthesizeHeader(workload: string, { operationEvents }: JudgedRun["run"]): TraceHeader {
  const nodes = new Set([...operationEvents.values()].flatMap(({ node }) => node ?? []));
  return {
    kind: "run",
    version: 1,
    workload,
    nodes: [...nodes].sort(),
    clock: "wall",
    seed: 0,
    options: {},
    keyOrder: "maelstrom",
  };
}

/** Prints a run's trace. For a Maelstrom run, this is the reconstructed trace. */
export function printTrace({ header, run }: JudgedRun): string {
  // A bare history has no events, only operations.
  const events =
    run.events.length > 0 ? run.events : run.history.map((op) => ({ kind: "op" as const, at: op.time, op }));
  return [traceHeaderLine(header), ...events.map(traceLine)].join("\n");
}

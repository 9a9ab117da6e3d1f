/** The result of checking a stored run: the verdict, and the information about the run that reports need. */

import type { Anomaly, Validity } from "@gossip-glomers/checkers";
import { type Finding, getTraits, type Phrase } from "@gossip-glomers/diagnostics";
import {
  type DatumRecord,
  findHistoryFileName,
  lazily,
  type Run,
  type StoredRun,
  type TestCrash,
  type TraceHeader,
} from "@gossip-glomers/trace";
import { parseTestArguments } from "../options/command-line.ts";
import { OptionError } from "../options/option.ts";
import { buildTraceHeader } from "../options/write-options.ts";
import type { JudgedRun } from "../run/outcome.ts";
import type { Status } from "../run/status.ts";
import { type CheckConfig, withoutNodeArguments } from "./check-config.ts";
import type { Comparison } from "./compare-results.ts";
import type { LoadedRun } from "./load-run.ts";
import {
  findWorkloadFile,
  type RecordedOptions,
  readRecordedOptions,
  updateRepeatCommand,
} from "./recorded-options.ts";
import { readPartId, readStoredPart, type StoredPart } from "./stored-part.ts";
import type { Unfinished } from "./unfinished.ts";

export interface CheckedRun {
  /** The run's folder, or the path of a standalone history file. */
  readonly directory: string;
  /** Whether Maelstrom ended before it stored a history. */
  readonly isAborted: boolean;
  /** The name of the history file in the run's folder, if there is one. */
  readonly historyFile: string | null;
  /** Whether the history has timestamps, and not only an order. */
  readonly isTimed: boolean;
  readonly config: CheckConfig;
  readonly valid: Validity;
  readonly status: Status;
  readonly results: DatumRecord;
  /** See `RunResult`. Returns none if the checkers did not run. */
  readonly listAnomalies: () => readonly Anomaly[];
  readonly findings: readonly Finding[];
  readonly run: Run;
  /** The command line that repeats the run, if glomers made it. */
  readonly again: string | null;
  /** The run's options. Set only if glomers made the run and `glomers test` can repeat it. */
  readonly recorded: RecordedOptions | null;
  /** The file that defines the run's workload, as the user typed it. */
  readonly workloadFile: string | null;
  /**
   * The challenge part that this run belongs to, if that part did not pass. It does not affect the run's
   * verdict.
   */
  readonly part: StoredPart | null;
  /** See `JudgedRun`. */
  readonly partId: string | null;
  /** The arguments of `maelstrom test`, if the folder records them. */
  readonly arguments: StoredRun["arguments"];
  /** The content of results.edn, if the run has one. */
  readonly stored: DatumRecord | null;
  readonly comparison: Comparison | null;
  /** Whether this check followed the same rules as the stored results, and reproduced them. */
  readonly repeatsStoredResults?: boolean;
  /** Why the run has no verdict. Null if it finished. */
  readonly unfinished: Unfinished | null;
  /** Maelstrom's own crash, if its log reports one. */
  readonly crash: TestCrash | null;
  /** Why Maelstrom's own analysis of the history failed. Empty if it did not. */
  readonly failedAnalysis: readonly Phrase[];
  /** See `JudgedRun`. */
  readonly maelstrom?: JudgedRun["maelstrom"];
  /** The run's options, if it recorded them. Lazy, because a store's table rarely needs to parse them. */
  readonly header: TraceHeader | null;
  /** Returns null if the run has neither a trace nor a journal. */
  readonly countServerBytes: () => number | null;
  /** The lines of each node's stderr. */
  readonly nodeLogs: StoredRun["nodeLogs"];
  readonly nodeLogLengths?: StoredRun["nodeLogLengths"];
}

/** The fields that depend on how the run was checked. */
type CheckOutcome = Pick<
  CheckedRun,
  "config" | "run" | "valid" | "status" | "results" | "findings" | "unfinished" | "countServerBytes"
> &
  Partial<
    Pick<
      CheckedRun,
      "isTimed" | "listAnomalies" | "comparison" | "repeatsStoredResults" | "failedAnalysis" | "maelstrom"
    >
  >;

/** Adds the fields that come from the run's files. `outcome.results` and `outcome.findings` may be lazy. */
export function buildCheckedRun(stored: LoadedRun, outcome: CheckOutcome): CheckedRun {
  const { directory, command, files } = stored;
  // These are lazy, because a store's table shows none of them, and updating a command parses its options.
  const getRecorded = lazily(() => readRecordedOptions(directory, files));
  const getAgain = lazily(() => (command === null ? null : updateRepeatCommand(command, directory, files)));
  const getPartId = lazily(() => readPartId(directory, files));
  return {
    directory,
    isAborted: stored.isAborted,
    historyFile: findHistoryFileName(directory, files),
    isTimed: outcome.isTimed ?? stored.timed,
    config: outcome.config,
    valid: outcome.valid,
    status: outcome.status,
    get results() {
      return outcome.results;
    },
    listAnomalies: outcome.listAnomalies ?? (() => []),
    get findings() {
      return outcome.findings;
    },
    run: outcome.run,
    get again() {
      return getAgain();
    },
    get recorded() {
      return getRecorded();
    },
    get workloadFile() {
      const recorded = getRecorded();
      return recorded === null ? null : findWorkloadFile(recorded);
    },
    part: readStoredPart(directory, files),
    get partId() {
      return getPartId();
    },
    arguments: stored.arguments,
    stored: stored.results,
    comparison: outcome.comparison ?? null,
    repeatsStoredResults: outcome.repeatsStoredResults ?? false,
    unfinished: outcome.unfinished,
    crash: stored.log?.crash ?? null,
    failedAnalysis: outcome.failedAnalysis ?? [],
    maelstrom: outcome.maelstrom,
    get header() {
      return resolveHeader(stored);
    },
    countServerBytes: outcome.countServerBytes,
    nodeLogs: stored.nodeLogs,
    nodeLogLengths: stored.nodeLogLengths,
  };
}

/** Returns null if the run recorded no options, or if `glomers test` would reject Maelstrom's arguments. */
function resolveHeader({ trace, arguments: argv }: StoredRun): TraceHeader | null {
  if (trace !== null) return trace.header;
  if (argv === null) return null;
  try {
    return buildTraceHeader(parseTestArguments(["--no-final-phase", ...withoutNodeArguments(argv)]), 0);
  } catch (error) {
    if (error instanceof OptionError) return null;
    throw error;
  }
}

/** Whether a finding is about what happened in the run, rather than about how it was checked. */
export function isAboutRun(finding: Finding): boolean {
  return !getTraits(finding).isAboutCheck;
}

/**
 * Explains a Maelstrom or Jepsen run that stored no history, because it crashed or was stopped before its
 * last operation. Such a run has no verdict, but its logs and journal usually show why it ended.
 */
import {
  explainErrorsInLogs,
  type Finding,
  findSetupMistakes,
  getTraits,
  type Phrase,
  phrase,
} from "@gossip-glomers/diagnostics";
import type { RunLog } from "@gossip-glomers/maelstrom";
import {
  type DatumRecord,
  type NodeFaultEvent,
  type Run,
  runOfEvents,
  runOfHistory,
  type StoredRun,
} from "@gossip-glomers/trace";
import { judgeRun, withReplies } from "../run/judge-run.ts";
import type { CheckConfig } from "./check-config.ts";
import { insertFaults, listLoggedFaults, listLoggedOperations } from "./log-events.ts";
import { reconstructTrace } from "./maelstrom-events.ts";
import { createCrash, stoppedEarly, type Unfinished, warnOfIncompleteJournal } from "./unfinished.ts";
import { findStructuralProblem, findWorkloadProblem } from "./validate-history.ts";

export interface AbortedRun {
  readonly run: Run;
  /**
   * The `stats` entry of results.edn. It counts every invoked operation, including any that are missing from
   * `run`.
   */
  readonly stats: DatumRecord;
  readonly unfinished: Unfinished;
  readonly findings: readonly Finding[];
}

/** @param log - null if jepsen.log is missing */
export function explainAbortedRun(stored: StoredRun, log: RunLog | null, config: CheckConfig): AbortedRun {
  const crash = log?.crash ?? null;
  const faults = listLoggedFaults(log);
  const operations = recoverOperations(log, faults, config);
  // Ignore the journal of an interrupted run. Maelstrom flushes it only at teardown, so any reply may be
  // missing.
  const journal = crash === null ? [] : (stored.journal ?? []);
  const run = operations ?? runOfEvents(insertFaults(reconstructTrace([], journal), faults));
  const mistakes = operations === null ? findSetupMistakes(run) : findMistakes(run, config);
  const errors = mistakes.filter(({ severity }) => severity === "error");
  const warnings = mistakes.filter(({ severity }) => severity === "warning");
  // Users often press Ctrl-C after a node has died.
  if (crash === null) errors.push(...explainErrorsInLogs(stored.nodeLogs));
  if (crash !== null) warnings.push(...warnOfIncompleteJournal(stored));
  // Report causes before effects. Errors in the nodes normally come first, because they caused Maelstrom's
  // crash (a timeout, for example). If a node exited, the exit is a separate bug and comes first instead.
  const isEffect = errors.length > 0 && crash?.kind !== "node-exited";
  const unfinished =
    crash === null
      ? explainStop(log, errors.length + warnings.length > 0)
      : createCrash(crash, stored, run, isEffect);
  const leading = isEffect ? [...errors, ...unfinished.findings] : [...unfinished.findings, ...errors];
  return { run, stats: countOperations(log), unfinished, findings: [...leading, ...warnings] };
}

/** Counts pending operations as `info`, because their outcome is unknown. */
function countOperations(log: RunLog | null): DatumRecord {
  const { invoke = 0, ok = 0, fail = 0 } = log?.operationCounts ?? {};
  return { count: invoke, "ok-count": ok, "fail-count": fail, "info-count": invoke - ok - fail };
}

/**
 * Rebuilds a run from the logged operations. Returns null unless they form a well-formed history for the
 * workload.
 */
function recoverOperations(
  log: RunLog | null,
  nodeFaults: readonly NodeFaultEvent[],
  { definition }: CheckConfig,
): Run | null {
  if (log === null || definition === null) return null;
  const events = listLoggedOperations(log);
  const history = events.map(({ op }) => op);
  if (history.length === 0) return null;
  if ((findStructuralProblem(history) ?? findWorkloadProblem(history, definition)) !== null) return null;
  // Leave `events` empty, because a trace without messages would imply that the nodes sent none.
  const operationEvents = new Map(events.map((event) => [event.op.index, event]));
  return {
    ...runOfHistory(history),
    operationEvents,
    nodeFaults,
    ...(log.startedAt === null && { isUntimed: true }),
  };
}

/**
 * Findings about a single failed operation. They hold even in an incomplete run, because later operations
 * cannot change them.
 */
const FAILED_OPERATION_KINDS: readonly Finding["kind"][] = [
  "malformed-reply",
  "unexpected-exception",
  "late-reply",
];

/** Returns the findings that would hold even if the run had continued. */
function findMistakes(run: Run, config: CheckConfig): readonly Finding[] {
  const { definition } = config;
  if (definition === null) return [];
  const { findings } = judgeRun(withReplies(run, definition), definition, { ...config, isCutShort: true });
  return findings.filter(
    (finding) =>
      FAILED_OPERATION_KINDS.includes(finding.kind) ||
      (finding.severity === "error" && getTraits(finding).absence === null),
  );
}

function explainStop(log: RunLog | null, hasMistakes: boolean): Unfinished {
  const facts: Phrase[] = log?.stage === "initialising" ? [phrase("stopped-during-init")] : [];
  if (log?.isInterrupted !== true)
    return stoppedEarly({
      headline: phrase("run-incomplete"),
      because: [explainMissingHistory(log), ...facts],
    });
  const { invoke = 0, ok = 0, fail = 0, info = 0 } = log.operationCounts;
  // Requests that are merely pending say nothing about the nodes.
  if (info > 0 && ok + fail === 0) facts.push(phrase("no-request-answered", { count: invoke }));
  else if (!hasMistakes) facts.push(phrase("advice-let-run-finish"));
  const text = "interrupted by a signal, such as Ctrl-C";
  return stoppedEarly({ headline: phrase("run-interrupted", { text }), because: facts });
}

function explainMissingHistory(log: RunLog | null): Phrase {
  if (log === null) return phrase("no-history-or-log");
  return phrase(log.stage === "analysing" ? "history-removed" : "log-breaks-off");
}

/**
 * Explains a run of which Maelstrom stored no history: it crashed, or was stopped, before its last operation.
 * Such a run has no verdict, but its logs and its journal usually show why it ended.
 */
import {
  describeLastError,
  type Finding,
  findSetupMistakes,
  getTraits,
  type Phrase,
  phrase,
} from "@gossip-glomers/diagnostics";
import {
  HistorySyntaxError,
  type Operation,
  parseHistory,
  type Run,
  runOfEvents,
  runOfHistory,
  type StoredRun,
} from "@gossip-glomers/history";
import type { RunLog } from "@gossip-glomers/maelstrom";
import { judgeRun, withReplies } from "../run/judge-run.ts";
import type { CheckConfig } from "./check-config.ts";
import { reconstructTrace } from "./maelstrom-events.ts";
import { createCrash, stoppedEarly, type Unfinished } from "./unfinished.ts";
import { findStructuralProblem, findWorkloadProblem } from "./validate-history.ts";

export interface AbortedRun {
  readonly run: Run;
  readonly unfinished: Unfinished;
  readonly findings: readonly Finding[];
}

/** @param log - null if jepsen.log is missing */
export function explainAbortedRun(stored: StoredRun, log: RunLog | null, config: CheckConfig): AbortedRun {
  const crash = log?.crash ?? null;
  const faults = log?.faults ?? [];
  const history = recoverHistory(log, config);
  // Maelstrom flushes its journal only at teardown. In a part of one, any reply may be missing.
  const journal = crash !== null && history.length === 0 ? (stored.journal ?? []) : [];
  const events = [...reconstructTrace([], journal), ...faults].sort((a, b) => a.at - b.at);
  const run: Run =
    history.length === 0
      ? runOfEvents(events)
      : { ...runOfHistory(history), nodeFaults: faults, isUntimed: true };
  const mistakes = history.length === 0 ? findSetupMistakes(run) : findWrongAnswers(run, config);
  // An exit is a bug of its own. A timeout is only the effect of the mistakes.
  const isEffect = mistakes.length > 0 && crash?.kind !== "node-exited";
  const unfinished = crash === null ? explainStop(stored, log) : createCrash(crash, stored, run, isEffect);
  const findings = isEffect ? [...mistakes, ...unfinished.findings] : [...unfinished.findings, ...mistakes];
  return { run, unfinished, findings };
}

/** Returns the operations that the log has, or none if they do not form a history of the workload. */
function recoverHistory(log: RunLog | null, { definition }: CheckConfig): readonly Operation[] {
  if (log === null || log.operations.length === 0 || definition === null) return [];
  try {
    const { history } = parseHistory(new TextEncoder().encode(log.operations.join("\n")));
    const problem = findStructuralProblem(history) ?? findWorkloadProblem(history, definition);
    // The parser takes a counter's last reads for final ones, but this run never came to those.
    return problem === null ? history.map(({ final: _final, ...operation }) => operation) : [];
  } catch (error) {
    if (error instanceof HistorySyntaxError) return [];
    throw error;
  }
}

/** Returns the errors that no continuation of the run could have excused. */
function findWrongAnswers(run: Run, config: CheckConfig): readonly Finding[] {
  const { definition } = config;
  if (definition === null) return [];
  const { findings } = judgeRun(withReplies(run, definition), definition, { ...config, isCutShort: true });
  return findings.filter((finding) => finding.severity === "error" && getTraits(finding).absence === null);
}

/** People press Ctrl-C because nothing happens, and often a node has died by then. */
function explainStop({ nodeLogs }: StoredRun, log: RunLog | null): Unfinished {
  const error = [...nodeLogs.keys()]
    .map((node) => describeLastError(node, nodeLogs))
    .find((found) => found !== null);
  const facts: Phrase[] = log?.stage === "initialising" ? [phrase("stopped-during-init")] : [];
  facts.push(...(error?.facts ?? []));
  const details = error?.quotes ?? [];
  if (log?.isInterrupted === true) {
    const text = "interrupted by a signal, such as Ctrl-C";
    const because = error === undefined ? [...facts, phrase("advice-let-run-finish")] : facts;
    return stoppedEarly(`it was ${text}`, {
      headline: phrase("run-interrupted", { text }),
      because,
      details,
    });
  }
  const because = [explainMissingHistory(log), ...facts];
  return stoppedEarly("it has no history", { headline: phrase("run-incomplete"), because, details });
}

function explainMissingHistory(log: RunLog | null): Phrase {
  if (log === null) return phrase("no-history-or-log");
  return phrase(log.stage === "analysing" ? "history-removed" : "log-breaks-off");
}

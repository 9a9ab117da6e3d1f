/**
 * Turns Maelstrom's node logs into events. The lines have no timestamps, so explanations must not show `at`.
 */
import {
  type LogEvent,
  type Nanoseconds,
  type Run,
  runOfEvents,
  type StoredRun,
} from "@gossip-glomers/trace";
import { abbreviateLoggedError } from "../crashes/thrown-error.ts";
import { type Finding, plainFinding } from "../finding/finding.ts";
import { listEntries } from "../logs/entries.ts";
import { describeLoggedErrors, type ErrorNote, identifyError } from "../logs/logged-errors.ts";
import { describeOptionWarnings } from "../logs/option-warnings.ts";
import { truncateLine } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

export function toLogEvents(node: string, lines: readonly string[], at: Nanoseconds): readonly LogEvent[] {
  return lines.map((line) => ({ kind: "log", at, node, line }));
}

/** Python and Ruby report Ctrl-C as an exception, which is ignored here. */
const INTERRUPT = /\b(Keyboard)?Interrupt\b/;

/** Describes the exceptions that the nodes logged. Skips an exception if `finding` already reports it. */
export function describeErrorsInLogs(nodeLogs: StoredRun["nodeLogs"], finding?: Finding): readonly Phrase[] {
  return listErrors(nodeLogs, finding).map(({ sentence }) => sentence);
}

/**
 * Describes a node's last exception, because only the last one can have been fatal. Skips the exception if
 * `describeErrorsInLogs` already lists it first.
 */
export function describeLastError(node: string, log: readonly string[]): readonly Phrase[] {
  const nodeLogs = new Map([[node, log]]);
  const last = listEntries(toRun(nodeLogs), node).findLast(({ exception }) => exception)?.exception;
  if (last === undefined || INTERRUPT.test(last.message)) return [];
  const [first] = listErrors(nodeLogs);
  if (first !== undefined && identifyError(first.error) === identifyError(last)) return [];
  return [phrase("last-error-logged", { text: abbreviateLoggedError(last) })];
}

/** Returns a finding for each logged exception, which quotes its lines of stderr. */
export function explainErrorsInLogs(nodeLogs: StoredRun["nodeLogs"]): readonly Finding[] {
  const findings: Finding[] = [];
  for (const { sentence: headline, error } of listErrors(nodeLogs)) {
    if (headline.id !== "error-logged") continue;
    const details = error.excerpt.map((line) =>
      phrase("detail-output", { stream: "stderr", line: truncateLine(line) }),
    );
    findings.push(plainFinding("uncaught-error", "error", { headline, details }));
  }
  return findings;
}

export function describeOptionWarningsInLogs(nodeLogs: StoredRun["nodeLogs"]): readonly Phrase[] {
  return describeOptionWarnings(toRun(nodeLogs));
}

function toRun(nodeLogs: StoredRun["nodeLogs"]): Run {
  return runOfEvents([...nodeLogs].flatMap(([node, lines]) => toLogEvents(node, lines, 0)));
}

function listErrors(nodeLogs: StoredRun["nodeLogs"], finding?: Finding): readonly ErrorNote[] {
  return describeLoggedErrors(toRun(nodeLogs), finding).filter(
    ({ error }) => (error.frame !== null || error.isFromHandler === true) && !INTERRUPT.test(error.message),
  );
}

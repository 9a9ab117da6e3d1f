/**
 * Detects a stored run that did not finish. Such a run has no verdict: the rest of it might have shown an
 * anomaly, and a value that looks lost might still have arrived.
 */
import {
  describeMaelstromCrash,
  explainMaelstromCrash,
  type Finding,
  type PlainContent,
  phrase,
  plainFinding,
  render,
} from "@gossip-glomers/diagnostics";
import type { RunLog } from "@gossip-glomers/maelstrom";
import { lazily, type Run, type StoredRun, type TestCrash } from "@gossip-glomers/trace";
import type { NoVerdictReason } from "../run/status.ts";

export interface Unfinished {
  /** Whether the test itself crashed, as opposed to being stopped from outside. */
  readonly crashed: boolean;
  readonly findings: readonly Finding[];
}

/**
 * Returns null for a finished run, and for a bare history, which gives no evidence either way.
 *
 * @param crash - the crash that Maelstrom's log reports, if any
 */
export function detectUnfinished(stored: StoredRun, run: Run, crash: TestCrash | null): Unfinished | null {
  if (crash !== null) return createCrash(crash, stored, run);
  const { trace, results } = stored;
  // For a Maelstrom run, the log is the only evidence.
  if (trace === null) return null;
  if (results === null)
    return stoppedEarly({
      headline: phrase("run-incomplete"),
      because: [phrase("no-results-file")],
    });
  const { interrupted, error, stats } = results;
  if (typeof interrupted === "string")
    return stoppedEarly({
      headline: phrase("run-interrupted", { text: interrupted }),
      because: [phrase("report-covers-part")],
    });
  // Only a top-level `error` means that the test crashed before any checks. A checker reports its errors
  // inside its own result.
  if (typeof error !== "string" || stats !== undefined) return null;
  // The error is one sentence, followed by lines of detail.
  const [sentence = "", ...details] = error.split("\n");
  const content = {
    headline: phrase("test-crashed"),
    because: [phrase("test-crash-reason", { text: sentence.replace(/\.$/, "") })],
    details: details.map((text) => phrase("detail-error-message", { text })),
  };
  return { crashed: true, findings: [plainFinding("test-crashed", "error", content)] };
}

export function toNoVerdictReason(unfinished: Unfinished | null): NoVerdictReason | null {
  if (unfinished === null) return null;
  return { kind: unfinished.crashed ? "test crash" : "stopped early" };
}

/**
 * Whether Maelstrom stored a history, but never checked it. That happens if a node has exited, and only
 * jepsen.log would say so.
 */
export function lacksMaelstromsResults(stored: StoredRun, log: RunLog | null): boolean {
  const { trace, results, nodeLogs } = stored;
  const isMaelstroms = trace === null && (hasJournalFiles(stored) || nodeLogs.size > 0);
  return isMaelstroms && results === null && log?.stage !== "analysing";
}

/** Even part of a journal shows that Maelstrom made the run. */
export function hasJournalFiles({ journal, isJournalIncomplete }: StoredRun): boolean {
  return journal !== null || isJournalIncomplete === true;
}

export function warnOfIncompleteJournal({ isJournalIncomplete }: StoredRun): readonly Finding[] {
  if (!isJournalIncomplete) return [];
  return [plainFinding("assumed", "warning", { headline: phrase("journal-incomplete") })];
}

export function explainMissingResults(): Finding {
  const because = [phrase("maelstrom-stored-no-results")];
  return plainFinding("interrupted", "warning", { headline: phrase("run-incomplete"), because });
}

export function stoppedEarly(content: PlainContent): Unfinished {
  return { crashed: false, findings: [plainFinding("interrupted", "warning", content)] };
}

/** @param isCauseKnown - whether other findings say why a node's reply is missing */
export function createCrash(crash: TestCrash, stored: StoredRun, run: Run, isCauseKnown = false): Unfinished {
  const evidence = { run, nodeLogs: stored.nodeLogs };
  const findings = lazily(() => explainMaelstromCrash(crash, evidence, isCauseKnown));
  return {
    crashed: true,
    get findings() {
      return findings();
    },
  };
}

export function describeCrash(crash: TestCrash): string {
  return render(describeMaelstromCrash(crash));
}

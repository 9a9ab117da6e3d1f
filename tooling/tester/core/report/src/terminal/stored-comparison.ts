/** Describes how the results of `glomers check` compare with the results that were stored with the run. */

import type { Validity } from "@gossip-glomers/checkers";
import { readValidity, toStatus } from "@gossip-glomers/engine/data";
import type { CheckedRun, Difference } from "@gossip-glomers/engine/stored";
import { type Datum, printEdn } from "@gossip-glomers/trace";
import { pluralize, truncate } from "../format.ts";
import { countLostValues } from "../summary/run-figures.ts";
import type { RunSummary } from "../summary/run-summary.ts";
import { escapeControls } from "./escape.ts";
import { formatOutcome } from "./findings.ts";
import type { Palette } from "./style.ts";

const MAX_DIFFERENCE_LENGTH = 80;

export function formatValidity(valid: Validity, palette: Palette): string {
  return formatOutcome(toStatus(valid), palette);
}

/** Returns the lines of the report's "Stored" field. */
export function compareWithStored(
  checked: CheckedRun,
  summary: RunSummary,
  palette: Palette,
): readonly string[] {
  const { stored, comparison, unfinished } = checked;
  if (stored !== null && checked.config.definition === null) {
    return [
      `${formatValidity(readValidity(stored), palette)}: not checked again, because the workload's file was not named with -w`,
    ];
  }
  if (stored === null || comparison === null) {
    if (checked.failedAnalysis.length > 0) return ["no verdict: there is no results.edn"];
    if (checked.isAborted) return ["no history file, so there is no verdict to compare"];
    const reason =
      unfinished?.crashed === true
        ? "because the test crashed"
        : "so the test was interrupted, or it crashed";
    return [`no verdict: there is no results.edn, ${reason}`];
  }
  const storedValid = readValidity(stored);
  const verdict = formatValidity(storedValid, palette);
  const differences = listDifferences(checked);
  if (differences.length > 0) {
    const count = palette.red(`differs in ${pluralize(differences.length, "field")}`);
    return [`${verdict}: ${count}`, ...differences.map(describeDifference)];
  }
  if (unfinished !== null) return [`${verdict}: no verdict to compare with, because the run did not finish`];
  if (lacksStoredVerdict(checked)) return [`${verdict}: no verdict to compare with`];
  if (summary.outcome === "failed" && storedValid === checked.valid)
    return ["Checking the history again gives the same result, so the failure above stands"];
  return [`The run was saved as ${verdict}. Checking it again gives ${describeAgreement(checked)}`];
}

/** Whether Maelstrom stored `:unknown` only because its own analysis failed. */
function lacksStoredVerdict({ stored, failedAnalysis }: CheckedRun): boolean {
  return stored !== null && readValidity(stored) === "unknown" && failedAnalysis.length > 0;
}

/**
 * Lists the fields that differ. Skips the verdict if Maelstrom never reached one, but still compares figures.
 */
export function listDifferences(checked: CheckedRun): readonly Difference[] {
  const differences = checked.comparison?.differences ?? [];
  return lacksStoredVerdict(checked) ? differences.filter(({ field }) => field !== "valid?") : differences;
}

function describeAgreement(checked: CheckedRun): string {
  const qualification = qualifyAgreement(checked);
  if (qualification !== null) return `the same verdict ${qualification}`;
  // The comparison used the same rules as the stored run (Maelstrom's or ours), but this report may use the
  // other set, so its figures may differ from the stored ones.
  const ours = countLostValues(checked.results);
  const stored = countLostValues(checked.stored ?? {});
  if (ours === stored) return "the same verdict";
  return `the same verdict, but counts ${pluralize(ours, "lost value")} instead of ${stored}`;
}

/**
 * Qualifies an agreement between results whose verdicts differ. The comparison uses the stored run's rules
 * and skips known differences, so it can succeed even then. Returns null if the verdicts are equal.
 */
export function qualifyAgreement({ stored, comparison, valid, config }: CheckedRun): string | null {
  if (stored === null || readValidity(stored) === valid) return null;
  if (comparison?.expected.some(({ field }) => field === "valid?"))
    return "only on the checks that both make";
  return `only ${config.maelstromCompat ? "without" : "with"} --maelstrom-compat`;
}

export function describeDifference({ field, ours, stored }: Difference): string {
  const format = (datum: Datum): string => truncate(printEdn(datum), MAX_DIFFERENCE_LENGTH);
  return escapeControls(`${field}: ours ${format(ours)}, stored ${format(stored)}`);
}

/**
 * Whether our results equal the stored ones, or null if there is nothing to compare. For an unfinished run,
 * returns false if the stored results contradict the partial history, and otherwise null.
 */
export function agreesWithStored(checked: CheckedRun): boolean | null {
  if (checked.comparison === null) return null;
  if (listDifferences(checked).length > 0) return false;
  return checked.unfinished === null && !lacksStoredVerdict(checked) ? true : null;
}

/** Renders the table that `glomers check` prints for several runs, with one row per run. */

import { readValidity } from "@gossip-glomers/engine/data";
import type { CheckedRun } from "@gossip-glomers/engine/stored";
import { pluralize } from "../format.ts";
import { describeInOneLine, type RunSummary } from "../summary/run-summary.ts";
import type { NamedRun } from "./check-report.ts";
import { escapeControls } from "./escape.ts";
import { formatOutcome } from "./findings.ts";
import {
  agreesWithStored,
  describeDifference,
  formatValidity,
  listDifferences,
  qualifyAgreement,
} from "./stored-comparison.ts";
import { createStyle, type Palette } from "./style.ts";
import { alignColumns } from "./text.ts";

const MAX_DIFFERENCES_PER_ROW = 5;
const EMPTY_CELL = "–";

/** The table's data for one run. A table may have thousands of rows, so a row must not retain its run. */
export interface CheckRow extends Pick<CheckedRun, "valid">, Pick<CheckedRun["config"], "origin"> {
  readonly cells: readonly string[];
  readonly agreement: Agreement;
}

type Agreement =
  | { readonly kind: "agrees" | "disagrees" | "not compared" }
  | { readonly kind: "qualified"; readonly qualification: string };

function decideAgreement(checked: CheckedRun): Agreement {
  const agrees = agreesWithStored(checked);
  if (agrees === null) return { kind: "not compared" };
  if (!agrees) return { kind: "disagrees" };
  const qualification = qualifyAgreement(checked);
  return qualification === null ? { kind: "agrees" } : { kind: "qualified", qualification };
}

export function buildCheckRow(
  { name, run: checked }: NamedRun,
  summary: RunSummary,
  colours: boolean,
): CheckRow {
  const { palette } = createStyle(colours);
  const { valid, config, stored } = checked;
  const differences = listDifferences(checked).slice(0, MAX_DIFFERENCES_PER_ROW);
  const agreement = decideAgreement(checked);
  const repeatsStoredVerdict = config.definition === null && stored !== null;
  const headline = `${summary.part === null ? "" : `${summary.part}: `}${describeInOneLine(summary)}`;
  const cells = [
    escapeControls(name),
    config.workload,
    repeatsStoredVerdict ? EMPTY_CELL : formatOutcome(summary.outcome, palette),
    formatStoredVerdict(checked, palette),
    formatAgreement(agreement, palette),
    [escapeControls(headline), ...differences.map(describeDifference)].join("  "),
  ];
  return { cells, origin: config.origin, valid, agreement };
}

function formatStoredVerdict({ stored, crash, part }: CheckedRun, palette: Palette): string {
  if (part?.finding) return formatOutcome("failed", palette);
  if (stored !== null) return formatValidity(readValidity(stored), palette);
  return crash === null ? EMPTY_CELL : palette.red("CRASHED");
}

function formatAgreement(agreement: Agreement, palette: Palette): string {
  switch (agreement.kind) {
    case "agrees":
      return "yes";
    case "qualified":
      return palette.yellow(agreement.qualification);
    case "disagrees":
      return palette.red("NO");
    case "not compared":
      return EMPTY_CELL;
  }
}

export function renderCheckTable(rows: readonly CheckRow[], colours: boolean): string {
  const header = ["run", "workload", "ours", "stored", "agrees", "headline"].map(
    createStyle(colours).palette.bold,
  );
  return `${alignColumns([header, ...rows.map(({ cells }) => cells)])}\n${summarizeRows(rows)}`;
}

function summarizeRows(rows: readonly CheckRow[]): string {
  // Bare histories have no stored verdicts to agree with.
  if (rows.every(({ origin }) => origin === "bare history")) {
    const validCount = rows.filter(({ valid }) => valid === true).length;
    return `${validCount} of ${rows.length} histories are valid.`;
  }
  const agreements = rows.map(({ agreement }) => agreement);
  const {
    agrees = [],
    disagrees = [],
    "not compared": skipped = [],
  } = Object.groupBy(agreements, ({ kind }) => kind);
  const comparedCount = rows.length - skipped.length;
  const sentences: string[] = [];
  if (comparedCount > 0)
    sentences.push(`${agrees.length} of ${comparedCount} stored verdicts agree with ours.`);
  const qualified = agreements.filter((agreement) => agreement.kind === "qualified");
  for (const [qualification, { length }] of Map.groupBy(qualified, (each) => each.qualification))
    sentences.push(`${countRuns(length, "agrees", "agree")} ${qualification}.`);
  if (disagrees.length > 0) sentences.push(`${countRuns(disagrees.length, "disagrees", "disagree")}.`);
  if (skipped.length > 0)
    sentences.push(`${countRuns(skipped.length, "has", "have")} no verdict to compare.`);
  return sentences.join(" ");
}

function countRuns(count: number, singularVerb: string, pluralVerb: string): string {
  return `${pluralize(count, "run")} ${count === 1 ? singularVerb : pluralVerb}`;
}

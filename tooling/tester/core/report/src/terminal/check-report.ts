/** Renders the output of `glomers check`: one run in full, several runs as a table, or JSON. */

import type { Validity } from "@gossip-glomers/checkers";
import {
  describeErrorsInLogs,
  describeOptionWarnings,
  describeOptionWarningsInLogs,
  type Finding,
  type Phrase,
  preferWholeRun,
  render,
} from "@gossip-glomers/diagnostics";
import { type JudgedRun, readValidity, toStatus } from "@gossip-glomers/engine/data";
import {
  type CheckedRun,
  type Difference,
  encodeFinding,
  type StoredPart,
  toJudgedRun,
} from "@gossip-glomers/engine/stored";
import {
  type Datum,
  type ExactJson,
  type ExactRecord,
  isExactList,
  isExactRecord,
  printEdn,
  type RunCode,
  wireJson,
} from "@gossip-glomers/trace";
import { withExecutedLines } from "../code/cite-lines.ts";
import { pluralize, shortenValue, truncate } from "../format.ts";
import { describeOperations } from "../summary/describe-run.ts";
import { countLostValues, summarizeFigures } from "../summary/run-figures.ts";
import { describeInOneLine, listFindings, type RunSummary, summarizeRun } from "../summary/run-summary.ts";
import { renderPartVerdict } from "./challenge-verdict.ts";
import { renderCode, renderSetupCode } from "./code.ts";
import { renderConversation } from "./conversation.ts";
import { escapeControls } from "./escape.ts";
import {
  formatOutcome,
  renderBeneathLead,
  renderBusyNote,
  renderEvidence,
  renderTextBeneathLead,
  renderVerdict,
} from "./findings.ts";
import { renderInterference } from "./interference.ts";
import { renderAnomalyNames, renderStatistics } from "./statistics.ts";
import { renderStderr } from "./stderr.ts";
import { createStyle, type Palette, type Style } from "./style.ts";
import { alignColumns, FIELD_LABEL_WIDTH, hangLines, joinParagraphs, renderField, wrapText } from "./text.ts";

const MAX_DIFFERENCE_LENGTH = 80;
const MAX_DIFFERENCES_PER_ROW = 5;
const EMPTY_CELL = "–";

export interface NamedRun {
  /** The run's path, as the user would type it. */
  readonly name: string;
  readonly run: CheckedRun;
  /** See `summarizeRun`. */
  readonly shrunk?: JudgedRun | null;
}

export interface CheckReportOptions {
  readonly colours: boolean;
  readonly columns?: number;
  /** The command that runs the faulty node under a debugger. */
  readonly debugCommand: string | null;
  /** The code that was stored with the run. */
  readonly code?: RunCode | null;
  /** Set if the caller grades the run itself, using additional limits and its own CPU load measurement. */
  readonly omitsGrade?: boolean;
  /** Set if the run has no HTML report, and this command writes none. */
  readonly lacksPage?: boolean;
}

/** Renders the verdict, the findings, and how our results compare with the stored ones. */
export function renderCheck({ name, run: checked, shrunk }: NamedRun, options: CheckReportOptions): string {
  const style = createStyle(options.colours, options.columns);
  const { columns, palette } = style;
  const { valid, results, header, isBareHistory, part } = checked;
  const judged = toJudgedRun(checked);
  const summary = summarizeRun(judged, shrunk);
  const figures = summarizeFigures(judged);
  const ordered = listCheckFindings(checked);
  const findings = preferWholeRun(checked.run, ordered, "full-report");
  const description = `${checked.config.workload} in ${name}: ${describeOperations(figures.operations, valid)}`;

  // Without a header we do not know the run's settings, so it cannot be matched to a challenge.
  const isGraded = header !== null && !checked.isAborted && options.omitsGrade !== true;
  const challenge = isGraded && summary.outcome !== "failed" ? renderPartVerdict(judged, palette).lines : [];

  const fields: string[] = [];
  if (part !== null)
    fields.push(renderField("Part", `${summary.part}: ${describeShortfalls(part)}`, columns));
  if (summary.leadsWithFinding) fields.push(renderField("Run", `${description}.`, columns));
  else if (part === null) fields.push(renderField("Result", escapeControls(summary.headline), columns));
  fields.push(...renderStatistics(figures, columns));
  fields.push(...renderAnomalyNames(results, palette));
  const citesOperations = findings[0]?.story.steps.some(({ operation }) => operation !== undefined);
  if (citesOperations && !isBareHistory)
    fields.push(renderField("Numbers", explainOperationNumbers(checked), columns));
  if (options.lacksPage === true && (findings[0]?.story.others.length ?? 0) > 0)
    fields.push(renderField("Page", "To write the HTML report, add --page to glomers check.", columns));
  if (options.debugCommand !== null) fields.push(renderField("Debug", options.debugCommand));

  const { code = null } = options;
  const listing =
    checked.status === "crashed" && checked.run.operationEvents.size === 0
      ? renderSetupCode(code, checked.run, style)
      : renderCode(ordered[0], code, checked.run, style);
  const verdict = renderVerdict(summary, description, ordered, style);

  const quotesStderr = checked.crash?.kind === "node-exited";
  const storedNotes = [...compareWithStored(checked, summary, palette)];
  if (checked.failedAnalysis.length > 0) storedNotes.push(escapeControls(render(checked.failedAnalysis)));
  const storedLines = storedNotes.flatMap((note) => wrapText(note, columns - FIELD_LABEL_WIDTH));

  const cause = renderInterference(ordered[0], code, checked.run, style);
  const logged = [...listLoggedErrors(checked), ...listOptionWarnings(checked)];
  return joinParagraphs([
    [
      ...(isGraded ? renderBusyNote(summary.busy, style) : []),
      verdict,
      ...renderOriginalLead(summary, ordered[0], style),
      ...cause,
      ...logged.map((sentence) => renderBeneathLead(sentence, style)),
    ],
    ...renderEvidence(withExecutedLines(findings, code, checked.run), style, checked.isTimed, listing).map(
      (paragraph) => [paragraph],
    ),
    checked.isAborted ? [] : renderConversation(checked, style),
    fields,
    valid === true || quotesStderr ? [] : renderStderr(checked),
    challenge.flatMap((line) => wrapText(line, columns)),
    isBareHistory ? [] : [hangLines("Stored", FIELD_LABEL_WIDTH, storedLines)],
  ]);
}

/** The summary may describe a shrunk run, but the evidence below it is from the original run. */
function renderOriginalLead(
  summary: RunSummary,
  first: Finding | undefined,
  style: Style,
): readonly string[] {
  if (first === undefined || !summary.leadsWithFinding) return [];
  const { headline, because } = first.story;
  if (headline === summary.headline && because === summary.because) return [];
  const text = `That describes a shrunk run. In the original run, shown below: ${headline} ${because}`;
  return [renderTextBeneathLead(text.trim(), style)];
}

/** Unlike the HTML report, `check` also lists the findings about how the run was checked. */
function listCheckFindings(checked: CheckedRun): readonly Finding[] {
  return listFindings({ ...toJudgedRun(checked), findings: checked.findings });
}

/** Without this, "operation 131" seems to contradict "63 operations" in the same report. */
function explainOperationNumbers({ historyFile, isAborted }: CheckedRun): string {
  // An aborted run's operations are scattered among the other lines of its log.
  const history = isAborted ? "the history in jepsen.log" : (historyFile ?? "the history");
  return `"operation N" refers to entry N (from 0) of ${history}, which has separate entries for client requests, replies and faults.`;
}

/**
 * Lists logged errors for finished Maelstrom runs only. For other runs, the findings already cover the logs.
 */
function listLoggedErrors({ valid, config, unfinished, nodeLogs, findings }: CheckedRun): readonly Phrase[] {
  if (valid === true || !config.isForeignRun || unfinished !== null) return [];
  return describeErrorsInLogs(nodeLogs, findings[0]);
}

function listOptionWarnings({ valid, config, nodeLogs, run }: CheckedRun): readonly Phrase[] {
  if (valid === true) return [];
  return config.isForeignRun ? describeOptionWarningsInLogs(nodeLogs) : describeOptionWarnings(run);
}

function describeShortfalls({ shortfalls, screenShortfalls = shortfalls, finding }: StoredPart): string {
  const text = escapeControls(`${screenShortfalls.join("; ")}.`);
  return finding === null ? text : `${text} A challenge asks for more than a valid history.`;
}

function formatValidity(valid: Validity, palette: Palette): string {
  return formatOutcome(toStatus(valid), palette);
}

function compareWithStored(checked: CheckedRun, summary: RunSummary, palette: Palette): readonly string[] {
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

/** A verdict that Maelstrom never reached cannot differ from ours, but its figures can. */
function listDifferences(checked: CheckedRun): readonly Difference[] {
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
function qualifyAgreement({ stored, comparison, valid, config }: CheckedRun): string | null {
  if (stored === null || readValidity(stored) === valid) return null;
  if (comparison?.expected.some(({ field }) => field === "valid?"))
    return "only on the checks that both make";
  return `only ${config.maelstromCompat ? "without" : "with"} --maelstrom-compat`;
}

function describeDifference({ field, ours, stored }: Difference): string {
  const format = (datum: Datum): string => truncate(printEdn(datum), MAX_DIFFERENCE_LENGTH);
  return escapeControls(`${field}: ours ${format(ours)}, stored ${format(stored)}`);
}

/**
 * Whether our results equal the stored ones, or null if there is nothing to compare. For an unfinished run,
 * returns false if the stored results contradict the partial history, and otherwise null.
 */
function agreesWithStored(checked: CheckedRun): boolean | null {
  if (checked.comparison === null) return null;
  if (listDifferences(checked).length > 0) return false;
  return checked.unfinished === null && !lacksStoredVerdict(checked) ? true : null;
}

/** The table's data for one run. A table may have thousands of rows, so a row must not retain its run. */
export interface CheckRow extends Pick<CheckedRun, "isBareHistory" | "valid"> {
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
  const { isBareHistory, valid, config, stored } = checked;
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
  return { cells, isBareHistory, valid, agreement };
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
  if (rows.every(({ isBareHistory }) => isBareHistory)) {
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

/** Returns what `--json` prints for one run. Users depend on these fields. */
export function checkToJson(checked: CheckedRun, shrunk: JudgedRun | null = null): ExactRecord {
  const { verdicts, workload } = checked.results;
  const omitInventedTimes = (json: ExactJson): ExactJson => (checked.isTimed ? json : omitTimes(json));
  const {
    outcome,
    part,
    headline,
    because,
    maelstrom,
    busy = null,
  } = summarizeRun(toJudgedRun(checked), shrunk);
  return shortenFields({
    valid: checked.valid,
    summary: { outcome, part, headline, because, maelstrom, busy },
    ...(verdicts === undefined ? {} : { verdicts: wireJson(verdicts) }),
    workload: omitInventedTimes(wireJson(workload ?? null)),
    measures: Object.fromEntries(summarizeFigures(toJudgedRun(checked)).measures),
    // `row` has the finding of a failed part.
    findings: listCheckFindings({ ...checked, part: null })
      .map(findingToJson)
      .map(omitInventedTimes),
    agrees: agreesWithStored(checked),
    differences: listDifferences(checked).map(({ field, ours, stored }) => ({
      field,
      ours: wireJson(ours),
      stored: wireJson(stored),
    })),
    ...(checked.part !== null && { row: partToJson(checked.part) }),
  });
}

/** Shortens long strings at any depth, because the results and the findings repeat a value many times. */
function shortenFields(record: ExactRecord): ExactRecord {
  const shorten = (json: ExactJson): ExactJson => {
    if (typeof json === "string") return shortenValue(json);
    if (isExactList(json)) return json.map(shorten);
    return isExactRecord(json) ? shortenFields(json) : json;
  };
  return Object.fromEntries(Object.entries(record).map(([name, field]) => [name, shorten(field)]));
}

/** Returns the entry of `--json` for a run that could not be checked. It has the fields of any other entry. */
export function checkErrorToJson(error: string): ExactRecord {
  return {
    valid: "unknown",
    error,
    summary: null,
    workload: null,
    measures: {},
    findings: [],
    agrees: null,
    differences: [],
  };
}

function partToJson({ challenge, run, outcome, shortfalls, finding }: StoredPart): ExactJson {
  return { challenge, run, outcome, shortfalls, finding: finding === null ? null : findingToJson(finding) };
}

/**
 * Removes `at` from findings and steps, and `time` from operations. Leaves `value` alone, as it is user data.
 */
function omitTimes(json: ExactJson): ExactJson {
  if (isExactList(json)) return json.map(omitTimes);
  if (!isExactRecord(json)) return json;
  const fields = Object.entries(json).filter(([name]) => name !== "at" && name !== "time");
  return Object.fromEntries(
    fields.map(([name, field = null]) => [name, name === "value" ? field : omitTimes(field)]),
  );
}

/** Drops the fields that only triage and shrinking use, and puts the references to the trace last. */
function findingToJson(finding: Finding): ExactJson {
  const {
    at,
    node,
    operations,
    messages,
    details,
    traits: _traits,
    signature: _signature,
    ...rest
  } = finding;
  const reordered = { ...rest, at, node, operations, messages, details };
  // Findings are plain JSON. The round trip drops the fields that are undefined.
  return JSON.parse(JSON.stringify(encodeFinding(reordered)));
}

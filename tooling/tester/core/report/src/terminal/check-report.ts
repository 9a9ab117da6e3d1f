/**
 * Renders the report of `glomers check` for one run. Several runs get a table (`check-table.ts`), and
 * `--json` has its own format (`check-json.ts`).
 */

import {
  describeErrorsInLogs,
  describeOptionWarnings,
  describeOptionWarningsInLogs,
  type Finding,
  type Phrase,
  preferWholeRun,
  render,
} from "@gossip-glomers/diagnostics";
import type { JudgedRun } from "@gossip-glomers/engine/data";
import { type CheckedRun, type StoredPart, toJudgedRun } from "@gossip-glomers/engine/stored";
import type { RunCode } from "@gossip-glomers/trace";
import { withExecutedLines } from "../code/cite-lines.ts";
import { describeOperations } from "../summary/describe-run.ts";
import { summarizeFigures } from "../summary/run-figures.ts";
import { listFindings, type RunSummary, summarizeRun } from "../summary/run-summary.ts";
import { renderPartVerdict } from "./challenge-verdict.ts";
import { renderCode, renderSetupCode } from "./code.ts";
import { renderConversation } from "./conversation.ts";
import { escapeControls } from "./escape.ts";
import {
  renderBeneathLead,
  renderBusyNote,
  renderEvidence,
  renderTextBeneathLead,
  renderVerdict,
} from "./findings.ts";
import { renderInterference } from "./interference.ts";
import { renderAnomalyNames, renderStatistics } from "./statistics.ts";
import { renderStderr } from "./stderr.ts";
import { compareWithStored } from "./stored-comparison.ts";
import { createStyle, type Style } from "./style.ts";
import { FIELD_LABEL_WIDTH, hangLines, joinParagraphs, renderField, wrapText } from "./text.ts";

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
  const { valid, header, config, run } = checked;
  const { code = null } = options;
  const judged = toJudgedRun(checked);
  const summary = summarizeRun(judged, shrunk);
  const figures = summarizeFigures(judged);
  const findings = listCheckFindings(checked);
  const expandedFindings = preferWholeRun(run, findings, "full-report");
  const description = `${checked.config.workload} in ${name}: ${describeOperations(figures.operations, valid)}`;
  // Without a header we do not know the run's settings, so it cannot be matched to a challenge.
  const isGraded = header !== null && !checked.isAborted && options.omitsGrade !== true;

  const logNotes = [...listLoggedErrors(checked), ...listOptionWarnings(checked)];
  const lead = [
    ...(isGraded ? renderBusyNote(summary.busy, style) : []),
    renderVerdict(summary, description, findings, style),
    ...renderOriginalLead(summary, findings[0], style),
    ...renderInterference(findings[0], code, run, style),
    ...logNotes.map((sentence) => renderBeneathLead(sentence, style)),
  ];

  const hasFailedInSetup = checked.status === "crashed" && run.operationEvents.size === 0;
  const listing = hasFailedInSetup
    ? renderSetupCode(code, run, style)
    : renderCode(findings[0], code, run, style);
  const evidence = renderEvidence(
    withExecutedLines(expandedFindings, code, run),
    style,
    checked.isTimed,
    listing,
  );

  const fields = [
    ...renderOutcomeFields(checked, summary, description, columns),
    ...renderStatistics(figures, columns),
    ...renderAnomalyNames(checked.results, palette),
    ...renderHintFields(checked, expandedFindings[0], options, columns),
  ];
  // The finding about an exited node already quotes its stderr.
  const showsStderr = valid !== true && checked.crash?.kind !== "node-exited";
  const grade = isGraded && summary.outcome !== "failed" ? renderPartVerdict(judged, palette).lines : [];

  return joinParagraphs([
    lead,
    ...evidence.map((paragraph) => [paragraph]),
    checked.isAborted ? [] : renderConversation(checked, style),
    fields,
    showsStderr ? renderStderr(checked) : [],
    grade.flatMap((line) => wrapText(line, columns)),
    config.origin === "bare history" ? [] : [renderStoredField(checked, summary, style)],
  ]);
}

/** Renders the facts about the outcome that the report's first lines omit. */
function renderOutcomeFields(
  { part }: CheckedRun,
  summary: RunSummary,
  description: string,
  columns: number,
): readonly string[] {
  const fields: string[] = [];
  if (part !== null)
    fields.push(renderField("Part", `${summary.part}: ${describeShortfalls(part)}`, columns));
  if (summary.leadsWithFinding) fields.push(renderField("Run", `${description}.`, columns));
  else if (part === null) fields.push(renderField("Result", escapeControls(summary.headline), columns));
  return fields;
}

/** Renders the hints on how to read the first finding, and how to investigate it further. */
function renderHintFields(
  checked: CheckedRun,
  first: Finding | undefined,
  options: CheckReportOptions,
  columns: number,
): readonly string[] {
  const fields: string[] = [];
  const citesOperations = first?.story.steps.some(({ operation }) => operation !== undefined);
  if (citesOperations && checked.config.origin !== "bare history")
    fields.push(renderField("Numbers", explainOperationNumbers(checked), columns));
  if (options.lacksPage === true && (first?.story.others.length ?? 0) > 0)
    fields.push(renderField("HTML", "To write the HTML report, add --page to glomers check.", columns));
  if (options.debugCommand !== null) fields.push(renderField("Debug", options.debugCommand));
  return fields;
}

function renderStoredField(checked: CheckedRun, summary: RunSummary, { columns, palette }: Style): string {
  const notes = [...compareWithStored(checked, summary, palette)];
  if (checked.failedAnalysis.length > 0) notes.push(escapeControls(render(checked.failedAnalysis)));
  const lines = notes.flatMap((note) => wrapText(note, columns - FIELD_LABEL_WIDTH));
  return hangLines("Stored", FIELD_LABEL_WIDTH, lines);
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
export function listCheckFindings(checked: CheckedRun): readonly Finding[] {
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
  if (valid === true || config.origin === "glomers" || unfinished !== null) return [];
  return describeErrorsInLogs(nodeLogs, findings[0]);
}

function listOptionWarnings({ valid, config, nodeLogs, run }: CheckedRun): readonly Phrase[] {
  if (valid === true) return [];
  return config.origin === "glomers" ? describeOptionWarnings(run) : describeOptionWarningsInLogs(nodeLogs);
}

function describeShortfalls({ shortfalls, screenShortfalls = shortfalls, finding }: StoredPart): string {
  const text = escapeControls(`${screenShortfalls.join("; ")}.`);
  return finding === null ? text : `${text} A challenge asks for more than a valid history.`;
}

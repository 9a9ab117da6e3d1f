/**
 * Renders the full report of a run that has just ended: the verdict, its evidence, statistics, and what to do
 * next. `brief-report.ts` has the form that fits on one screen.
 */
import { describeUnforwardedError, preferWholeRun } from "@gossip-glomers/diagnostics";
import type { RunResult } from "@gossip-glomers/engine";
import type { RunCode } from "@gossip-glomers/trace";
import { withExecutedLines } from "../code/cite-lines.ts";
import { REPLAY_NOTES } from "../summary/describe-run.ts";
import { summarizeFigures } from "../summary/run-figures.ts";
import { listFindings, summarizeRun } from "../summary/run-summary.ts";
import { renderPartVerdict } from "./challenge-verdict.ts";
import { renderCode } from "./code.ts";
import { renderConversation } from "./conversation.ts";
import { renderBeneathLead, renderEvidence } from "./findings.ts";
import { renderInterference } from "./interference.ts";
import { addEnding, renderClosingLine } from "./run-ending.ts";
import { renderDate, renderFileFields, renderRunLocation } from "./run-fields.ts";
import { describeRun, hasBriefReport, renderRunVerdict } from "./run-verdict.ts";
import { renderScreenReminder } from "./screen.ts";
import { renderAnomalyNames, renderStatistics } from "./statistics.ts";
import { createStyle } from "./style.ts";
import { joinParagraphs, renderCommand, renderField, wrapText } from "./text.ts";

export interface RunReportOptions {
  /** The run's folder, as the user would type it. */
  readonly store: string;
  readonly colours: boolean;
  readonly columns?: number;
  /** The height of the terminal, if the report goes to one. */
  readonly rows?: number | undefined;
  /** The width at which commands are wrapped. Without it, each stays on one line. */
  readonly commandColumns?: number;
  /** The URL of the run's HTML report. Many terminals open it on a click. */
  readonly page?: string | null;
  /** The folder with the nodes' logs, if the report is to name it. */
  readonly logs?: string | undefined;
  /** Replaces the label "Again", for callers that print their own "Again" command. */
  readonly againLabel?: string | undefined;
  /** The command that runs the faulty node under a debugger. */
  readonly debugCommand?: string | null;
  /** The recorded code for the findings. Available only when a whole program ran in virtual time. */
  readonly code?: RunCode | null;
  /** A one-line hint on when to use real time, or on how to run the program in virtual time. */
  readonly timeNote?: string | null;
}

export function renderRunReport(judged: RunResult, options: RunReportOptions): string {
  const style = createStyle(options.colours, options.columns);
  const { columns, palette } = style;
  const challenge = renderPartVerdict(judged, palette);
  const ending =
    judged.interrupted === null ? challenge.lines.flatMap((line) => wrapText(line, columns)) : [];
  // After a missed limit, "Everything looks good!" would be wrong. End with the reason for the miss instead.
  if (!challenge.missedLimit) ending.push(renderClosingLine(judged, palette));
  // A long report repeats the failure at its end, in the form that the brief report uses.
  const finding = hasBriefReport(judged) ? listFindings(judged)[0] : undefined;
  const reminder = finding
    ? renderScreenReminder(judged, { finding, code: options.code ?? null }, style)
    : [];
  return addEnding(renderRunDetails(judged, options), reminder, ending, judged, style, options.rows);
}

/** Renders the report without its closing lines, for callers that add a verdict of their own. */
export function renderRunDetails(judged: RunResult, options: RunReportOptions): string {
  const { store, colours, commandColumns, page = null, debugCommand = null, timeNote = null } = options;
  const { results, header, run, again, valid, interrupted } = judged;
  const findings = listFindings(judged);
  const style = createStyle(colours, options.columns);
  const { columns, palette } = style;

  const fields: string[] = [];
  if (summarizeRun(judged).leadsWithFinding)
    fields.push(renderField("Run", `${describeRun(judged)}.`, columns));
  fields.push(...renderStatistics(summarizeFigures(judged), columns));
  fields.push(...renderAnomalyNames(results, palette));
  if (judged.status !== "valid") fields.push(...renderDate(judged, columns));
  fields.push(...renderFileFields(page, options.logs));
  fields.push(renderRunLocation(store, again, options.againLabel, commandColumns));
  if (valid !== true) fields.push(renderField("", REPLAY_NOTES[header.clock], columns));
  if (interrupted === null && debugCommand !== null) {
    fields.push(renderCommand("Debug", debugCommand, commandColumns));
  }
  if (interrupted === null && timeNote !== null) fields.push(renderCommand("Time", timeNote, commandColumns));

  const code = renderCode(findings[0], options.code ?? null, run, style);
  const verdict = renderRunVerdict(judged, colours, columns);
  const shown = withExecutedLines(preferWholeRun(run, findings, "full-report"), options.code ?? null, run);
  const evidence = renderEvidence(shown, style, true, code).map((paragraph) => [paragraph]);
  const cause = renderInterference(findings[0], options.code ?? null, run, style);
  const unforwarded = describeUnforwardedError(run);
  const advice = unforwarded === null ? [] : [renderBeneathLead(unforwarded, style)];
  return joinParagraphs([
    [verdict, ...cause, ...advice],
    ...evidence,
    renderConversation(judged, style),
    fields,
  ]);
}

/**
 * Renders the report of a run that has just ended: the verdict, its evidence, statistics, and what to
 * do next. A failure has a brief form, too, which fits on one screen.
 *
 * Scripts look for Maelstrom's closing line (MAELSTROM.md 1.2), so the report ends with that line whenever it
 * is accurate.
 */

import { wasStartCrowded } from "@gossip-glomers/challenges";
import { describeUnforwardedError, phrase, preferWholeRun, render } from "@gossip-glomers/diagnostics";
import type { MachineLoad, RunOutcome, RunResult } from "@gossip-glomers/engine";
import { type RunCode, runOfEvents } from "@gossip-glomers/trace";
import { withExecutedLines } from "../code/cite-lines.ts";
import { formatSeconds, pluralize } from "../format.ts";
import { describeOperations, REPLAY_NOTES } from "../summary/describe-run.ts";
import { explainSlowStart } from "../summary/overload.ts";
import { countOperations, summarizeFigures } from "../summary/run-figures.ts";
import { findReason, listBriefFindings, listFindings, summarizeRun } from "../summary/run-summary.ts";
import { renderPartVerdict } from "./challenge-verdict.ts";
import { renderCode, renderSetupCode } from "./code.ts";
import { renderConversation } from "./conversation.ts";
import { escapeControls } from "./escape.ts";
import { renderBeneathLead, renderBusyNote, renderEvidence, renderLead, renderVerdict } from "./findings.ts";
import { renderInterference } from "./interference.ts";
import { renderScreen, renderScreenReminder, type ShrunkRun } from "./screen.ts";
import { renderAnomalyNames, renderStatistics } from "./statistics.ts";
import { createStyle, DEFAULT_COLUMNS, type Palette } from "./style.ts";
import { countRows, joinParagraphs, renderCommand, renderField, wrapText } from "./text.ts";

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
  const finding = hasBriefReport(judged) ? listFindings(judged)[0] : undefined;
  const reminder = finding
    ? renderScreenReminder(judged, { finding, code: options.code ?? null }, style)
    : [];
  return addEnding(renderRunDetails(judged, options), reminder, ending, judged, options);
}

/**
 * Appends the closing lines. Repeats a failure's headline and cause if they would have scrolled off screen.
 *
 * @param reminder - the rows that follow the repeated cause
 */
function addEnding(
  body: string,
  reminder: readonly string[],
  ending: readonly string[],
  judged: RunResult,
  options: RunReportOptions,
): string {
  const { rows = Number.POSITIVE_INFINITY } = options;
  const style = createStyle(options.colours, options.columns);
  const report = joinParagraphs([[body], ending]);
  const story = hasBriefReport(judged) ? listFindings(judged)[0]?.story : undefined;
  // The shell's prompt takes a row, too.
  if (story === undefined || countRows(report, style.columns) < rows) return report;
  const lead = renderLead(style.palette.red("✗"), story, [], style);
  return joinParagraphs([[body], [lead, ...reminder, ...ending]]);
}

/** Whether the run failed with a finding that explains why. Other reports are already short. */
export function hasBriefReport(judged: RunResult): boolean {
  const reason = findReason(judged);
  return reason !== undefined && reason.kind !== "interrupted";
}

interface BriefReportOptions extends RunReportOptions {
  /** The command that prints the full report. */
  readonly checkCommand: string;
  readonly shrunk?: ShrunkRun | null;
}

/** Like `renderRunReport`, but shows a failure on one screen. */
export function renderBriefReport(judged: RunResult, options: BriefReportOptions): string {
  const [finding] = listFindings(judged);
  if (finding === undefined || !hasBriefReport(judged)) return renderRunReport(judged, options);
  const { colours, commandColumns, page = null, code = null, timeNote = null } = options;
  const style = createStyle(colours, options.columns);

  const fields = [...renderDate(judged, style.columns)];
  if (page !== null) fields.push(renderField("Page", page));
  if (options.logs !== undefined) fields.push(renderField("Logs", options.logs));
  fields.push(renderCommand("More", options.checkCommand, commandColumns));
  fields.push(renderCommand("Again", judged.again, commandColumns));
  if (timeNote !== null) fields.push(renderCommand("Time", timeNote, commandColumns));

  const findings = listBriefFindings(judged, options.shrunk?.judged ?? null);
  const abridged = { ...judged, findings };
  const lead = renderRunVerdict(abridged, colours, style.columns);
  const screen = renderScreen(judged, { lead, finding, code, shrunk: options.shrunk }, style);
  return addEnding(
    joinParagraphs([[screen], fields]),
    renderScreenReminder(judged, { finding, code, shrunk: options.shrunk }, style),
    [renderClosingLine(judged, style.palette)],
    abridged,
    options,
  );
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
  if (page !== null) fields.push(renderField("Page", page));
  if (options.logs !== undefined) fields.push(renderField("Logs", options.logs));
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

/**
 * Renders the simulated date, if a node read it. A node may work on the user's current date but fail on the
 * simulated one, for example if its ids overflow.
 */
export function renderDate(
  { wallClockDay }: Pick<RunResult, "wallClockDay">,
  columns: number = DEFAULT_COLUMNS,
): readonly string[] {
  return wallClockDay === undefined ? [] : [renderField("Date", describeDate(wallClockDay), columns)];
}

export function describeDate(wallClockDay: string): string {
  return `The simulated date was ${wallClockDay}. To change it, pass --start-date.`;
}

/** Renders only the verdict and its reason. */
export function renderRunVerdict(
  judged: RunResult,
  colours: boolean,
  columns: number = DEFAULT_COLUMNS,
): string {
  const style = createStyle(colours, columns);
  const findings = listFindings(judged);
  const summary = summarizeRun(judged);
  const verdict = renderVerdict(summary, describeRun(judged), findings, style);
  const { interrupted } = judged;
  if (interrupted === null) return [...renderBusyNote(summary.busy, style), verdict].join("\n");
  if (findings[0]?.kind === "interrupted") return verdict;
  return [verdict, renderBeneathLead(phrase("run-interrupted", { text: interrupted }), style)].join("\n");
}

interface CrashOptions extends Pick<RunReportOptions, "columns" | "code"> {
  readonly machineLoad: MachineLoad | null;
  /** Shows only as much of the node's stderr as fits on one screen. */
  readonly isBrief: boolean;
}

type Crash = Pick<
  Extract<RunOutcome, { kind: "crashed" }>,
  "reason" | "briefReason" | "events" | "isNodesFault" | "wallClockDay"
>;

const CROWDED_START =
  "No processor was idle while the nodes started. They may need more processors than this machine has, or a faster start.";

/** Renders why a run crashed before it could be judged. */
export function renderCrash(
  crash: Crash,
  { machineLoad, isBrief, code = null, columns }: CrashOptions,
): string {
  const { reason, briefReason = reason, events, isNodesFault } = crash;
  const style = createStyle(false, columns);
  const lines = escapeControls(`The test stopped: ${isBrief ? briefReason : reason}`).split("\n");
  const overload = explainSlowStart(isNodesFault === true ? null : machineLoad);
  const isCrowded = isNodesFault !== true && overload.length === 0 && wasStartCrowded(machineLoad);
  return joinParagraphs([
    renderBusyNote(render(overload), style),
    isCrowded ? wrapText(CROWDED_START, style.columns) : [],
    // Do not wrap indented lines, which quote node output.
    lines.flatMap((line) => (line.startsWith(" ") ? line : wrapText(line, style.columns))),
    code === null
      ? []
      : renderSetupCode(code, runOfEvents(events), style, isBrief ? { givenPaths: [] } : null),
    renderDate(crash, style.columns),
  ]);
}

/** Renders a run's folder, and the command that replays it. */
export function renderRunLocation(
  store: string,
  again: string,
  againLabel = "Again",
  commandColumns?: number,
): string {
  return `${renderField("Store", store)}\n${renderCommand(againLabel, again, commandColumns)}`;
}

/** Returns a summary such as `echo on 1 node: all 50 operations succeeded in 10.0 s`. */
function describeRun({ header, run, valid, results, duration, figuresEnd = duration }: RunResult): string {
  const clock = header.clock === "virtual" ? " of virtual time" : "";
  const cluster = `${header.workload} on ${pluralize(header.nodes.length, "node")}`;
  const operations = describeOperations(countOperations(results, run.history), valid);
  return `${cluster}: ${operations} in ${formatSeconds(figuresEnd)}${clock}`;
}

const MAELSTROM_CLOSING_LINES = {
  valid: "Everything looks good! ヽ(‘ー`)ノ",
  invalid: "Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻",
  unknown: "Errors occurred during analysis, but no anomalies found. ಠ~ಠ",
} as const;

function renderClosingLine(judged: RunResult, palette: Palette): string {
  const { status, valid, interrupted, findings, header } = judged;
  if (status === "crashed" && interrupted === null) {
    // Maelstrom has no closing line for this case (MAELSTROM.md 2.6).
    return palette.red("A node exited: Maelstrom would not have judged this run (exit code 255).");
  }
  if (valid === false) return palette.red(MAELSTROM_CLOSING_LINES.invalid);
  if (interrupted !== null) return palette.yellow("No verdict: the run did not finish.");
  if (findings.length > 0 && header.options["maelstrom-compat"] !== true) {
    // Maelstrom's lines would contradict the findings above.
    return palette.yellow(valid === true ? "Valid, with warnings." : "No verdict: see the findings above.");
  }
  if (valid === true) return palette.green(MAELSTROM_CLOSING_LINES.valid);
  return palette.yellow(MAELSTROM_CLOSING_LINES.unknown);
}

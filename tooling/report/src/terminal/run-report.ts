/**
 * Renders the report of a run that has just ended: the verdict, its evidence, statistics, and what to
 * do next.
 *
 * Scripts look for Maelstrom's closing line (MAELSTROM.md 1.2), so the report ends with it wherever it
 * is true.
 */

import { render } from "@gossip-glomers/diagnostics";
import type { MachineLoad, RunOutcome, RunResult } from "@gossip-glomers/engine";
import { summarizeLatencies } from "@gossip-glomers/engine/stored";
import { type RunCode, runOfEvents, type TraceHeader } from "@gossip-glomers/history";
import { formatSeconds, pluralize } from "../format.ts";
import { explainOverload, explainSlowStart } from "../summary/overload.ts";
import { describeOperations, REPLAY_NOTES } from "../summary/run-summary.ts";
import { renderChallengeVerdict } from "./challenge-verdict.ts";
import { renderCode, renderSetupCode } from "./code.ts";
import { renderConversation } from "./conversation.ts";
import { escapeControls } from "./escape.ts";
import { leadsWithError, renderEvidence, renderOverload, renderVerdict, renderWarning } from "./findings.ts";
import { renderAnomalyNames, renderStatistics } from "./statistics.ts";
import { createStyle, DEFAULT_COLUMNS, type Palette } from "./style.ts";
import { joinParagraphs, renderField, wrapText } from "./text.ts";

export interface RunReportOptions {
  /** The run's folder, as the user would type it. */
  readonly store: string;
  readonly colours: boolean;
  readonly columns?: number;
  /** The URL of the run's HTML report. Many terminals open it on a click. */
  readonly page?: string | null;
  /** Replaces "Again" if the caller ends with a command of that name itself. */
  readonly againLabel?: string | undefined;
  /** The command that runs the faulty node under a debugger. */
  readonly debugCommand?: string | null;
  /** The code behind the findings, if the run is that of a whole program in virtual time. */
  readonly code?: RunCode | null;
  /** One line on the other kind of time: what real time is for, or how to run the program in virtual time. */
  readonly timeNote?: string | null;
}

export function renderRunReport(judged: RunResult, options: RunReportOptions): string {
  const { columns, palette } = createStyle(options.colours, options.columns);
  const challenge = renderChallengeVerdict(judged, palette);
  const ending =
    judged.interrupted === null ? challenge.lines.flatMap((line) => wrapText(line, columns)) : [];
  // After a missed limit, "Everything looks good!" would be wrong. The reason for the miss comes last.
  if (!challenge.missedLimit) ending.push(renderClosingLine(judged, palette));
  return `${renderRunDetails(judged, options)}\n\n${ending.join("\n")}`;
}

/** Renders the report without its closing lines, for callers that add a verdict of their own. */
export function renderRunDetails(judged: RunResult, options: RunReportOptions): string {
  const { store, colours, page = null, debugCommand = null, timeNote = null } = options;
  const { results, header, run, again, findings, valid, interrupted } = judged;
  const style = createStyle(colours, options.columns);
  const { columns, palette } = style;

  const fields: string[] = [];
  if (interrupted === null && leadsWithError(valid, findings)) {
    fields.push(renderField("Run", `${summarizeRun(judged)}.`, columns));
  }
  fields.push(...renderStatistics(results, summarizeLatencies(run), columns));
  fields.push(...renderAnomalyNames(results, palette));
  if (page !== null) fields.push(renderField("Page", page));
  fields.push(renderRunLocation(store, again, options.againLabel));
  if (valid !== true) fields.push(renderField("", REPLAY_NOTES[header.clock], columns));
  if (interrupted === null && debugCommand !== null) fields.push(renderField("Debug", debugCommand));
  if (interrupted === null && timeNote !== null) fields.push(renderField("Time", timeNote));

  const code = renderCode(findings[0]?.story, options.code ?? null, run, style);
  const verdict = renderRunVerdict(judged, colours, columns);
  const evidence = renderEvidence(findings, style, true, code).map((paragraph) => [paragraph]);
  return joinParagraphs([[verdict], ...evidence, renderConversation(judged, style), fields]);
}

/** Renders only the verdict and its reason. */
export function renderRunVerdict(
  judged: RunResult,
  colours: boolean,
  columns: number = DEFAULT_COLUMNS,
): string {
  const { valid, findings, interrupted, header, duration, run } = judged;
  const style = createStyle(colours, columns);
  if (interrupted !== null) {
    const summary = `${describeCluster(header)} was ${interrupted} after ${formatSeconds(duration)}`;
    // Other findings may only reflect that the run is incomplete, but a storm is certain, and may be why it is.
    const [first] = findings;
    const verdict = renderVerdict("unknown", `${summary}, so there is no verdict`, [], style);
    return first?.kind === "flood" ? `${verdict}\n${renderWarning(first, style)}` : verdict;
  }
  const overload = renderOverload(explainOverload(judged, summarizeLatencies(run)), style);
  return [...overload, renderVerdict(valid, summarizeRun(judged), findings, style)].join("\n");
}

interface CrashReportOptions extends Pick<RunReportOptions, "store" | "columns" | "againLabel" | "code"> {
  readonly again: string;
  readonly machineLoad: MachineLoad | null;
}

type Crash = Pick<Extract<RunOutcome, { kind: "crashed" }>, "reason" | "events" | "isNodesFault">;

/** Renders the report of a run that crashed before it could be judged. */
export function renderCrashedRun(
  { reason, events, isNodesFault }: Crash,
  { store, again, againLabel, machineLoad, code = null, columns }: CrashReportOptions,
): string {
  const paragraphs = [
    `The test crashed: ${escapeControls(reason)}`,
    ...(code === null ? [] : renderSetupCode(code, runOfEvents(events), createStyle(false, columns))),
    renderRunLocation(store, again, againLabel),
  ];
  const overload = explainSlowStart(isNodesFault === true ? null : machineLoad);
  if (overload.length > 0) paragraphs.unshift(render(overload));
  return paragraphs.join("\n\n");
}

/** Renders a run's folder, and the command that replays it. */
export function renderRunLocation(store: string, again: string, againLabel = "Again"): string {
  return `${renderField("Store", store)}\n${renderField(againLabel, again)}`;
}

/** `echo on 1 node: all 50 operations succeeded in 10.0 s` */
function summarizeRun({ header, results, duration }: RunResult): string {
  const clock = header.clock === "virtual" ? " of virtual time" : "";
  return `${describeCluster(header)}: ${describeOperations(results)} in ${formatSeconds(duration)}${clock}`;
}

function describeCluster({ workload, nodes }: TraceHeader): string {
  return `${workload} on ${pluralize(nodes.length, "node")}`;
}

const MAELSTROM_CLOSING_LINES = {
  valid: "Everything looks good! ヽ(‘ー`)ノ",
  invalid: "Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻",
  unknown: "Errors occurred during analysis, but no anomalies found. ಠ~ಠ",
} as const;

function renderClosingLine(judged: RunResult, palette: Palette): string {
  const { valid, nodeExited, interrupted, findings, header } = judged;
  if (nodeExited && interrupted === null) {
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

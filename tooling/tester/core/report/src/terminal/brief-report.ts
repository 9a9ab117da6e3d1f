/** Renders the report of a failed run on one screen. */
import type { RunResult } from "@gossip-glomers/engine";
import { listBriefFindings, listFindings } from "../summary/run-summary.ts";
import { addEnding, renderClosingLine } from "./run-ending.ts";
import { renderDate, renderFileFields } from "./run-fields.ts";
import { type RunReportOptions, renderRunReport } from "./run-report.ts";
import { hasBriefReport, renderRunVerdict } from "./run-verdict.ts";
import { renderScreen, renderScreenReminder, type ShrunkRun } from "./screen.ts";
import { createStyle } from "./style.ts";
import { joinParagraphs, renderCommand } from "./text.ts";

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
  fields.push(...renderFileFields(page, options.logs));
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
    style,
    options.rows,
  );
}

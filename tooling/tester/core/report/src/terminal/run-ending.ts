/**
 * Renders the last lines of a run's report. Scripts look for Maelstrom's closing line (MAELSTROM.md 1.2), so
 * the report ends with that line whenever it is accurate.
 */
import type { RunResult } from "@gossip-glomers/engine";
import { listFindings } from "../summary/run-summary.ts";
import { renderLead } from "./findings.ts";
import { hasBriefReport } from "./run-verdict.ts";
import type { Palette, Style } from "./style.ts";
import { countRows, joinParagraphs } from "./text.ts";

/**
 * Appends the closing lines. Repeats a failure's headline and cause if they would have scrolled off screen.
 *
 * @param reminder - the rows that follow the repeated cause
 * @param rows - the height of the terminal
 */
export function addEnding(
  body: string,
  reminder: readonly string[],
  ending: readonly string[],
  judged: RunResult,
  style: Style,
  rows: number = Number.POSITIVE_INFINITY,
): string {
  const report = joinParagraphs([[body], ending]);
  const story = hasBriefReport(judged) ? listFindings(judged)[0]?.story : undefined;
  // The shell's prompt takes a row, too.
  if (story === undefined || countRows(report, style.columns) < rows) return report;
  const lead = renderLead(style.palette.red("✗"), story, [], style);
  return joinParagraphs([[body], [lead, ...reminder, ...ending]]);
}

const MAELSTROM_CLOSING_LINES = {
  valid: "Everything looks good! ヽ(‘ー`)ノ",
  invalid: "Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻",
  unknown: "Errors occurred during analysis, but no anomalies found. ಠ~ಠ",
} as const;

export function renderClosingLine(judged: RunResult, palette: Palette): string {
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

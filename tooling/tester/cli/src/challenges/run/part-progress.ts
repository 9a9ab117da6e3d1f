/** Renders a part's progress, for a terminal or for a pipe. */

import type { RunProgress } from "@gossip-glomers/runner/parts/run-progress";
import { renderBar } from "../../print/progress.ts";
import type { Decision } from "../part-result.ts";

/** Must be JSON-serializable, because a child process may send it. */
export interface PartProgress extends RunProgress {
  /** The verdict. It is sent once, before its explanation is computed. */
  readonly decision?: Decision;
}

export type ProgressListener = (progress: PartProgress) => unknown;

/** @param label - the part's id, padded */
export function renderForTerminal(label: string, progress: PartProgress, columns: number): string {
  const { known, caption, stage, fraction, cost, text, figures = [] } = progress;
  const heading = known ?? caption ?? null;
  const bar = fraction === undefined ? undefined : renderBar(fraction);
  const line = joinFields([stage, bar, figures.length === 0 ? cost : undefined, text]);
  const indent = " ".repeat(label.length);
  const firstRow = heading === null ? `${label}${line}` : `${indent}${line}`;
  const rows = [firstRow, ...figures.map((row) => `${indent}${row}`)];
  // Truncate the rows, so that each stays on one line as its numbers grow.
  const body = rows.map((row) => truncateRow(row, columns)).join("\n");
  return heading === null ? body : `${label}${heading}\n${body}`;
}

/** Omits a number that does not fit whole, because its first digits would be a wrong figure. */
function truncateRow(row: string, columns: number): string {
  const shown = row.slice(0, columns);
  return /^[.,]?\d/.test(row.slice(columns)) ? shown.replace(/ *[\d.,]+$/, "") : shown;
}

export function renderForPipe(label: string, { stage, cost, text }: PartProgress): string {
  return `  ${label}${joinFields([stage, cost, text])}`.trimEnd();
}

function joinFields(fields: readonly (string | undefined)[]): string {
  return fields.filter((field) => field !== undefined).join("   ");
}

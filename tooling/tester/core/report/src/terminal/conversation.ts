/**
 * Renders notable patterns in a run's messages, by message type. A *regularity* is an outcome that always or
 * never happens, such as a request type that is never answered. Request types with mixed outcomes are listed
 * too.
 */
import {
  type ConversationRow,
  countConversation,
  countServerConversation,
  listMixedRows,
  listRegularities,
  type Regularity,
} from "@gossip-glomers/diagnostics";
import type { JudgedRun } from "@gossip-glomers/engine/data";
import {
  CONVERSATION_HEADINGS,
  type ConversationCell,
  formatLost,
  formatRefusals,
  formatType,
  listConversationCells,
} from "../summary/conversation-cells.ts";
import { quoteSentence } from "./escape.ts";
import type { Style } from "./style.ts";
import { alignColumns, wrapText } from "./text.ts";

/** Limits the table, because a node could use a new type for every message. */
const MAX_ROWS = 6;

/** More types would not fit in the one-line summary that replaces the table. */
const MAX_UNANSWERED_TYPES = 2;

/** Each type with mixed outcomes takes a line of the report. */
const MAX_MIXED_TYPES = 2;

type Judged = Pick<JudgedRun, "run" | "valid" | "findings">;

interface ConversationOptions {
  /** Omits the table. Request types that are never or only sometimes answered are still listed. */
  readonly isBrief?: boolean;
  /** Labels the counts as the original run's, because the story above is from a shrunk run. */
  readonly isBesideShrunkRun?: boolean;
}

/** Returns the lines of one paragraph, or none. */
export function renderConversation(
  judged: Judged,
  style: Style,
  { isBrief = false, isBesideShrunkRun = false }: ConversationOptions = {},
): readonly string[] {
  // Hide mixed outcomes in a valid run. Correct nodes, such as a former leader, also refuse some requests.
  const mixedRows = judged.valid === true ? [] : listMixedRows(judged.run).slice(0, MAX_MIXED_TYPES);
  const mixed = mixedRows.flatMap((row) =>
    wrapText(quoteSentence(describeMixedRow(row, isBesideShrunkRun)), style.columns),
  );
  return [...mixed, ...renderRegularities(judged, style, { isBrief, isBesideShrunkRun })];
}

/** `172 "bump" messages between nodes in the whole run: 0 lost, 161 answered, 11 failed with code 11.` */
export function describeMixedRow(row: ConversationRow, isBesideShrunkRun: boolean): string {
  const { type, sent, answered, refused, ignored } = row;
  const counts = [`${formatLost(row)} lost`, `${answered} answered`];
  // Say "unanswered" rather than "ignored", because an overloaded node may not have read the requests yet.
  if (ignored > 0) counts.push(`${ignored} unanswered`);
  if (refused.size > 0) counts.push(formatRefusals(row, "failed with"));
  const scope = isBesideShrunkRun ? "original" : "whole";
  const noun = sent === 1 ? "message" : "messages";
  return `${sent} "${formatType(type)}" ${noun} between nodes in the ${scope} run: ${counts.join(", ")}.`;
}

function renderRegularities(
  { run, valid, findings }: Judged,
  style: Style,
  { isBrief, isBesideShrunkRun }: ConversationOptions,
): readonly string[] {
  const { palette } = style;
  const isFlawless = valid === true && findings.length === 0;
  // Show unanswered messages only if something is wrong. Correct gossip may have a msg_id but expect no
  // reply.
  const isNotable = (regularity: Regularity): boolean => !isFlawless || regularity !== "never-answered";
  // For a run without findings, omit client traffic, which the verdict and statistics already cover.
  const allRows = isFlawless ? countServerConversation(run) : countConversation(run);
  // A single lost or repeated message is not a pattern, so skip it unless it expected a reply.
  const rows = allRows.filter(
    (row) => (row.sent > 1 || row.awaited > 0) && listRegularities(row).some(isNotable),
  );
  rows.sort((a, b) => Number(isUnanswered(b)) - Number(isUnanswered(a)) || b.sent - a.sent);
  if (rows.length === 0 || isBrief) {
    const label = isBesideShrunkRun ? "Never answered in the original run" : "Never answered";
    return summarizeUnanswered(label, rows.filter(isUnanswered), style);
  }
  const shown = rows.slice(0, MAX_ROWS);
  const cells = shown.map((row) => listConversationCells(row));
  // Columns of zeros are left out, so that the table fits a narrow terminal.
  const isShown = (_: unknown, column: number): boolean =>
    cells.some((row) => row[column]?.isEmpty === false);
  const format = ({ text, isNotable }: ConversationCell): string =>
    isNotable ? palette.bold(quoteSentence(text)) : quoteSentence(text);
  const headings = CONVERSATION_HEADINGS.filter(isShown).map(palette.dim);
  const lines = alignColumns([headings, ...cells.map((row) => row.filter(isShown).map(format))]).split("\n");
  if (rows.length > shown.length) lines.push(`and ${rows.length - shown.length} more`);
  const title = `Message patterns in the ${isBesideShrunkRun ? "original" : "whole"} run:`;
  return [title, ...lines.map((line) => `  ${line}`)];
}

/** Whether requests arrived, and none got a reply of any kind. */
function isUnanswered(row: ConversationRow): boolean {
  return listRegularities(row).includes("never-answered") && row.refused.size === 0;
}

/** `Never answered: 452 "gossip" (node → node), 12 "read" (client → node).` */
function summarizeUnanswered(
  label: string,
  rows: readonly ConversationRow[],
  { columns }: Style,
): readonly string[] {
  if (rows.length === 0) return [];
  const named = rows
    .slice(0, MAX_UNANSWERED_TYPES)
    .map(({ sent, type, from, to }) => `${sent} "${formatType(type)}" (${from} → ${to})`);
  if (rows.length > named.length) named.push(`and ${rows.length - named.length} more`);
  return wrapText(quoteSentence(`${label}: ${named.join(", ")}.`), columns);
}

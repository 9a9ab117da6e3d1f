/** Renders the rows of a run's conversation in which something always or never happens, or whose requests fare differently. */
import {
  type ConversationRow,
  countConversation,
  countServerConversation,
  listMixedRows,
  listRegularities,
  type Regularity,
} from "@gossip-glomers/diagnostics";
import type { JudgedRun } from "@gossip-glomers/engine/data";
import { groupDigits } from "../format.ts";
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

/** A node can invent a type for each message. */
const MAX_ROWS = 6;

/** More types would not fit the one line that stands for the table. */
const MAX_UNANSWERED_TYPES = 2;

/** Each takes a line of the screen. */
const MAX_MIXED_TYPES = 2;

type Judged = Pick<JudgedRun, "run" | "valid" | "findings">;

interface ConversationOptions {
  /** Leaves out the table. Requests that nobody answered, or only some, are still named. */
  readonly isBrief?: boolean;
  /** Says that the counts are not those of the story above. */
  readonly isBesideShrunkRun?: boolean;
}

/** Returns the lines of one paragraph, or none. */
export function renderConversation(
  judged: Judged,
  style: Style,
  { isBrief = false, isBesideShrunkRun = false }: ConversationOptions = {},
): readonly string[] {
  // Correct nodes refuse some requests too, such as those to a former leader.
  const mixedRows = judged.valid === true ? [] : listMixedRows(judged.run).slice(0, MAX_MIXED_TYPES);
  const mixed = mixedRows.flatMap((row) =>
    wrapText(quoteSentence(describeMixedRow(row, isBesideShrunkRun)), style.columns),
  );
  return [...mixed, ...renderRegularities(judged, style, { isBrief, isBesideShrunkRun })];
}

/** `172 "bump" messages between nodes in the whole run: 0 lost, 161 answered, 11 failed with code 11.` */
export function describeMixedRow(row: ConversationRow, isBesideShrunkRun: boolean): string {
  const { type, sent, answered, refused, ignored } = row;
  const counts = [`${formatLost(row)} lost`, `${groupDigits(answered)} answered`];
  // An overloaded node may not have read them yet, so the trace does not prove that it ignored them.
  if (ignored > 0) counts.push(`${groupDigits(ignored)} unanswered`);
  if (refused.size > 0) counts.push(formatRefusals(row, "failed with"));
  const scope = isBesideShrunkRun ? "original" : "whole";
  return `${groupDigits(sent)} "${formatType(type)}" messages between nodes in the ${scope} run: ${counts.join(", ")}.`;
}

function renderRegularities(
  { run, valid, findings }: Judged,
  style: Style,
  { isBrief, isBesideShrunkRun }: ConversationOptions,
): readonly string[] {
  const { palette } = style;
  const isFlawless = valid === true && findings.length === 0;
  // Correct gossip may have a msg_id and expect no reply. That is worth a row only if something is wrong.
  const isNotable = (regularity: Regularity): boolean => !isFlawless || regularity !== "never-answered";
  // The verdict and the statistics have said all there is to say about the clients of such a run.
  const allRows = isFlawless ? countServerConversation(run) : countConversation(run);
  // That the network lost or repeated a single message is no pattern.
  const rows = allRows.filter(
    (row) => (row.sent > 1 || row.awaited > 0) && listRegularities(row).some(isNotable),
  );
  rows.sort((a, b) => Number(isUnanswered(b)) - Number(isUnanswered(a)) || b.sent - a.sent);
  if (rows.length === 0 || isBrief) {
    const label = isBesideShrunkRun ? "Never answered in the original run" : "Never answered";
    return summarizeUnanswered(label, rows.filter(isUnanswered), style);
  }
  const shown = rows.slice(0, MAX_ROWS);
  const cells = shown.map(listConversationCells);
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
    .map(({ sent, type, from, to }) => `${groupDigits(sent)} "${formatType(type)}" (${from} → ${to})`);
  if (rows.length > named.length) named.push(`and ${rows.length - named.length} more`);
  return wrapText(quoteSentence(`${label}: ${named.join(", ")}.`), columns);
}

/** The cells of the conversation's table, which the terminal and the page share. */
import { type ConversationRow, listRegularities, type Regularity } from "@gossip-glomers/diagnostics";
import { groupDigits, truncate } from "../format.ts";

export const CONVERSATION_HEADINGS: readonly string[] = [
  "type",
  "route",
  "sent",
  "lost",
  "repeated",
  "answered",
  "refused",
];

export interface ConversationCell {
  /** It may contain what a node wrote. */
  readonly text: string;
  /** Whether the cell says that something always or never happened. */
  readonly isNotable: boolean;
}

const MAX_TYPE_LENGTH = 24;
const MAX_CODE_LENGTH = 12;
const MAX_LISTED_CODES = 3;

/** Stands for a count that does not apply, because no message asked for a reply. */
const NOT_APPLICABLE = "–";

export function listConversationCells(row: ConversationRow): readonly ConversationCell[] {
  const regularities = listRegularities(row);
  const plain = (text: string): ConversationCell => ({ text, isNotable: false });
  const cell = (regularity: Regularity, notable: string, text: string): ConversationCell =>
    regularities.includes(regularity) ? { text: notable, isNotable: true } : plain(text);
  const isRequest = row.awaited > 0 || row.answered > 0 || row.refused.size > 0;
  const refusals = formatRefusals(row);
  return [
    plain(row.type === "" ? "(no type)" : truncate(row.type, MAX_TYPE_LENGTH)),
    plain(`${row.from} → ${row.to}`),
    plain(groupDigits(row.sent)),
    cell("always-lost", "all", groupDigits(row.lost)),
    cell("always-repeated", "all", groupDigits(row.repeated)),
    cell("never-answered", "none", isRequest ? groupDigits(row.answered) : NOT_APPLICABLE),
    cell("always-refused", `all: ${refusals}`, isRequest ? refusals : NOT_APPLICABLE),
  ];
}

/** `30 with code 22, 2 with code 20` */
function formatRefusals({ refused }: ConversationRow): string {
  if (refused.size === 0) return "0";
  const byCount = [...refused].sort((a, b) => b[1] - a[1]);
  const listed = byCount
    .slice(0, MAX_LISTED_CODES)
    .map(([code, count]) => `${groupDigits(count)} with code ${truncate(code, MAX_CODE_LENGTH)}`);
  const others = byCount.slice(MAX_LISTED_CODES).reduce((sum, [, count]) => sum + count, 0);
  return [...listed, ...(others > 0 ? [`${groupDigits(others)} with others`] : [])].join(", ");
}

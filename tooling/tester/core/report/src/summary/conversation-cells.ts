/** Builds the cells of the messages-by-type table, for both the terminal and the page. */
import { type ConversationRow, listRegularities, type Regularity } from "@gossip-glomers/diagnostics";
import { truncate } from "../format.ts";

export const CONVERSATION_HEADINGS: readonly string[] = [
  "type",
  "from → to",
  "sent",
  "lost",
  "repeated",
  "answered",
  "errors",
];

export interface ConversationCell {
  /** Unescaped, and may contain node output. */
  readonly text: string;
  /** Whether the cell says that something always or never happened. */
  readonly isNotable: boolean;
  /** Whether the cell's count is zero. Always false if `isNotable` is set. */
  readonly isEmpty: boolean;
}

/** Fits `list_committed_offsets_ok`, the longest type in Maelstrom's workloads. */
const MAX_TYPE_LENGTH = 25;
const MAX_CODE_LENGTH = 12;
const MAX_LISTED_CODES = 3;

/** Shown instead of a count if no message expected a reply. */
const NOT_APPLICABLE = "–";

export function listConversationCells(
  row: ConversationRow,
  maxTypeLength?: number,
): readonly ConversationCell[] {
  const regularities = listRegularities(row);
  const label = (text: string): ConversationCell => ({ text, isNotable: false, isEmpty: false });
  function cell(regularity: Regularity, notableText: string, count: number, text: string): ConversationCell {
    if (regularities.includes(regularity)) return { text: notableText, isNotable: true, isEmpty: false };
    return { text, isNotable: false, isEmpty: count === 0 };
  }
  const { type, from, to, sent, lost, repeated, awaited, answered, refused } = row;
  const isRequest = awaited > 0 || answered > 0 || refused.size > 0;
  const refusals = formatRefusals(row);
  return [
    label(formatType(type, maxTypeLength)),
    label(`${from} → ${to}`),
    label(String(sent)),
    cell("always-lost", "all", lost, formatLost(row)),
    cell("always-repeated", "all", repeated, String(repeated)),
    cell("never-answered", "none", answered, isRequest ? String(answered) : NOT_APPLICABLE),
    cell("always-refused", describeTotalRefusal(row), refused.size, isRequest ? refusals : NOT_APPLICABLE),
  ];
}

/** `all, with error code 10` */
function describeTotalRefusal(row: ConversationRow): string {
  const [code, ...otherCodes] = row.refused.keys();
  if (code === undefined || otherCodes.length > 0) return `all: ${formatRefusals(row)}`;
  return `all, with error code ${truncate(code, MAX_CODE_LENGTH)}`;
}

/** `12`, or `12 to 14` if the run does not show what became of two messages. */
export function formatLost({ lost, possiblyLost }: ConversationRow): string {
  if (possiblyLost === undefined) return String(lost);
  return `${lost} to ${lost + possiblyLost}`;
}

export function formatType(type: string, maxLength: number = MAX_TYPE_LENGTH): string {
  return type === "" ? "(no type)" : truncate(type, maxLength);
}

/** `30 with code 22, 2 with code 20` */
export function formatRefusals({ refused }: ConversationRow, connective = "with"): string {
  if (refused.size === 0) return "0";
  const byCount = [...refused].sort((a, b) => b[1] - a[1]);
  const listed = byCount
    .slice(0, MAX_LISTED_CODES)
    .map(([code, count]) => `${count} ${connective} code ${truncate(code, MAX_CODE_LENGTH)}`);
  const others = byCount.slice(MAX_LISTED_CODES).reduce((sum, [, count]) => sum + count, 0);
  return [...listed, ...(others > 0 ? [`${others} with others`] : [])].join(", ");
}

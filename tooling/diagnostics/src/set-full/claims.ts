/** What is claimed of sets, and the words for it. See ../causes/claims.ts. */

import { isVector, readEdn } from "@gossip-glomers/history";
import { pluralize } from "../wording/english.ts";
import { type HistoryValue, historyValue, type Renderer } from "../wording/phrase.ts";
import { formatTime } from "../wording/time.ts";
import { formatKeyedValue, formatOperand } from "../wording/values.ts";
import { MEANINGS, type Position } from "./meanings.ts";

/** Why a value should not be in a read. */
const ODDITIES = {
  "duplicate-in-read": " more than once",
  "value-nobody-sent": ", which no client ever gave",
  "read-before-sent": " before a client gave it",
  "failed-but-read": ", although that had been refused",
} as const;
export type Oddity = keyof typeof ODDITIES;

export const SET_CLAIMS = {
  "shows-a-text": (p: { node: string; value: number; key?: string }): string =>
    `${p.node} answers the string "${formatKeyedValue(p)}" where a client gave the number ${formatKeyedValue(p)}.`,
  "shows-as-one": (c: { node: string; value: HistoryValue }, renderer: Renderer): string =>
    `${c.node} shows ${printCollection(c.value, renderer)} as if it were one value.`,
  "asked-by-number": (c: Position & { from: string; to: string; number: number; value: number }): string =>
    `${c.from} sent ${c.to} "${c.type}" with "${c.field}" ${c.number}, ${MEANINGS[c.meaning].says}. It lacked ${c.value}, which ${c.to} knew of when that arrived.`,

  "more-values-missing": ({ others }: { others: number }): string =>
    `${pluralize(others, "more value")} ${others === 1 ? "is" : "are"} missing on some nodes.`,
  "missing-in-a-history": (c: { readonly value: string; readonly isAcknowledged: boolean }): string =>
    `Some last reads lack ${c.value}, although it ${c.isAcknowledged ? "was acknowledged" : "had been read"}.`,
  "read-too-late": (c: { readonly value: string; readonly given: number; readonly until: number }): string =>
    `${c.value} was given at ${formatTime(c.given)}, and the read that ended at ${formatTime(c.until)} is without it.`,

  "shown-wrongly": (c: { node: string; value: HistoryValue; oddity: Oddity }, renderer: Renderer): string =>
    `${c.node}'s answer to a read has ${formatOperand(c.value, renderer, 20)}${ODDITIES[c.oddity]}.`,
} as const;

/** Like the checkers' `formatValue`, but with the renderer's notation for the elements. */
function printCollection(value: HistoryValue, renderer: Renderer): string {
  const datum = readEdn(value.edn);
  if (!isVector(datum)) return formatOperand(value, renderer, 30);
  const last = datum.slice(-3).map((element) => formatOperand(historyValue(element), renderer, 12));
  return `[${datum.length > last.length ? "…," : ""}${last.join()}]`;
}

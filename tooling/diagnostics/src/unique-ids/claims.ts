/** What is claimed of ids, and the words for it. See ../causes/claims.ts. */

import type { Nanoseconds } from "@gossip-glomers/history";
import { formatTimes, listNodes, pluralize } from "../wording/english.ts";
import { firstWords } from "../wording/excerpts.ts";
import type { HistoryValue, Operand, Renderer } from "../wording/phrase.ts";
import { formatRoughDuration, formatTime } from "../wording/time.ts";

/** The time does not stand still between an answer and its entry in the trace. */
const EXACT = 1.6e9;

export const ID_CLAIMS = {
  "given-out-again": (
    id: { nodes: readonly string[]; count: number; value: HistoryValue },
    renderer: Renderer,
  ): string => {
    const { nodes } = id;
    const text = firstWords(renderer.value(id.value), 3);
    if (nodes.length > 2) return `${nodes.length} nodes gave out the same id, ${text}.`;
    if (nodes.length === 2) return `${listNodes(nodes)} both gave out the id ${text}.`;
    return `${nodes[0] ?? "Somebody"} gave out the id ${text} ${formatTimes(id.count)}.`;
  },

  "all-are-one": (p: { count: number }): string => `All ${p.count} ids of this run are the same.`,
  "are-floats": (p: { number: number }): string =>
    `Every id fits a 64-bit float. Near this one, such floats lie ${p.number} apart.`,
  // Seconds may have been multiplied, so a finer unit is named only if the ids are that exact.
  "hold-the-time": ({
    count,
    text,
    time,
  }: {
    count: number;
    text: string;
    time: Nanoseconds;
    unit: number;
  }): string =>
    `All ${count} ids contain the time${text === "seconds" || time < 5e8 ? ` in ${text}` : ""}${time > EXACT ? `, give or take ${formatRoughDuration(time)}` : ""}.`,
  "are-drawn": (p: { count: number; earlier: number; number: number }): string =>
    `The numbers in all ${p.count} ids lie between ${p.earlier} and ${p.number}, in no order.`,

  "killed-between": (p: { node: string; at: Nanoseconds }): string =>
    `${p.node} was killed at ${formatTime(p.at)}, and lost what was in its memory.`,
  "refused-and-used": (p: { service: string; node: string; before: string; text: string }): string =>
    `${p.service} refused ${p.node}'s cas from ${p.before} to ${p.text}. ${p.node} gave out the id anyway.`,

  /** What two nodes gave out, one id after the other, where the same came. */
  "gave-around": (
    ids: Record<"fromIds" | "toIds", readonly Operand[]> & { from: string; to: string },
    renderer: Renderer,
  ): string => {
    const first = printIds(ids.fromIds, renderer);
    const second = printIds(ids.toIds, renderer);
    return first === second
      ? `Around that id, ${ids.from} and ${ids.to} both gave out ${second}.`
      : `Around that id, ${ids.from} gave out ${first}, and ${ids.to} gave out ${second}.`;
  },
  "share-ids": (ids: { nodes: readonly string[]; count: number }): string => {
    const givers = ids.nodes.length === 2 ? `both ${listNodes(ids.nodes)}` : "several nodes";
    return `${pluralize(ids.count, "id")} came from ${givers}, and none twice from one node.`;
  },
  "gave-before": (c: { node: string; ids: readonly Operand[] }, renderer: Renderer): string =>
    `Around then, ${c.node} gave out ${printIds(c.ids, renderer)}.`,
} as const;

function printIds(ids: readonly Operand[], renderer: Renderer): string {
  return ids.map((id) => firstWords(typeof id === "string" ? id : renderer.value(id), 2)).join(", ");
}

/** The wording of findings about ids. */
import { formatTimes, listNodes } from "../english.ts";
import { firstWords } from "../excerpts.ts";
import type { HistoryValue, Renderer } from "../params.ts";

interface DuplicateIdParams {
  /** Up to three nodes that returned the id. Empty if the run has no trace. */
  readonly nodes: readonly string[];
  readonly value: HistoryValue;
  readonly count: number;
}

/** An id may be any JSON, but must fit into a sentence. */
const MAX_ID_WORDS = 3;

export const ID_WORDING = {
  "duplicate-id": ({ nodes, value, count }: DuplicateIdParams, renderer: Renderer): string => {
    const id = firstWords(renderer.value(value), MAX_ID_WORDS);
    if (nodes.length > 2) return `Duplicate ID: ${listNodes(nodes)} each returned ID ${id}.`;
    if (nodes.length === 2) return `Duplicate ID: ${listNodes(nodes)} both returned ID ${id}.`;
    return `Duplicate ID: ${nodes[0] ?? "the cluster"} returned the same ID (${id}) ${formatTimes(count)}.`;
  },
  "duplicate-id-totals": (p: { nodeCount: number; count: number }): string =>
    `In total, ${p.nodeCount} nodes returned it ${formatTimes(p.count)}.`,
  "ids-have-no-order": (p: { values: readonly HistoryValue[] }, renderer: Renderer): string => {
    const ids = p.values.map((value) => firstWords(renderer.value(value), MAX_ID_WORDS));
    return `These IDs cannot be sorted: ${ids.join(" and ")}.`;
  },
  "advice-ids-of-one-type":
    "Maelstrom sorts IDs and gives no verdict on such a run. Make all of them strings, or all integers.",

  "ids-are-large-floats":
    "Each of these IDs fits a 64-bit float, which drops the low bits of an integer above 2^53.",
} as const;

/** The wording of findings about ids. */
import { formatTimes, listNodes } from "../wording/english.ts";
import { firstWords } from "../wording/excerpts.ts";
import type { HistoryValue, Renderer } from "../wording/phrase.ts";

interface DuplicateIdParams {
  /** Empty if the run has no trace. */
  readonly nodes: readonly string[];
  readonly value: HistoryValue;
  readonly count: number;
}

/** An id may be any JSON, but must fit into a sentence. */
const MAX_ID_WORDS = 3;

export const ID_WORDING = {
  "duplicate-id": ({ nodes, value, count }: DuplicateIdParams, renderer: Renderer): string => {
    const id = firstWords(renderer.value(value), MAX_ID_WORDS);
    if (nodes.length > 2) return `${nodes.length} nodes gave out the same id, ${id}.`;
    if (nodes.length === 2) return `${listNodes(nodes)} both gave out the id ${id}.`;
    return `${nodes[0] ?? "The cluster"} gave out the id ${id} ${formatTimes(count)}.`;
  },
  "ids-have-no-order": (p: { values: readonly HistoryValue[] }, renderer: Renderer): string => {
    const ids = p.values.map((value) => firstWords(renderer.value(value), MAX_ID_WORDS));
    return `These ids cannot be put in order: ${ids.join(" and ")}.`;
  },
  "advice-ids-of-one-type":
    "Maelstrom sorts ids and gives no verdict on such a run. Make all of them strings, or all integers.",

  "advice-id-not-set": "Was it not set yet?",
  "advice-id-may-be-rounded":
    "Above 2^53, a 64-bit float drops an integer's low bits. Did the id pass through one, as in JavaScript or in decoded JSON? Or do its low bits never change?",

  "advice-ids-differ-between-nodes": "What keeps two nodes from making the same id?",

  "advice-add-incarnation-to-id": "Add something to the id that differs after each restart.",
  "advice-id-never-changes": "Which part of the id changes with every request?",
  "advice-concurrent-requests-same-counter":
    "Can two concurrent requests read the same counter, or the same time?",
} as const;

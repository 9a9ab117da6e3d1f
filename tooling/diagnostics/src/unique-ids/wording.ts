/** Advice about ids, and other phrases that need no proof. */
import { firstWords } from "../wording/excerpts.ts";
import type { HistoryValue, Renderer } from "../wording/phrase.ts";
import { MAX_ID_WORDS } from "./claims.ts";

export const ID_WORDING = {
  "ids-have-no-order": (p: { values: readonly HistoryValue[] }, renderer: Renderer): string => {
    const ids = p.values.map((value) => firstWords(renderer.value(value), MAX_ID_WORDS));
    return `These ids cannot be put in order: ${ids.join(" and ")}.`;
  },
  "advice-ids-of-one-type":
    "Maelstrom sorts ids and gives no verdict on such a run. Make all of them strings, or all integers.",

  "advice-id-not-set": "Was it not set yet?",
  "advice-send-id-as-string": (p: { needsName: boolean }): string =>
    `Many JSON libraries round such integers. Send the id as a string${p.needsName ? ", with the node's name in it" : ""}.`,

  "advice-ids-differ-between-nodes": "What keeps two nodes from making the same id?",

  "advice-add-incarnation-to-id": "Add something to the id that differs after each restart.",
  "advice-id-never-changes": "Is a counter part of the id, and does it grow?",
  "advice-concurrent-requests-same-counter":
    "Can two concurrent requests read the same counter, or the same time?",
} as const;

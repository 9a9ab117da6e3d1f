/** Wording of this folder's advice, steps, labels and other phrases that have no proof. */

import { firstWords } from "../wording/excerpts.ts";
import type { HistoryValue, Renderer } from "../wording/phrase.ts";

export const ID_WORDING = {
  "advice-ids-of-one-type":
    "Maelstrom compares ids and gives no verdict on such a run. Make all of them strings, or all integers.",
  "advice-low-bits-lost":
    "Are the low bits rounded away (use exact integers and send a string), or never set (is a counter stuck at 0)?",
  "advice-larger-random-range":
    "Random numbers from a small range soon repeat. Use a far larger range, or a counter with the node's name.",
  "ids-of-different-types": (
    { values }: { readonly values: readonly HistoryValue[] },
    renderer: Renderer,
  ): string =>
    `The ids are of different types: ${values.map((value) => firstWords(renderer.value(value), 3)).join(" and ")}.`,
  "advice-add-to-id": ({ needsName, needsCounter }: Record<"needsName" | "needsCounter", boolean>): string =>
    `Add ${[needsName ? "the node's name" : [], needsCounter ? "a counter" : []].flat().join(" and ")} to the id.`,
  "advice-name-known-after-init": "The name is known only after init.",
  "advice-same-ids-reserved": "Did both reserve the same ids?",
  "advice-id-not-set": "Was it not set yet?",
  "advice-read-and-try-again": "After a refusal, read and try again.",
  "advice-placeholder-for-name": (p: { text: string }): string =>
    `Is "${p.text}" meant to be the node's name?`,
  "advice-name-is-empty": "Is the node's name empty?",
  "advice-add-incarnation-to-id": "Add something to the id that differs after each restart.",
  "advice-id-changes-once-a-second": "Does it change only once a second? Add a counter to the time.",
  "advice-concurrent-requests-same-counter":
    "Can two requests at once read the same counter, or the same time?",
  "advice-id-is-32-bit-float":
    "Is the id a 32-bit float at some point? Those cannot hold every integer above 2^24.",
  "advice-counter-wraps": "Does a counter wrap, or do bits overlap?",
  "advice-counter-stands-still":
    "Does a counter stand still, do two numbers give the same text, or does it use msg_id, which clients share?",
  "advice-step-by-node-count": "Does each step by the number of nodes?",
  "advice-id-ranges-overlap": "Does one node run into the other's range?",
  "advice-same-seed": "Do all nodes start from the same seed or number?",
  "advice-ids-differ-between-nodes": "What keeps two nodes from making the same id?",
} as const;

/** Wording of this folder's advice, steps, labels and other phrases that have no proof. */

import type { Nanoseconds } from "@gossip-glomers/history";
import type { HistoryValue, Operand, Renderer } from "../wording/phrase.ts";
import { formatTime } from "../wording/time.ts";
import { formatOperand } from "../wording/values.ts";

interface ValueStep {
  readonly client: string;
  /** Null in a history without a trace. */
  readonly node: string | null;
  readonly value: HistoryValue;
}

export const SET_WORDING = {
  "step-read-with-string": (p: { node: string; value: number }): string =>
    `${p.node} answers a read with "${p.value}", a string`,
  "advice-object-keys-are-strings":
    "The keys of a JSON object are always strings: convert them back to numbers.",
  "advice-add-each-value": "Add each value in it.",
  "advice-maelstrom-misses-stale-reads":
    "Maelstrom misses this: it checks the last read overall, not that of each node.",
  "nothing-to-check": "Nothing could be checked: no value was acknowledged and read afterwards.",
  "advice-greatest-hides-gaps":
    "Values come in any order, so the greatest does not say which ones are missing below it.",
  "advice-count-hides-gaps":
    "Each node gets values in its own order, so a count does not say which ones it has.",
  "label-given-to": (p: { datum: Operand; node: string; at: Nanoseconds }, renderer: Renderer): string =>
    `${formatOperand(p.datum, renderer)}, given to ${p.node} at ${formatTime(p.at)}`,
  "label-given": (p: { datum: Operand; at: Nanoseconds }, renderer: Renderer): string =>
    `${formatOperand(p.datum, renderer)}, given at ${formatTime(p.at)}`,
  "step-gives-value": (p: ValueStep, renderer: Renderer): string =>
    `${p.client} gives ${formatOperand(p.value, renderer, 20)}${p.node === null ? "" : ` to ${p.node}`}`,
  "step-acknowledges": ({ node }: { readonly node: string | null }): string =>
    `${node ?? "the node"} acknowledges it`,
  "step-reads-value": (
    p: ValueStep & { readonly found: "present" | "missing" | "string" },
    renderer: Renderer,
  ): string => {
    const found = { present: "there", missing: "missing", string: "only there as a string" }[p.found];
    return `${p.client} reads${p.node === null ? "" : ` from ${p.node}`}: ${formatOperand(p.value, renderer, 20)} is ${found}`;
  },
} as const;

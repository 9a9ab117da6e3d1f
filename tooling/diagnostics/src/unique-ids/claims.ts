/** Claims about ids. Their proofs are in test/proofs/unique-ids.ts. */
import type { Nanoseconds } from "@gossip-glomers/history";
import { formatTimes, listNodes } from "../wording/english.ts";
import { firstWords } from "../wording/excerpts.ts";
import type { HistoryValue, Operand, Renderer } from "../wording/phrase.ts";
import { formatTime } from "../wording/time.ts";

interface DuplicateIdParams {
  /** Empty if the run has no trace. */
  readonly nodes: readonly string[];
  readonly value: HistoryValue;
  readonly count: number;
}

/** Each list has ids that its node issued one after the other. */
interface IdsOfTwoNodesParams {
  readonly node: string;
  readonly ids: readonly Operand[];
  readonly otherNode: string;
  readonly otherIds: readonly Operand[];
}

/** An id may be any JSON, but must fit into a sentence. */
export const MAX_ID_WORDS = 3;

export const ID_CLAIMS = {
  "duplicate-id": ({ nodes, value, count }: DuplicateIdParams, renderer: Renderer): string => {
    const id = firstWords(renderer.value(value), MAX_ID_WORDS);
    if (nodes.length > 2) return `${nodes.length} nodes gave out the same id, ${id}.`;
    if (nodes.length === 2) return `${listNodes(nodes)} both gave out the id ${id}.`;
    return `${nodes[0] ?? "The cluster"} gave out the id ${id} ${formatTimes(count)}.`;
  },

  // About all ids of the run
  "ids-all-equal": (p: { count: number }): string => `All ${p.count} ids of this run are the same.`,
  "ids-look-rounded": (p: { count: number; spacing: number }): string =>
    `Ids exceed 2^53, and all ${p.count} look rounded to 64-bit floats, up to ${p.spacing} apart.`,
  "ids-repeat-only-across-nodes": (): string => "No node repeated an id of its own.",

  // About one duplicate
  "killed-between-ids": (p: { node: string; at: Nanoseconds }): string =>
    `${p.node} was killed at ${formatTime(p.at)}, and lost what was in its memory.`,
  "ids-of-one-node": (p: { node: string; ids: readonly Operand[] }, renderer: Renderer): string =>
    `Around then, ${p.node} gave out ${formatIds(p.ids, renderer)}.`,
  "ids-of-two-nodes": (p: IdsOfTwoNodesParams, renderer: Renderer): string => {
    const ids = formatIds(p.ids, renderer);
    const otherIds = formatIds(p.otherIds, renderer);
    return ids === otherIds
      ? `Around that id, ${p.node} and ${p.otherNode} both gave out ${ids}.`
      : `Around that id, ${p.node} gave out ${ids}, and ${p.otherNode} gave out ${otherIds}.`;
  },
} as const;

function formatIds(ids: readonly Operand[], renderer: Renderer): string {
  return ids
    .map((id) => firstWords(typeof id === "string" ? id : renderer.value(id), MAX_ID_WORDS))
    .join(", ");
}

/**
 * Proofs of the facts about transactions. They do not prove that a history violates its consistency model.
 * The checker decides that, and is tested separately.
 */
import type { Proofs } from "./proof.ts";
import { mayHaveExecuted } from "./raw-operations.ts";
import { isClient, type RawMessage, type RawTrace } from "./raw-trace.ts";
import {
  listElements,
  listReads,
  listShownTransactions,
  listTransactions,
  listWriters,
  listWrites,
  type RawRead,
  sees,
  writes,
} from "./raw-transactions.ts";

interface ValueAtNode {
  readonly node: string;
  readonly key: string;
  readonly value: string;
}

/** Lists the story's reads for which `fact.node` returned `fact.value`. */
function listReadsWith(fact: ValueAtNode, raw: RawTrace, shown: readonly RawMessage[]): readonly RawRead[] {
  return listShownTransactions(raw, shown)
    .filter((reader) => mayHaveExecuted(raw, reader, fact.node))
    .flatMap((reader) => listReads(reader, fact.key))
    .filter(({ result }) => listElements(result).includes(fact.value));
}

export const TRANSACTION_PROOFS: Proofs = {
  "txn-aborted-read": (fact, raw, shown) => {
    const writers = listWriters(raw, fact.key, fact.value);
    return (
      listReadsWith(fact, raw, shown).length > 0 &&
      writers.length > 0 &&
      writers.every(({ end }) => end.type === "fail")
    );
  },

  "txn-garbage-read": (fact, raw, shown) =>
    listReadsWith(fact, raw, shown).length > 0 && listWriters(raw, fact.key, fact.value).length === 0,

  "txn-future-read": (fact, raw, shown) =>
    listReadsWith(fact, raw, shown).some(({ after }) => listWrites(after, fact.key).includes(fact.value)),

  "txn-write-never-shown-again": ({ node, key, value }, raw, shown) => {
    const shownTransactions = listShownTransactions(raw, shown);
    const reader = shownTransactions.at(-1);
    if (reader?.request.dest !== node || !shownTransactions.some((writer) => writes(writer, key, value)))
      return false;
    const later = listTransactions(raw).filter((txn) => txn.invoked > reader.invoked);
    return !later.some((txn) => txn.request.dest === node && sees(txn, key, value));
  },

  "txn-never-replicated": (_, raw) => raw.messages.every(({ src, dest }) => isClient(src) || isClient(dest)),
};

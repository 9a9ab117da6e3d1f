/** Proofs of the facts about counters. */
import type { Proofs } from "./proof.ts";
import {
  type CompletedCall,
  listCalls,
  listRawReads,
  listSuccessiveReads,
  type ReadPair,
} from "./raw-reads.ts";
import {
  cachePerTrace,
  isClient,
  listCompletions,
  type RawMessage,
  type RawTrace,
  wasDelivered,
} from "./raw-trace.ts";

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

function sumDeltas(adds: readonly RawMessage[]): number {
  return sum(adds.map(({ body }) => body.delta));
}

/** The outcome of each client's request: ok, fail or info. */
const indexOutcomes = cachePerTrace(
  (raw) => new Map(listCompletions(raw).map(({ request, op }) => [request, op.type])),
);

/** The adds that reached a node, and did not fail. */
const listAdds = cachePerTrace((raw): readonly RawMessage[] =>
  raw.messages.filter((message) => {
    const isAdd = isClient(message.src) && message.body.type === "add";
    return isAdd && wasDelivered(message) && indexOutcomes(raw).get(message.id) !== "fail";
  }),
);

function listAddsAt(raw: RawTrace, node: string): readonly RawMessage[] {
  return listAdds(raw).filter(({ dest }) => dest === node);
}

/**
 * Lists the adds that a read may include. An add is required (`isDue`) if it was acknowledged before the read
 * began.
 */
function listAddsBefore(raw: RawTrace, read: CompletedCall) {
  return listCalls(raw)
    .filter(({ f, type, invokedAt }) => f === "add" && type !== "fail" && invokedAt < read.completedAt)
    .map(({ value, type, completedAt }) => ({
      delta: Number(value),
      isDue: type === "ok" && completedAt < read.invokedAt,
    }));
}

function listFinalReads(raw: RawTrace) {
  return listCompletions(raw).filter(({ op }) => op.f === "read" && op.type === "ok" && op.final === true);
}

function isFinalTotal(raw: RawTrace, total: number): boolean {
  return listFinalReads(raw).some(({ op }) => Number(op.value) === total);
}

export const COUNTER_PROOFS: Proofs = {
  "impossible-total": ({ node, total, min, max }, raw) =>
    listRawReads(raw).some((read) => {
      if ((read.node ?? null) !== node || String(read.value) !== total) return false;
      let sums = [0];
      for (const { delta } of listAddsBefore(raw, read))
        sums = [...new Set([...sums, ...sums.map((s) => s + delta)])];
      return !sums.includes(Number(total)) && min === Math.min(...sums) && max === Math.max(...sums);
    }),

  "total-fell": ({ node, from, to }, raw) => {
    const isFall = ([earlier, later]: ReadPair) =>
      String(earlier.value) === from && String(later.value) === to;
    const hasDecrements = listAdds(raw).some(({ body }) => body.delta < 0);
    return Number(to) < Number(from) && !hasDecrements && listSuccessiveReads(raw, node).some(isFall);
  },

  "total-of-own-adds": ({ node, total }, raw) =>
    raw.nodes.includes(node) && isFinalTotal(raw, total) && total === sumDeltas(listAddsAt(raw, node)),
};

/**
 * Proofs of the edges of a cycle.
 *
 * They check the reads and writes that an edge names. The order of two writes to a register shows in no
 * single operation. The checker infers it, and the checkers' own tests compare that inference with brute
 * force.
 */
import type { DependencyClaims } from "../../../src/transactions/claims.ts";
import type { ProofsOf } from "../proof.ts";
import type { RawTrace } from "../raw-trace.ts";
import { listTransactions, misses, type RawTransaction, sees, writes } from "./raw-transactions.ts";

function findEnds(raw: RawTrace, edge: { readonly from: number; readonly to: number }) {
  const find = (index: number): RawTransaction => {
    const txn = listTransactions(raw).find(({ end }) => end.index === index);
    if (txn === undefined) throw new Error(`there is no transaction T${index}`);
    return txn;
  };
  return { from: find(edge.from), to: find(edge.to) };
}

export const DEPENDENCY_PROOFS: ProofsOf<DependencyClaims> = {
  "txn-dependency-wr": (claim, raw) => {
    const { from, to } = findEnds(raw, claim);
    return writes(from, claim.key, claim.value) && sees(to, claim.key, claim.value);
  },
  "txn-dependency-ww": (claim, raw) => {
    const { from, to } = findEnds(raw, claim);
    return writes(from, claim.key, claim.older) && writes(to, claim.key, claim.newer);
  },
  "txn-dependency-rw": (claim, raw) => {
    const { from, to } = findEnds(raw, claim);
    return misses(from, claim.key, claim.value) && writes(to, claim.key, claim.value);
  },
  "txn-dependency-process": (claim, raw) => {
    const { from, to } = findEnds(raw, claim);
    return (
      from.request.src === claim.client && to.request.src === claim.client && from.completed < to.invoked
    );
  },
  "txn-dependency-realtime": (claim, raw) => {
    const { from, to } = findEnds(raw, claim);
    return from.completed < to.invoked;
  },
};

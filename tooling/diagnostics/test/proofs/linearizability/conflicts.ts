/**
 * Proofs of the headlines about successful operations that contradict each other.
 *
 * That a history has no linearization is the checker's verdict, which has tests of its own. These proofs
 * check that a headline quotes its operations truly. See ../proofs.ts for how they are run.
 */
import type { ConflictClaims } from "../../../src/linearizability/claims.ts";
import type { ProofsOf } from "../proof.ts";
import {
  citedCalls,
  getCall,
  hasEffect,
  listUpdatesBefore,
  matchesSummary,
  type RawCall,
  valueAfter,
} from "./raw-registers.ts";

/** Whether the calls by themselves have an order that respects real time and explains their results. */
function hasOrder(calls: readonly RawCall[], value: string | null): boolean {
  if (calls.length === 0) return true;
  return calls.some((next) => {
    const rest = calls.filter((call) => call !== next);
    const canBeFirst = rest.every(({ completed }) => completed > next.invoked);
    const findsItsValue = next.found === null || next.found === value;
    return canBeFirst && findsItsValue && hasOrder(rest, valueAfter(next));
  });
}

export const CONFLICT_PROOFS: ProofsOf<ConflictClaims> = {
  "register-stale-result": (claim, raw) => {
    const { earlier, stale } = citedCalls(raw, claim, "earlier", "stale");
    const isStaleQuoted = matchesSummary(raw, stale, claim.key, claim.operation);
    const isEarlierQuoted = earlier.key === claim.key && hasEffect(earlier, claim.earlier);
    const wasConfirmedBefore = earlier.isOk && earlier.completed < stale.invoked;
    return isStaleQuoted && isEarlierQuoted && wasConfirmedBefore;
  },

  "register-double-cas": (claim, raw) => {
    const { first, second } = citedCalls(raw, claim, "first", "second");
    const hasChangedTo = (cas: RawCall, written: string) =>
      cas.isOk && cas.key === claim.key && hasEffect(cas, { f: "cas", found: claim.from, written });
    return hasChangedTo(first, claim.firstTo) && hasChangedTo(second, claim.secondTo);
  },

  "register-value-never-written": (claim, raw) => {
    const { call } = citedCalls(raw, claim, "call");
    const updates = listUpdatesBefore(raw, call, call.found);
    if (!matchesSummary(raw, call, claim.key, claim.operation)) return false;
    const hasUpdate = updates.length > 0;
    const haveAllFailed = updates.every(({ end }) => end.type === "fail");
    return haveAllFailed && hasUpdate === claim.hasFailedUpdate;
  },

  // That no order exists is the checker's verdict. The claim only identifies the operation.
  "register-result-fits-no-order": (claim, raw) => {
    const { call } = citedCalls(raw, claim, "call");
    return matchesSummary(raw, call, claim.key, claim.operation);
  },

  // The checkers' witness.test.ts checks that other operations cannot resolve such a conflict either.
  "register-results-conflict": (claim, raw) => {
    const calls = raw.allCited(claim).map((request) => getCall(raw, request));
    const areOnKey = calls.every(({ key, isOk }) => isOk && key === claim.key);
    return calls.length === claim.count && areOnKey && !hasOrder(calls, null);
  },

  "register-value-not-rewritten": (claim, raw) => {
    const { earlier, stale } = citedCalls(raw, claim, "earlier", "stale");
    const isRewritten = listUpdatesBefore(raw, stale, claim.value).some(
      ({ isOk, completed }) => isOk && completed > earlier.invoked,
    );
    return stale.found === claim.value && !isRewritten;
  },
};

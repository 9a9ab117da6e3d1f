/**
 * Proofs of the claims about errors and reads of null.
 *
 * A *witness* is an earlier, successful operation that shows what the key held. See ../proofs.ts for how the
 * proofs are run.
 */
import type { ObservationClaims } from "../../../src/linearizability/claims.ts";
import type { ProofsOf } from "../proof.ts";
import { mayHaveExecuted } from "../raw-operations.ts";
import { citedCalls, hasErrorName, listCalls, type RawCall, valueAfter } from "./raw-registers.ts";

/** Whether `witness` succeeded and left `value` in the key, before `later` began. */
function establishes(witness: RawCall, value: string, later: RawCall): boolean {
  const leavesValue = witness.isOk && witness.key === later.key && valueAfter(witness) === value;
  return leavesValue && witness.completed < later.invoked;
}

function isNullRead({ f, isOk, found }: RawCall): boolean {
  return f === "read" && isOk && found === "nothing";
}

function hasReplier({ request, reply }: RawCall, node: string): boolean {
  return (reply?.src ?? request.dest) === node;
}

export const OBSERVATION_PROOFS: ProofsOf<ObservationClaims> = {
  "register-key-reported-missing": (claim, raw) => {
    const { witness, call } = citedCalls(raw, claim, "witness", "call");
    const reportsMissing = claim.isNull ? isNullRead(call) : hasErrorName(call, "key-does-not-exist");
    const isCallQuoted = call.key === claim.key && mayHaveExecuted(raw, call, claim.node);
    return isCallQuoted && reportsMissing && establishes(witness, claim.value, call);
  },

  "register-matching-cas-rejected": (claim, raw) => {
    const { witness, cas } = citedCalls(raw, claim, "witness", "cas");
    const mayHaveChanged = listCalls(raw).some((other) => {
      const changesKey =
        other.key === claim.key && other.written !== null && (other.found ?? claim.value) === claim.value;
      const tookEffectEarlier = other.isOk && other.completed < witness.invoked;
      const mayBeBetween = other.end.type !== "fail" && !tookEffectEarlier && other.invoked < cas.completed;
      return changesKey && other.written !== claim.value && mayBeBetween;
    });
    if (cas.key !== claim.key || cas.found !== claim.value) return false;
    const wasRejected = hasErrorName(cas, "precondition-failed") && hasReplier(cas, claim.node);
    return wasRejected && establishes(witness, claim.value, cas) && !mayHaveChanged;
  },

  "register-value-known-earlier": (claim, raw) => {
    const { witness, later } = citedCalls(raw, claim, "witness", "later");
    const isRead = witness.f === "read";
    const age = later.invocation.time - witness.end.time;
    return establishes(witness, claim.value, later) && isRead === claim.isRead && age === claim.age;
  },

  // That no order exists is the checker's verdict. The claim only identifies the reply.
  "register-reply-fits-no-order": (claim, raw) => {
    const { call } = citedCalls(raw, claim, "call");
    return call.f === claim.f && call.key === claim.key && hasReplier(call, claim.node);
  },

  "register-read-got-error-22": (claim, raw) => {
    const { call } = citedCalls(raw, claim, "call");
    const isReadOfKey = call.f === "read" && call.key === claim.key;
    return isReadOfKey && hasErrorName(call, "precondition-failed") && mayHaveExecuted(raw, call, claim.node);
  },

  "register-null-reads": (claim, raw) => {
    const reads = listCalls(raw).filter(({ f, isOk }) => f === "read" && isOk);
    const nullReads = reads.filter(isNullRead).sort((a, b) => a.completed - b.completed);
    const [first] = nullReads;
    const areCounted = reads.length === claim.readCount && nullReads.length === claim.count;
    return areCounted && first !== undefined && mayHaveExecuted(raw, first, claim.node);
  },
};

/**
 * Explains a conflict that rests on an *observation*: a reply that Maelstrom ignores, although it reports the
 * register's state. These are error 20 (the key does not exist), error 22 (the precondition failed) and a read
 * of null.
 *
 *     example                                                    explanation
 *     write 3 is confirmed, and then a read gets error 20        explainMissingKey
 *     write 3 is confirmed, and then cas 3 to 4 gets error 22    explainRejectedCas
 *     anything else                                              explainContradiction
 */
import { formatValue, isSameDatum, readErrorName } from "@gossip-glomers/checkers";
import { type Datum, listCrashes, type Run } from "@gossip-glomers/history";
import { type CauseWithFaults, explainRestart } from "../causes/restart.ts";
import { explainReadWithoutServiceCall } from "../causes/service-reads.ts";
import { buildCase } from "../finding/build-case.ts";
import type { FindingCase } from "../finding/build-findings.ts";
import { faultSteps } from "../steps/fault-steps.ts";
import type { Step } from "../story.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { explainEarlyConfirmation } from "./causes/missing-key.ts";
import type { Conflict } from "./describe-conflict.ts";
import { citeRequests, type RegisterCall } from "./operations.ts";
import { listConflictSteps } from "./steps.ts";

/** The checker keeps a failed operation only if its error reports the state. */
export function isObservation({ f, outcome, expected }: RegisterCall): boolean {
  return outcome === "fail" || (f === "read" && expected === undefined);
}

export function explainObservation(run: Run, conflict: Conflict): FindingCase {
  const { partners, unlinearizable } = conflict;
  const [partner] = partners;
  const isAfterKnownValue =
    partners.length === 1 &&
    partner !== undefined &&
    !isObservation(partner) &&
    partner.completedAt < unlinearizable.invokedAt;
  if (!isAfterKnownValue) return explainContradiction(run, conflict);
  const isRejectedCas = readErrorName(unlinearizable.end) === "precondition-failed";
  if (!isRejectedCas) return explainMissingKey(run, partner, unlinearizable);
  const heldFrom = isSameDatum(valueAfter(partner), unlinearizable.expected);
  return heldFrom ? explainRejectedCas(run, partner, unlinearizable) : explainContradiction(run, conflict);
}

/** @param earlier shows that the key had held a value */
function explainMissingKey(run: Run, earlier: RegisterCall, missing: RegisterCall): FindingCase {
  const cause = findCauseOfMissingKey(run, earlier, missing);
  const crashes = faultSteps(run, earlier.end.time, missing.end.time, listCrashes(run));
  return buildCase({
    headline: {
      kind: "register-key-reported-missing",
      node: nameReplier(run, missing),
      key: formatValue(missing.key),
      value: formatValue(valueAfter(earlier)),
      isNull: missing.outcome === "ok",
      messages: citeRequests(earlier, missing),
    },
    claims: cause.claims,
    advice: cause.advice,
    ...listEvidence(run, [earlier], missing, [...(cause.faultSteps ?? []), ...crashes]),
  });
}

/** Returns the first cause that fits, together with the claim that the key existed. */
function findCauseOfMissingKey(run: Run, earlier: RegisterCall, missing: RegisterCall): CauseWithFaults {
  const node = nameReplier(run, missing);
  const keyExisted = describeKnownValue(earlier, missing);
  const restart = explainRestartBetween(run, earlier, missing);
  if (restart !== undefined) return { ...restart, claims: [...restart.claims, keyExisted] };

  const earlyConfirmation = explainEarlyConfirmation(run, earlier, node);
  if (earlyConfirmation !== undefined) {
    return { claims: [keyExisted, ...earlyConfirmation.claims], advice: earlyConfirmation.advice };
  }
  return { claims: [keyExisted], advice: explainReadWithoutServiceCall(run, missing.end)?.advice };
}

/** @param earlier shows that the key held the `from` of the cas */
function explainRejectedCas(run: Run, earlier: RegisterCall, cas: RegisterCall): FindingCase {
  const restart = explainRestartBetween(run, earlier, cas);
  return buildCase({
    headline: {
      kind: "register-matching-cas-rejected",
      node: nameReplier(run, cas),
      key: formatValue(cas.key),
      value: formatValue(valueAfter(earlier)),
      messages: citeRequests(earlier, cas),
    },
    claims: [...(restart?.claims ?? []), describeKnownValue(earlier, cas)],
    advice: restart?.advice ?? phrase("advice-error-22-means-mismatch"),
    ...listEvidence(run, [earlier], cas, restart?.faultSteps),
  });
}

function explainContradiction(run: Run, { partners, unlinearizable }: Conflict): FindingCase {
  const earlier = partners.findLast(({ completedAt }) => completedAt < unlinearizable.invokedAt);
  const restart = earlier && explainRestartBetween(run, earlier, unlinearizable);
  return buildCase({
    headline: {
      kind: "register-reply-fits-no-order",
      key: formatValue(unlinearizable.key),
      node: nameReplier(run, unlinearizable),
      f: unlinearizable.f,
      messages: citeRequests(unlinearizable),
    },
    // Nothing shows that the restart lost an update, so it is stated as a fact, without its advice.
    claims: restart?.claims ?? [],
    advice: phrase("errors-are-observations"),
    ...listEvidence(run, partners, unlinearizable, restart?.faultSteps),
  });
}

/** Recognises that the node which replied to `later` had been restarted since `earlier` completed. */
function explainRestartBetween(
  run: Run,
  earlier: RegisterCall,
  later: RegisterCall,
): CauseWithFaults | undefined {
  return explainRestart(run, nameReplier(run, later), earlier.end.time, later.end.time);
}

/** Returns the time, the operations and the steps of a case. */
function listEvidence(
  run: Run,
  partners: readonly RegisterCall[],
  wrong: RegisterCall,
  faults: readonly Step[] = [],
) {
  const calls = [...partners, wrong];
  return {
    at: wrong.end.time,
    operations: calls.map(({ end }) => end.index),
    steps: [...faults, ...listConflictSteps(run, calls, wrong)],
  };
}

function describeKnownValue(earlier: RegisterCall, later: RegisterCall): Claim {
  return {
    kind: "register-value-known-earlier",
    value: formatValue(valueAfter(earlier)),
    age: later.invocation.time - earlier.end.time,
    isRead: earlier.f === "read",
    messages: citeRequests(earlier, later),
  };
}

/** The node that replied to the client. A forwarder may have changed an error, so the handler is not named. */
function nameReplier(run: Run, { reply, end }: RegisterCall): string {
  return reply?.src ?? run.operationEvents.get(end.index)?.node ?? `process ${end.process}`;
}

/** The register's value just after a successful operation. */
function valueAfter({ f, expected = null, newValue }: RegisterCall): Datum {
  return f === "read" ? expected : newValue;
}

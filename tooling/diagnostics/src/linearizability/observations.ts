/**
 * Explains a register that is not linearizable only because of *observations*: replies that Maelstrom
 * ignores, although they report the register's state. These are error 20 (the key does not exist), error 22
 * (the precondition failed) and a read of null.
 *
 *     example                                                    explanation
 *     write 3 is confirmed, and then a read gets error 20        explainMissingKey
 *     write 3 is confirmed, and then cas 3 to 4 gets error 22    explainRejectedCas
 *     anything else                                              explainContradiction
 *
 * In the first two, the *witness* is the earlier operation that shows what the key held. This file works with
 * the checker's own operations, whose positions are indices in the history. In their fields, null is a
 * state (the key is missing), while undefined means that the operation does not expect or write anything.
 */
import {
  type ClientRegisterOp,
  exchangeOf,
  formatValue,
  isSameDatum,
  type RegisterResult,
  type Run,
  searchLinearization,
} from "@gossip-glomers/checkers";
import { type Datum, listCrashes, type Operation } from "@gossip-glomers/history";
import { type CauseWithFaults, explainRestart } from "../causes/restart.ts";
import { explainReadWithoutServiceCall } from "../causes/service-reads.ts";
import { findInvocation } from "../evidence/operations.ts";
import { buildCase } from "../finding/build-case.ts";
import type { FindingCase } from "../finding/build-findings.ts";
import { describeReply } from "../steps/describe-operation.ts";
import { faultSteps } from "../steps/fault-steps.ts";
import { replyStep, requestStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { explainEarlyConfirmation, hasServedZero } from "./causes/missing-key.ts";
import { listRegisterCalls } from "./operations.ts";

/**
 * Each observation that is tested for being part of a contradiction costs a search, so only the latest are.
 */
const MAX_TESTED_OBSERVATIONS = 10;

/** Each such search may visit this many, plus one for each operation. It only improves an explanation. */
const MAX_TEST_CONFIGURATIONS = 20_000;

/** With two observations, these take eight steps of the diagram, which leaves room for faults and calls. */
const MAX_SHOWN_WRITES = 2;

/**
 * @param run has a key in every value
 * @param unlinearizable the operation that cannot be linearized
 */
export function explainObservation(
  run: Run,
  register: RegisterResult,
  unlinearizable: ClientRegisterOp,
): FindingCase {
  return (
    explainMissingKey(run, register, unlinearizable) ??
    explainRejectedCas(run, register, unlinearizable) ??
    explainContradiction(run, register, unlinearizable)
  );
}

/** The key was reported missing after it had held a value. */
function explainMissingKey(
  run: Run,
  { key, ops }: RegisterResult,
  unlinearizable: ClientRegisterOp,
): FindingCase | null {
  const reportsMissingKey = isObservation(unlinearizable) && unlinearizable.expected === null;
  if (!reportsMissingKey) return null;
  // Other databases allow a write of nil, after which the register is empty again.
  if (ops.some(({ written }) => written === null)) return null;
  const showingValue = ops.filter((op) => op.completedAt < unlinearizable.invokedAt && showsKeyExists(op));
  // An update is better evidence than a read, whose result might itself be wrong.
  const witness = showingValue.findLast(({ written }) => written !== undefined) ?? showingValue.at(-1);
  if (witness === undefined) return null;

  const zeroWrite = findMistakenZero(run, ops, witness, unlinearizable);
  const cause = findCauseOfMissingKey(run, witness, unlinearizable, zeroWrite !== undefined);
  const crashes = faultSteps(run, witness.end.time, unlinearizable.end.time, listCrashes(run));
  const witnesses = zeroWrite === undefined || zeroWrite === witness ? [witness] : [witness, zeroWrite];
  return buildCase({
    headline: {
      kind: "register-key-reported-missing",
      node: nameReplier(run, unlinearizable),
      key: formatValue(key),
      value: formatValue(valueAfter(witness) ?? null),
      isNull: unlinearizable.end.type === "ok",
      messages: citeRequests(run, witness, unlinearizable),
    },
    claims: cause.claims,
    advice: cause.advice,
    ...listEvidence(run, witnesses, unlinearizable, [...(cause.faultSteps ?? []), ...crashes]),
  });
}

/**
 * Returns the first cause that fits, together with the claim about the witness.
 *
 * @param mayMistakeZero whether the key held 0, and the node was never seen to return that value
 */
function findCauseOfMissingKey(
  run: Run,
  witness: ClientRegisterOp,
  unlinearizable: ClientRegisterOp,
  mayMistakeZero: boolean,
): CauseWithFaults {
  const keyExisted = describeWitness(run, witness, unlinearizable);
  const restart = explainRestartBetween(run, witness, unlinearizable);
  if (restart !== undefined) return { ...restart, claims: [...restart.claims, keyExisted] };
  if (mayMistakeZero) return { claims: [keyExisted], advice: phrase("advice-zero-treated-as-missing") };

  const update = listRegisterCalls(run).find(({ end }) => end.index === witness.end.index);
  const earlyConfirmation = update && explainEarlyConfirmation(run, update, nameReplier(run, unlinearizable));
  if (earlyConfirmation !== undefined) {
    return { claims: [keyExisted, ...earlyConfirmation.claims], advice: earlyConfirmation.advice };
  }
  return { claims: [keyExisted], advice: explainReadWithoutServiceCall(run, unlinearizable.end)?.advice };
}

/** Recognises that the node which replied to `later` had been restarted since `earlier` completed. */
function explainRestartBetween(
  run: Run,
  earlier: ClientRegisterOp,
  later: ClientRegisterOp,
): CauseWithFaults | undefined {
  return explainRestart(run, nameReplier(run, later), earlier.end.time, later.end.time);
}

/**
 * A node that tests `if (value)` takes 0 for a missing key. Finds a reason to think that the key held 0: the
 * witness itself, or a confirmed update since. Returns undefined if the node was ever seen to return 0.
 */
function findMistakenZero(
  run: Run,
  ops: readonly ClientRegisterOp[],
  witness: ClientRegisterOp,
  unlinearizable: ClientRegisterOp,
): ClientRegisterOp | undefined {
  if (hasServedZero(run, nameReplier(run, unlinearizable))) return undefined;
  if (valueAfter(witness) === 0) return witness;
  return ops.findLast(({ written, invokedAt, completedAt }) => {
    const isConfirmedZero = written === 0 && Number.isFinite(completedAt);
    const mayBeBetween = completedAt >= witness.completedAt && invokedAt < unlinearizable.completedAt;
    return isConfirmedZero && mayBeBetween;
  });
}

/** A cas was rejected although the key held its `from` throughout. */
function explainRejectedCas(
  run: Run,
  { key, ops }: RegisterResult,
  unlinearizable: ClientRegisterOp,
): FindingCase | null {
  // Error 22 says that the key did not hold the `from` of the cas. The checker calls that value `excluded`.
  const { excluded: casFrom } = unlinearizable;
  if (casFrom === undefined) return null;
  const witness = ops.findLast((op) => {
    const value = valueAfter(op);
    const leavesCasFrom = value !== undefined && isSameDatum(value, casFrom);
    return leavesCasFrom && op.completedAt < unlinearizable.invokedAt;
  });
  if (witness === undefined) return null;
  const mayHaveChanged = ops.some(({ written, invokedAt, completedAt }) => {
    const writesOtherValue = written !== undefined && !isSameDatum(written, casFrom);
    const mayBeBetween = completedAt > witness.invokedAt && invokedAt < unlinearizable.completedAt;
    return writesOtherValue && mayBeBetween;
  });
  if (mayHaveChanged) return null;

  const restart = explainRestartBetween(run, witness, unlinearizable);
  return buildCase({
    headline: {
      kind: "register-matching-cas-rejected",
      node: nameReplier(run, unlinearizable),
      key: formatValue(key),
      value: formatValue(casFrom),
      messages: citeRequests(run, witness, unlinearizable),
    },
    claims: [...(restart?.claims ?? []), describeWitness(run, witness, unlinearizable)],
    advice: restart?.advice ?? phrase("advice-error-22-means-mismatch"),
    ...listEvidence(run, [witness], unlinearizable, restart?.faultSteps),
  });
}

/** The general case shows the latest writes, and an observation without which there would be an order. */
function explainContradiction(
  run: Run,
  { key, ops }: RegisterResult,
  unlinearizable: ClientRegisterOp,
): FindingCase {
  const prefix = cutOffAtReply(ops, unlinearizable);
  const completed = prefix.filter((op) => op !== unlinearizable && Number.isFinite(op.completedAt));
  const conflicting = findConflictingObservation(prefix, completed);

  const writes = completed.filter(({ written }) => written !== undefined).slice(-MAX_SHOWN_WRITES);
  const lastWrite = writes.findLast(({ completedAt }) => completedAt < unlinearizable.invokedAt);
  const restart = lastWrite && explainRestartBetween(run, lastWrite, unlinearizable);
  const observations = conflicting === undefined ? [] : [conflicting];
  const claims = observations.map(
    (op): Claim => ({ kind: "register-conflicting-observation", ...citeReply(run, op) }),
  );
  return buildCase({
    headline: {
      kind: "register-reply-fits-no-order",
      key: formatValue(key),
      ...citeReply(run, unlinearizable),
    },
    claims: [...claims, ...(restart?.claims ?? [])],
    // Nothing shows that the restart lost `lastWrite`, so it is stated as a fact, without its advice.
    advice: phrase("errors-are-observations"),
    ...listEvidence(run, [...writes, ...observations], unlinearizable, restart?.faultSteps),
  });
}

/** The history as it was when `last` completed. Operations that were open then become indeterminate. */
function cutOffAtReply(
  ops: readonly ClientRegisterOp[],
  last: ClientRegisterOp,
): readonly ClientRegisterOp[] {
  return ops
    .filter(({ invokedAt }) => invokedAt < last.completedAt)
    .map((op) => (op.completedAt > last.completedAt ? { ...op, completedAt: Number.POSITIVE_INFINITY } : op));
}

/** Finds the latest observation among `candidates` without which `history` would be linearizable. */
function findConflictingObservation(
  history: readonly ClientRegisterOp[],
  candidates: readonly ClientRegisterOp[],
): ClientRegisterOp | undefined {
  const budget = { configurations: MAX_TEST_CONFIGURATIONS + history.length };
  return candidates
    .filter(isObservation)
    .slice(-MAX_TESTED_OBSERVATIONS)
    .findLast((observation) => {
      const others = history.filter((op) => op !== observation);
      return searchLinearization(others, budget).valid === true;
    });
}

/** Returns the time, the operations and the steps of a case. */
function listEvidence(
  run: Run,
  witnesses: readonly ClientRegisterOp[],
  unlinearizable: ClientRegisterOp,
  faults: readonly Step[] = [],
) {
  const ops = [...witnesses, unlinearizable];
  return {
    at: unlinearizable.end.time,
    operations: ops.map(({ end }) => end.index),
    steps: [...ops.flatMap((op) => listSteps(run, op, op === unlinearizable)), ...faults],
  };
}

function listSteps(run: Run, op: ClientRegisterOp, isWrong: boolean): readonly Step[] {
  const end = findKeyedEnd(run, op);
  const reply = replyStep(run, end, { isWrong });
  if (end.f !== "read" || end.type !== "ok") return [requestStep(run, end), reply];
  // A read of null has the same value as its invocation, which `replyStep` describes as a confirmation.
  const result = phrase("step-replies", { node: nameReplier(run, op), reply: describeReply(end) });
  return [requestStep(run, end), { ...reply, phrase: result }];
}

function describeWitness(run: Run, witness: ClientRegisterOp, unlinearizable: ClientRegisterOp): Claim {
  return {
    kind: "register-value-known-earlier",
    value: formatValue(valueAfter(witness) ?? null),
    age: findInvocation(run, unlinearizable.end).time - witness.end.time,
    isRead: witness.end.f === "read",
    messages: citeRequests(run, witness, unlinearizable),
  };
}

function citeReply(run: Run, op: ClientRegisterOp) {
  return { node: nameReplier(run, op), f: op.end.f, messages: citeRequests(run, op) };
}

/**
 * The node that replied to the client. A forwarder may have changed an error, so the handler is not named.
 */
function nameReplier(run: Run, { end }: ClientRegisterOp): string {
  const sender = exchangeOf(run, end.index).reply?.src;
  return sender ?? run.operationEvents.get(end.index)?.node ?? `process ${end.process}`;
}

function citeRequests(run: Run, ...ops: readonly ClientRegisterOp[]): readonly number[] {
  return ops.flatMap(({ end }) => exchangeOf(run, end.index).request?.id ?? []);
}

/** The checker keeps a failed operation only if its error reports the state. */
function isObservation({ end, expected }: ClientRegisterOp): boolean {
  return end.type === "fail" || (end.f === "read" && expected === null);
}

/** The register's value just after the operation, or undefined if the operation does not determine it. */
function valueAfter({ expected, written }: ClientRegisterOp): Datum | undefined {
  return written === undefined ? expected : written;
}

function showsKeyExists(op: ClientRegisterOp): boolean {
  const value = valueAfter(op);
  return value !== undefined && value !== null;
}

/** The checker's operations are those of the original history, which may lack keys. */
function findKeyedEnd(run: Run, { end }: ClientRegisterOp): Operation {
  return run.history.find(({ index }) => index === end.index) ?? end;
}

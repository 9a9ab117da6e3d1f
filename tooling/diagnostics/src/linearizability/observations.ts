/**
 * Explains a register that is not linearizable only because of *observations*: replies that Maelstrom ignores,
 * although they report the register's state. These are error 20 (the key does not exist), error 22 (the
 * precondition failed) and a read of null.
 *
 * This file works with the checker's own operations, whose positions are indices in the history.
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
import type { Datum, Operation } from "@gossip-glomers/history";
import { explainRestart } from "../causes/restart.ts";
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

/** The number of recent observations that are tested for being part of a contradiction. */
const MAX_TESTED_OBSERVATIONS = 10;

/** The budget of each such test is this many steps, plus one for each operation. */
const TEST_BUDGET_STEPS = 20_000;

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
  if (unlinearizable.expected !== null || !isObservation(unlinearizable)) return null;
  // Other databases allow a write of nil, after which the register is empty again.
  if (ops.some(({ written }) => written === null)) return null;
  const earlier = ops.filter(
    (op) => op.completedAt < unlinearizable.invokedAt && (valueAfter(op) ?? null) !== null,
  );
  const witness = earlier.findLast(({ written }) => written !== undefined) ?? earlier.at(-1);
  if (witness === undefined) return null;

  const node = nameReplier(run, unlinearizable);
  const restart = explainRestart(run, node, witness.end.time, unlinearizable.end.time);
  const zeroWrite = hasServedZero(run, node) ? undefined : findZeroWrite(ops, witness, unlinearizable);
  const update = listRegisterCalls(run).find(({ end }) => end.index === witness.end.index);
  const hasOtherCause = restart !== undefined || zeroWrite !== undefined;
  const early =
    update === undefined || hasOtherCause ? undefined : explainEarlyConfirmation(run, update, node);
  const guess =
    zeroWrite === undefined
      ? explainReadWithoutServiceCall(run, unlinearizable.end)?.advice
      : phrase("advice-zero-treated-as-missing");
  const crashes = faultSteps(run, witness.end.time, unlinearizable.end.time).filter(
    ({ role }) => role === "killed" || role === "restarted",
  );
  const witnesses = [...new Set([witness, zeroWrite ?? witness])];
  return buildCase({
    headline: {
      kind: "register-key-reported-missing",
      node,
      key: formatValue(key),
      value: formatValue(valueAfter(witness) ?? null),
      isNull: unlinearizable.end.type === "ok",
      messages: citeRequests(run, witness, unlinearizable),
    },
    claims: [
      ...(restart?.claims ?? []),
      describeWitness(run, witness, unlinearizable),
      ...(early?.claims ?? []),
    ],
    advice: restart?.advice ?? early?.advice ?? guess,
    ...listEvidence(run, witnesses, unlinearizable, [...(restart?.faultSteps ?? []), ...crashes]),
  });
}

/** Finds a reason to think that the key held 0: the witness itself, or a confirmed update since. */
function findZeroWrite(
  ops: readonly ClientRegisterOp[],
  witness: ClientRegisterOp,
  unlinearizable: ClientRegisterOp,
) {
  if (valueAfter(witness) === 0) return witness;
  return ops.findLast(
    ({ written, invokedAt, completedAt }) =>
      written === 0 &&
      completedAt >= witness.completedAt &&
      Number.isFinite(completedAt) &&
      invokedAt < unlinearizable.completedAt,
  );
}

/** A cas was rejected although the key held its `from` throughout. */
function explainRejectedCas(
  run: Run,
  { key, ops }: RegisterResult,
  unlinearizable: ClientRegisterOp,
): FindingCase | null {
  const { excluded } = unlinearizable;
  if (excluded === undefined) return null;
  const witness = ops.findLast((op) => {
    const value = valueAfter(op);
    return op.completedAt < unlinearizable.invokedAt && value !== undefined && isSameDatum(value, excluded);
  });
  if (witness === undefined) return null;
  const mayHaveChanged = ops.some(
    ({ written, invokedAt, completedAt }) =>
      written !== undefined &&
      !isSameDatum(written, excluded) &&
      completedAt > witness.invokedAt &&
      invokedAt < unlinearizable.completedAt,
  );
  if (mayHaveChanged) return null;
  const restart = explainRestart(
    run,
    nameReplier(run, unlinearizable),
    witness.end.time,
    unlinearizable.end.time,
  );
  return buildCase({
    headline: {
      kind: "register-matching-cas-rejected",
      node: nameReplier(run, unlinearizable),
      key: formatValue(key),
      value: formatValue(excluded),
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
  // The history is cut off at the unlinearizable reply. Operations that were open then become indeterminate.
  const prefix = ops
    .filter(({ invokedAt }) => invokedAt < unlinearizable.completedAt)
    .map((op) =>
      op.completedAt > unlinearizable.completedAt ? { ...op, completedAt: Number.POSITIVE_INFINITY } : op,
    );
  const completed = prefix.filter((op) => op !== unlinearizable && Number.isFinite(op.completedAt));
  const budget = { configurations: TEST_BUDGET_STEPS + prefix.length };
  const conflicting = completed
    .filter(isObservation)
    .slice(-MAX_TESTED_OBSERVATIONS)
    .findLast((observation) => {
      const others = prefix.filter((op) => op !== observation);
      return searchLinearization(others, budget).valid === true;
    });

  const shown = completed.filter(({ written }) => written !== undefined).slice(-MAX_SHOWN_WRITES);
  const lastWrite = shown.findLast(({ completedAt }) => completedAt < unlinearizable.invokedAt);
  const restart =
    lastWrite &&
    explainRestart(run, nameReplier(run, unlinearizable), lastWrite.end.time, unlinearizable.end.time);
  const claims: Claim[] = [];
  if (conflicting !== undefined) {
    shown.push(conflicting);
    claims.push({ kind: "register-conflicting-observation", ...nameReply(run, conflicting) });
  }
  return buildCase({
    headline: {
      kind: "register-reply-fits-no-order",
      key: formatValue(key),
      ...nameReply(run, unlinearizable),
    },
    claims: [...claims, ...(restart?.claims ?? [])],
    advice: phrase("errors-are-observations"),
    ...listEvidence(run, shown, unlinearizable, restart?.faultSteps),
  });
}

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

function nameReply(run: Run, op: ClientRegisterOp) {
  return { node: nameReplier(run, op), f: op.end.f, messages: citeRequests(run, op) };
}

/** The node that replied to the client. A forwarder may have changed an error, so the handler is not named. */
function nameReplier(run: Run, { end }: ClientRegisterOp): string {
  const sender = exchangeOf(run, end.index).reply?.src;
  return sender ?? run.operationEvents.get(end.index)?.node ?? `process ${end.process}`;
}

function citeRequests(run: Run, ...ops: readonly ClientRegisterOp[]): readonly number[] {
  return ops.flatMap(({ end }) => exchangeOf(run, end.index).request?.id ?? []);
}

function isObservation({ end, expected }: ClientRegisterOp): boolean {
  return end.type === "fail" || (end.f === "read" && expected === null);
}

/** The register's value just after the operation, or undefined if the operation does not determine it. */
function valueAfter({ expected, written }: ClientRegisterOp): Datum | undefined {
  return written === undefined ? expected : written;
}

/** The checker's operations are those of the original history, which may lack keys. */
function findKeyedEnd(run: Run, { end }: ClientRegisterOp): Operation {
  return run.history.find(({ index }) => index === end.index) ?? end;
}

/**
 * Explains a register on which operations contradict each other.
 *
 * 1. The checker's witness reduces the key's history to a *conflict*, such as "5 was written, and then 3 was
 *    read". If it includes an error or a read of null, observations.ts explains it.
 * 2. The recognisers in causes/ look for what led to it, in this order: a failed update that was applied, a
 *    mistake at a service, a restart or an answer from a local copy.
 * 3. describe-conflict.ts words the headline, and supplies the broken rule if there is no cause.
 */
import {
  type ClientRegisterOp,
  findRegisterWitness,
  formatValue,
  isSameDatum,
  type RegisterResult,
} from "@gossip-glomers/checkers";
import type { Run } from "@gossip-glomers/history";
import { type CauseWithFaults, explainRestart } from "../causes/restart.ts";
import { nameHandler } from "../evidence/handling.ts";
import { buildCase } from "../finding/build-case.ts";
import type { FindingCase } from "../finding/build-findings.ts";
import { phrase } from "../wording/phrase.ts";
import { explainAppliedFailure, findFailureThatResolves } from "./causes/applied-failure.ts";
import { explainLocalAnswer } from "./causes/local-answer.ts";
import { explainAtService } from "./causes/service.ts";
import {
  type Conflict,
  citeBrokenRule,
  describeConflict,
  isNeverWritten,
  listSuppliers,
  stateNoRewrite,
} from "./describe-conflict.ts";
import { findMissedUpdate } from "./missed-update.ts";
import { explainObservation, isObservation } from "./observations.ts";
import { listRegisterCalls, mayHaveWritten, type RegisterCall } from "./operations.ts";
import { listCauseSteps, listConflictSteps } from "./steps.ts";

/** If no small conflict is found, the diagram shows this many of the latest confirmed updates. */
const MAX_RECENT_UPDATES = 3;

interface ConflictCase extends FindingCase {
  readonly hasCause: boolean;
}

export interface ExplainedConflict extends ConflictCase {
  /** The operations that contradict each other. Empty if no few of them do. */
  readonly witness: readonly ClientRegisterOp[];
}

interface Diagnosis {
  /** The operations to show. */
  readonly conflict: Conflict;
  /** The operation whose reply is wrong. A cause can show that this is not the unlinearizable one. */
  readonly wrong: RegisterCall;
  readonly cause?: CauseWithFaults;
  /** An update that the cause rests on, to be shown beside the conflict. */
  readonly update?: RegisterCall;
}

/** @param blocked the first operation that cannot be linearized */
export function explainConflict(
  run: Run,
  register: RegisterResult,
  blocked: ClientRegisterOp,
): ExplainedConflict {
  const witness = findRegisterWitness(register.ops, blocked) ?? [];
  const history = listRegisterCalls(run).filter((call) => isSameDatum(call.key, register.key));
  const unlinearizable = history.find(({ end }) => end.index === blocked.end.index);
  if (unlinearizable === undefined) {
    const headline = phrase("key-not-linearizable", { key: formatValue(register.key) });
    return { headline, hasCause: false, witness };
  }
  const partners = history
    .filter((call) => call !== unlinearizable && witness.some(({ end }) => end.index === call.end.index))
    .sort((a, b) => a.end.index - b.end.index);
  return { ...explainWitness(run, register, { history, partners, unlinearizable }), witness };
}

function explainWitness(run: Run, register: RegisterResult, conflict: Conflict): ConflictCase {
  const { partners, unlinearizable } = conflict;
  if ([...partners, unlinearizable].some(isObservation))
    return { ...explainObservation(run, conflict), hasCause: false };
  const failure = findFailureThatResolves(run, register.ops, conflict);
  if (failure !== undefined) return { ...explainAppliedFailure(run, failure), hasCause: true };
  const diagnosis = diagnoseConflict(run, conflict) ?? diagnoseRestart(run, conflict);
  return presentConflict(run, diagnosis ?? { conflict, wrong: unlinearizable });
}

function presentConflict(run: Run, { conflict, cause, wrong, update }: Diagnosis): ConflictCase {
  const calls = [...conflict.partners, conflict.unlinearizable];
  // If the headline says that every update to the value failed, the diagram shows the last of them.
  const relevantUpdate = isNeverWritten(conflict) ? listSuppliers(conflict).at(-1) : update;
  const shown = [...listWitnesses(conflict), conflict.unlinearizable];
  if (relevantUpdate !== undefined && !shown.includes(relevantUpdate)) shown.unshift(relevantUpdate);
  const explained = buildCase({
    headline: describeConflict(run, conflict),
    claims: cause?.claims ?? stateNoRewrite(conflict),
    advice: cause?.advice ?? citeBrokenRule(conflict),
    steps: [
      ...(cause?.faultSteps ?? []),
      ...listConflictSteps(run, shown, wrong),
      ...(cause === undefined ? [] : listCauseSteps(run, cause)),
    ],
    at: wrong.end.time,
    operations: calls.map(({ end }) => end.index),
  });
  return { ...explained, hasCause: cause !== undefined };
}

/** The other operations of the conflict. If they are unknown, the latest results stand for them. */
function listWitnesses(conflict: Conflict): readonly RegisterCall[] {
  const { history, partners, unlinearizable } = conflict;
  if (partners.length > 0 || isNeverWritten(conflict)) return partners;
  const confirmed = history.filter(
    (call) => call !== unlinearizable && call.outcome === "ok" && call.invokedAt < unlinearizable.completedAt,
  );
  const updates = confirmed.filter(({ written }) => written !== undefined).slice(-MAX_RECENT_UPDATES);
  return [...new Set([...updates, ...confirmed.slice(-1)])];
}

/**
 * Finds a kill between two operations that saw different values, at the node that executed the later one.
 * This needs no proof of which update was lost, which timed-out updates often make impossible.
 */
function diagnoseRestart(run: Run, conflict: Conflict): Diagnosis | undefined {
  const latestFirst = [conflict.unlinearizable, ...listWitnesses(conflict).toReversed()];
  for (const stale of latestFirst) {
    if (stale.expected === undefined) continue;
    for (const { completedAt, written, expected, end } of latestFirst) {
      const isEarlier = completedAt <= stale.invokedAt;
      const leftOtherValue = !isSameDatum(written ?? expected, stale.expected);
      if (!isEarlier || !leftOtherValue) continue;
      const cause = explainRestart(run, nameHandler(run, stale.end), end.time, stale.end.time);
      if (cause !== undefined) return { conflict, cause, wrong: stale };
    }
  }
  return undefined;
}

/**
 * Returns the first cause that fits. The latest operations are examined first, as the likeliest to be wrong.
 */
function diagnoseConflict(run: Run, conflict: Conflict): Diagnosis | undefined {
  const { history, partners, unlinearizable } = conflict;
  const latestFirst = [unlinearizable, ...partners.toReversed()];
  for (const call of latestFirst) {
    const cause = explainAtService(run, call);
    if (cause !== undefined) return { conflict, cause, wrong: unlinearizable };
  }

  // If the trace proves one result stale, that and the missed update are clearer than the whole conflict.
  for (const stale of latestFirst) {
    const update = findMissedUpdate(history, stale);
    if (update === undefined) continue;
    const cause = explainStaleResult(run, stale, update);
    if (cause === undefined) continue;
    return { conflict: { history, partners: [update], unlinearizable: stale }, cause, wrong: stale };
  }

  const [partner] = partners;
  if (partner === undefined) return diagnoseByLastUpdate(run, conflict);
  // Among three or more results, nothing says which one is stale.
  if (partners.length > 1) return undefined;
  // Of two results that contradict each other, either may be the stale one.
  return (
    diagnosePair(run, conflict, unlinearizable, partner) ??
    diagnosePair(run, conflict, partner, unlinearizable) ??
    diagnoseByLastUpdate(run, conflict)
  );
}

/**
 * Lets the last confirmed update stand for the other operations: they may be too many to be found, or a
 * concurrent cas may only reveal that update.
 */
function diagnoseByLastUpdate(run: Run, conflict: Conflict): Diagnosis | undefined {
  const { history, unlinearizable } = conflict;
  const update = history.findLast(
    ({ f, completedAt }) => f !== "read" && completedAt < unlinearizable.invokedAt,
  );
  if (update === undefined || isNeverWritten(conflict)) return undefined;
  const isUpdateSeen = isSameDatum(update.newValue, unlinearizable.expected);
  if (isUpdateSeen) return undefined;
  return diagnosePair(run, { history, partners: [update], unlinearizable }, unlinearizable, update);
}

/** Tests the hypothesis that `stale` missed the update whose value `fresh` wrote or found. */
function diagnosePair(
  run: Run,
  conflict: Conflict,
  stale: RegisterCall,
  fresh: RegisterCall,
): Diagnosis | undefined {
  // A write finds no value, so it cannot be stale.
  if (stale.expected === undefined) return undefined;
  const update = findUpdateBehind(conflict.history, fresh);
  if (update === undefined || update === stale) return undefined;
  // A node that executed both may have got the old value back from another update, which is a different bug.
  if (nameHandler(run, update.end) === nameHandler(run, stale.end)) return undefined;
  const cause = explainStaleResult(run, stale, update);
  return cause && { conflict, cause, wrong: stale, update };
}

function explainStaleResult(
  run: Run,
  stale: RegisterCall,
  update: RegisterCall,
): CauseWithFaults | undefined {
  return (
    explainRestart(run, nameHandler(run, stale.end), update.end.time, stale.end.time) ??
    explainLocalAnswer(run, stale, update)
  );
}

/**
 * Returns the operation itself if it is an update, or else the last update that may have written its result.
 */
function findUpdateBehind(history: readonly RegisterCall[], call: RegisterCall): RegisterCall | undefined {
  if (call.written !== undefined) return call;
  return history.findLast(
    (update) =>
      mayHaveWritten(update) &&
      update.invokedAt < call.completedAt &&
      isSameDatum(update.written, call.expected),
  );
}

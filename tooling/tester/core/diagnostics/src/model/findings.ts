/**
 * Explains a history that contradicts a model or an invariant. This module works for any model. The checker
 * supplies the states, the results allowed in each state, and a few conflicting operations.
 */

import type {
  Counterexample,
  DeadEnd,
  DescribedCall,
  DescribedOutcome,
  KeyResult,
  ModelError,
  SpecificationAnalysis,
  ViolatedInvariant,
} from "@gossip-glomers/checkers";
import { exchangeOf, type Operation, type Run, senderOf, typeOf } from "@gossip-glomers/trace";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import { explainRestart } from "../causes/restart.ts";
import { findAskedNode } from "../evidence/operations.ts";
import type { CauseWithFaults } from "../finding/cause.ts";
import type { Finding } from "../finding/finding.ts";
import type { FindingKind } from "../finding/kinds.ts";
import { abbreviateOutcome, describeCall, describeCalls } from "../steps/describe-call.ts";
import type { WitnessOperation } from "../steps/witness-operation.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { joinPhrases, type Phrase, phrase } from "../wording/phrase.ts";
import { getEndIndex, getEndTime } from "./call-end.ts";
import {
  abbreviateCall,
  createOutcomeAbbreviator,
  describeCallWithServer,
  describeState,
  isAmong,
  type OutcomeAbbreviator,
  quoteStates,
  type StateDescription,
} from "./describe-state.ts";
import { type DuplicatedCarrier, findDuplicatedUpdate } from "./duplicated-update.ts";
import { buildLinearization } from "./linearization.ts";
import { identifyViolation, identifyWrongCall } from "./symptom.ts";

/**
 * The maximum number of allowed results that a headline lists. If there are more, it only says that the
 * actual result is forbidden.
 */
const MAX_ALTERNATIVES = 3;

/** A key for which the linearization search got stuck before the end of the history. */
interface StuckKey extends KeyResult {
  readonly deadEnd: DeadEnd;
}

export function explainSpecification(
  run: Run,
  { keys, violations }: SpecificationAnalysis,
): readonly Finding[] {
  const stuck = keys.filter((result): result is StuckKey => result.deadEnd !== null);
  stuck.sort((a, b) => getEndIndex(a.deadEnd.blocked) - getEndIndex(b.deadEnd.blocked));
  const invalid = stuck.filter(({ valid }) => valid === false);
  const undecided = stuck.filter(({ valid }) => valid === "unknown");
  const errors = [
    ...explainViolations(run, violations),
    ...explainKeys(run, "not-linearizable", "error", invalid),
  ];
  // Report undecided keys as errors only if there is no other error, because only then do they determine the
  // verdict.
  const severity = errors.length === 0 ? "error" : "warning";
  return [...errors, ...explainKeys(run, "undecided", severity, undecided)];
}

export function explainModelError(run: Run, { message, operation }: ModelError): readonly Finding[] {
  const headline = phrase("model-error", { problem: message });
  const operations = operation === null ? [] : [operation.index];
  return buildFindings(run, "model-error", "error", [{ headline, operations, node: null }]);
}

/** Combines all violations into one finding. The first violation determines the finding's `symptom`. */
function explainViolations(run: Run, violations: readonly ViolatedInvariant[]): readonly Finding[] {
  const [first] = violations;
  if (first === undefined) return [];
  const cases = violations.map((violation) => () => explainViolation(run, violation));
  const findings = buildFindings(run, "invariant-violated", "error", cases);
  const symptom = identifyViolation(first);
  return symptom === null ? findings : addFields(findings, { symptom });
}

/** Changes the findings in place, because a spread would evaluate their lazy fields. */
function addFields(findings: readonly Finding[], fields: Partial<Finding>): readonly Finding[] {
  return findings.map((finding) => Object.assign(finding, fields));
}

/** Builds one finding for all keys, with the first key's linearization diagram. */
function explainKeys(
  run: Run,
  kind: FindingKind,
  severity: Finding["severity"],
  keys: readonly StuckKey[],
): readonly Finding[] {
  const [first] = keys;
  if (first === undefined) return [];
  const cases = keys.map((result) => () => explainKey(run, result));
  const findings = buildFindings(run, kind, severity, cases);
  if (first.counterexample === null) {
    const { key, deadEnd } = first;
    const linearization = buildLinearization(run, { key, deadEnd, isExhausted: false, witness: [] });
    return addFields(findings, { linearization });
  }
  const { deadEnd, witness } = first.counterexample();
  return addFields(findings, {
    linearization: buildLinearization(run, { key: first.key, deadEnd, isExhausted: true, witness }),
    symptom: identifyWrongCall(deadEnd.blocked),
  });
}

function explainKey(run: Run, result: StuckKey): FindingCase {
  const { key, deadEnd, counterexample } = result;
  const label = key === null ? {} : { label: phrase("label-model-key", { key }) };
  const explained =
    counterexample === null ? explainUndecidedKey(run, result) : explainCounterexample(run, counterexample());
  return { ...explained, ...label, at: getEndTime(deadEnd.blocked) };
}

function explainCounterexample(run: Run, counterexample: Counterexample): FindingCase {
  const { deadEnd } = counterexample;
  const calls = listConflictingCalls(counterexample);
  const abbreviate = createOutcomeAbbreviator(deadEnd);
  const allowed = listAllowedOutcomes(deadEnd);
  // If only one state is possible and the headline lists its allowed outcomes, the details would add nothing.
  const isHeadlineComplete = allowed !== null && deadEnd.states.length === 1;

  const duplicate = findDuplicatedUpdate(run, deadEnd, calls);
  const kill = findKill(run, calls);
  const faultFacts = [...(kill?.facts ?? []), ...describeDuplicate(duplicate)];
  // A failed update may fit the result by coincidence, so blame it only if we found no kill or duplicate
  // message.
  const failure = faultFacts.length > 0 ? null : findSuspectFailure(run, counterexample);
  const { facts, named } = explainWrongResult(run, counterexample, faultFacts, failure);

  const suspects: WitnessOperation[] = [];
  if (duplicate !== null && !calls.includes(duplicate.call)) suspects.push(describeCall(duplicate.call));
  if (failure !== null) suspects.push(describeCall(failure, { isRootCause: true }));
  for (const call of named) {
    suspects.push({ ...describeCall(call), operation: findLastEventBefore(call, deadEnd) });
  }
  // List the suspects right after the wrong call, so that the diagram keeps them if it runs out of room.
  const shown = describeCalls(calls).toSpliced(1, 0, ...suspects);
  const cited = duplicate === null ? [] : [duplicate.message];
  const cause = { ...kill, facts: faultFacts, cited, isInternal: true };
  const operations = failure === null ? calls : [failure, ...calls];
  return {
    headline: buildHeadline(run, deadEnd.blocked, allowed, abbreviate),
    because: facts,
    signature: faultFacts[0]?.id,
    steps: listWitnessSteps(run, { operations: shown, cause }),
    operations: [...new Set(operations.map(getEndIndex))],
    details: isHeadlineComplete ? [] : quoteStates(deadEnd, abbreviate),
  };
}

/** Lists the calls that contradict each other. The call that could not be linearized comes last. */
function listConflictingCalls({ deadEnd, witness, assumedCount }: Counterexample): readonly DescribedCall[] {
  const { blocked, linearization, refused } = deadEnd;
  const lastUpdate = linearization.findLast(({ hasChangedState }) => hasChangedState);
  // The witness may contain only the call that failed to linearize, and omit the earlier operations that it
  // depends on. In that case, also show the last update, to explain the current state.
  const needsUpdate = lastUpdate !== undefined && witness.length === 1 && assumedCount > 0;
  const conflicting = needsUpdate ? [lastUpdate, blocked] : witness;
  return sortByCompletion([...conflicting, ...refused.slice(-1)], blocked);
}

/**
 * Chooses the sentences that explain the wrong result.
 *
 * @param faultFacts the facts about a kill or a duplicated message
 * @param failure a failed update that may have taken effect
 */
function explainWrongResult(
  run: Run,
  counterexample: Counterexample,
  faultFacts: readonly Phrase[],
  failure: DescribedCall | null,
): StateDescription {
  const { deadEnd, witness } = counterexample;
  // If the model rejected an operation whose outcome is unknown, the model itself may have a bug. Report this
  // instead of any other explanation.
  const refused = deadEnd.refused.at(-1);
  if (refused !== undefined) return { facts: describeRefusal(refused), named: [] };
  if (failure !== null) {
    return { facts: [describeSuspectFailure(failure), phrase("advice-definite-error")], named: [] };
  }
  const { facts, named } = describeState(run, deadEnd, witness);
  // Omit "These 2 operations contradict each other" if the text names a third, because it would be ambiguous.
  const isAmbiguous = witness.length > 1 && named.some((call) => !isAmong(call, witness));
  return { facts: joinPhrases(facts, faultFacts, isAmbiguous ? [] : describeWitness(counterexample)), named };
}

/**
 * Lists the outcomes that the model allows. Returns null if the list is empty, too long or possibly
 * incomplete.
 */
function listAllowedOutcomes({ states, hasMoreStates }: DeadEnd): readonly DescribedOutcome[] | null {
  const outcomes = states.flatMap(({ allowed }) => allowed);
  const distinct = [...new Map(outcomes.map((outcome) => [JSON.stringify(outcome), outcome])).values()];
  const canListAll = !hasMoreStates && distinct.length > 0 && distinct.length <= MAX_ALTERNATIVES;
  return canListAll ? distinct : null;
}

function buildHeadline(
  run: Run,
  blocked: DescribedCall,
  allowed: readonly DescribedOutcome[] | null,
  abbreviate: OutcomeAbbreviator,
): HeadlinePhrase {
  const observed = { ...describeCallWithServer(run, blocked), outcome: abbreviate(blocked.outcome) };
  if (allowed === null) return phrase("model-forbids", observed);
  return phrase("model-allows-only", { ...observed, allowed: allowed.map(abbreviate) });
}

/** Returns the last event of `call` before the wrong reply. A later completion would explain nothing. */
function findLastEventBefore(call: DescribedCall, { blocked }: DeadEnd): Operation {
  const { completion, invocation } = call;
  return completion && completion.index < getEndIndex(blocked) ? completion : invocation;
}

/**
 * Returns the latest failed update that could explain the result. Skips those whose request never reached a
 * node, since they cannot have taken effect.
 */
function findSuspectFailure(run: Run, { suspectFailures }: Counterexample): DescribedCall | null {
  const suspect = suspectFailures.find(({ invocation }) => {
    const { request } = exchangeOf(run, invocation.index);
    // Without a trace, we cannot tell whether the request arrived, so the update remains a suspect.
    return request === undefined || run.deliveries.has(request.id);
  });
  return suspect ?? null;
}

function describeSuspectFailure(failure: DescribedCall): Phrase {
  return phrase("model-failure-took-effect", { call: abbreviateCall(failure), outcome: failure.outcome });
}

function describeRefusal(refused: DescribedCall): readonly Phrase[] {
  return [
    phrase("model-refuses-unknown-outcome", { call: abbreviateCall(refused) }),
    phrase("advice-step-without-reply"),
  ];
}

function describeWitness({ witness, assumedCount }: Counterexample): Phrase {
  if (assumedCount === 0) return phrase("model-witness", { count: witness.length });
  return phrase("model-witness-with-earlier", { count: witness.length, earlierCount: assumedCount });
}

/**
 * Finds a node that acknowledged one of the updates in `calls`, and was then killed before the last call
 * completed.
 */
function findKill(run: Run, calls: readonly DescribedCall[]): CauseWithFaults | undefined {
  const [last, ...earlier] = calls.toReversed();
  if (last === undefined) return undefined;
  for (const call of earlier) {
    const node = findAskedNode(run, call.invocation);
    const isConfirmedUpdate = call.outcome.type === "ok" && !call.isReadOnly;
    if (node === undefined || !isConfirmedUpdate) continue;
    const restart = explainRestart(run, node, getEndTime(call), getEndTime(last));
    if (restart !== undefined) return restart;
  }
  return undefined;
}

function describeDuplicate(duplicate: DuplicatedCarrier | null): readonly Phrase[] {
  if (duplicate === null) return [];
  const { dest: to } = duplicate.message;
  const from = senderOf(duplicate.message);
  return [phrase("message-delivered-twice", { from, to, type: typeOf(duplicate.message) })];
}

function explainUndecidedKey(run: Run, { deadEnd, steps }: StuckKey): FindingCase {
  const { blocked, linearization, unplaced } = deadEnd;
  const unknownCount = [...linearization, ...unplaced].filter(
    ({ outcome }) => outcome.type === "info",
  ).length;
  return {
    headline: phrase("model-search-undecided", {
      call: abbreviateCall(blocked),
      outcome: abbreviateOutcome(blocked.outcome),
    }),
    because: [
      phrase("model-search-undecided-progress", { steps, unknownCount }),
      phrase("advice-smaller-search"),
    ],
    operations: [getEndIndex(blocked)],
    node: findAskedNode(run, blocked.invocation) ?? null,
  };
}

function explainViolation(run: Run, { message, calls }: ViolatedInvariant): FindingCase {
  const sorted = calls.toSorted((a, b) => getEndIndex(a) - getEndIndex(b));
  const last = sorted.at(-1);
  return {
    headline: phrase("invariant-violated", { message }),
    steps: listWitnessSteps(run, { operations: describeCalls(sorted) }),
    operations: sorted.map(getEndIndex),
    ...(last !== undefined && { at: getEndTime(last) }),
  };
}

/** Sorts the calls by completion, but always puts `last` at the end, even if another call timed out later. */
function sortByCompletion(calls: readonly DescribedCall[], last: DescribedCall): readonly DescribedCall[] {
  const earlier = calls.filter(({ invocation }) => invocation !== last.invocation);
  return [...earlier.sort((a, b) => getEndIndex(a) - getEndIndex(b)), last];
}

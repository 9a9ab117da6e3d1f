/**
 * Explains a history that contradicts a model or an invariant. Nothing here knows what the model means: the
 * checker supplies the states, what they allow, and a few operations that contradict each other.
 */
import {
  type Counterexample,
  type DeadEnd,
  type DescribedCall,
  type DescribedOutcome,
  exchangeOf,
  type KeyResult,
  type ModelError,
  type Run,
  type SpecificationAnalysis,
  type ViolatedInvariant,
} from "@gossip-glomers/checkers";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { faultSteps } from "../steps/fault-steps.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { fitWordLimit } from "../wording/word-limit.ts";
import { abbreviateMiddle, abbreviateToDifference } from "./abbreviate.ts";
import { type DuplicatedCarrier, endTime, findDuplicatedUpdate } from "./carriers.ts";
import { buildLinearization } from "./linearization.ts";
import { abbreviateOutcome, listCallSteps, MAX_VALUE_CHARS, nodeOf } from "./steps.ts";

/** With more alternatives than this, a headline only says that the result is not among them. */
const MAX_ALTERNATIVES = 3;
const MAX_QUOTED_STATES = 4;

/** A key whose search ended before the end of its history. */
interface StuckKey extends KeyResult {
  readonly deadEnd: DeadEnd;
}

export function explainSpecification(
  run: Run,
  { keys, violations }: SpecificationAnalysis,
): readonly Finding[] {
  const stuck = keys.filter((result): result is StuckKey => result.deadEnd !== null);
  stuck.sort((a, b) => endIndex(a.deadEnd.blocked) - endIndex(b.deadEnd.blocked));
  const invalid = stuck.filter(({ valid }) => valid === false);
  const undecided = stuck.filter(({ valid }) => valid === "unknown");
  const violationCases = violations.map((violation) => () => explainViolation(run, violation));
  const errors = [
    ...buildFindings(run, "invariant-violated", "error", violationCases),
    ...explainKeys(run, "not-linearizable", "error", invalid),
  ];
  const severity = errors.length === 0 ? "error" : "warning";
  return [...errors, ...explainKeys(run, "undecided", severity, undecided)];
}

export function explainModelError(run: Run, { message, operation }: ModelError): readonly Finding[] {
  const headline = phrase("model-error", { problem: message });
  const operations = operation === null ? [] : [operation.index];
  return buildFindings(run, "model-error", "error", [{ headline, operations, node: null }]);
}

/** Builds one finding for all keys, with the picture of the first. */
function explainKeys(
  run: Run,
  kind: string,
  severity: Finding["severity"],
  keys: readonly StuckKey[],
): readonly Finding[] {
  const [first] = keys;
  if (first === undefined) return [];
  const cases = keys.map((result) => (): FindingCase => {
    const { key, deadEnd } = result;
    const label = key === null ? {} : { label: phrase("label-model-key", { key }) };
    const counterexample = result.counterexample?.();
    const explained = counterexample
      ? explainCounterexample(run, counterexample)
      : explainUndecidedKey(run, result);
    return { ...explained, ...label, at: endTime(deadEnd.blocked) };
  });
  const { deadEnd, witness = null } = first.counterexample?.() ?? { deadEnd: first.deadEnd };
  const linearization = buildLinearization(run, first.key, deadEnd, witness);
  // A spread would evaluate the finding's lazy fields.
  return buildFindings(run, kind, severity, cases).map((finding) =>
    Object.assign(finding, { linearization }),
  );
}

function explainCounterexample(run: Run, counterexample: Counterexample): FindingCase {
  const { deadEnd, witness, assumedCount } = counterexample;
  const { blocked, states, linearization } = deadEnd;
  const lastUpdate = linearization.findLast(({ hasChangedState }) => hasChangedState);
  // A witness that rests on earlier operations may lack the one that set the state.
  const needsUpdate = lastUpdate !== undefined && witness.length === 1 && assumedCount > 0;
  const calls = sortByCompletion(needsUpdate ? [lastUpdate, blocked] : witness, blocked);

  const outputs = [blocked.outcome, ...states.flatMap(({ allowed }) => allowed)].flatMap(outputOf);
  const abbreviateOutput = abbreviateToDifference(outputs, MAX_VALUE_CHARS);
  const abbreviate = (outcome: DescribedOutcome) => abbreviateOutcome(outcome, abbreviateOutput);
  const abbreviateState = abbreviateToDifference(
    states.map(({ state }) => state),
    MAX_VALUE_CHARS,
  );
  const quotes = states
    .slice(0, MAX_QUOTED_STATES)
    .map(({ state, allowed }) =>
      phrase("detail-model-allows", { state: abbreviateState(state), allowed: allowed.map(abbreviate) }),
    );
  const headline = buildHeadline(deadEnd, abbreviate);
  const saysItAll = headline.id === "model-allows-only" && states.length === 1;
  const duplicate = findDuplicatedUpdate(run, deadEnd, calls);
  const kill = describeKill(run, calls);
  // A failed update may fit by coincidence, so a fault that hit the calls themselves takes precedence.
  const failure = kill.length === 0 && duplicate === null ? findSuspectFailure(run, counterexample) : null;
  const state = describeState(deadEnd, lastUpdate);
  const because =
    failure === null
      ? fitWordLimit(state, kill, describeDuplicate(duplicate), describeWitness(counterexample))
      : fitWordLimit(describeSuspectFailure(failure), phrase("advice-definite-error"));
  const operations = failure === null ? calls : [failure, ...calls];
  return {
    headline,
    because,
    steps: listCallSteps(run, calls, { duplicate, failure }),
    operations: [...new Set(operations.map(endIndex))],
    details: saysItAll ? [] : [...quotes, ...countUnquotedStates(deadEnd)],
  };
}

function buildHeadline(
  { blocked, states, hasMoreStates }: DeadEnd,
  abbreviate: (outcome: DescribedOutcome) => DescribedOutcome,
): Phrase {
  const observed = { call: abbreviateCall(blocked), outcome: abbreviate(blocked.outcome) };
  const outcomes = states.flatMap(({ allowed }) => allowed);
  const distinct = [...new Map(outcomes.map((outcome) => [JSON.stringify(outcome), outcome])).values()];
  if (hasMoreStates || distinct.length === 0 || distinct.length > MAX_ALTERNATIVES) {
    return phrase("model-forbids", observed);
  }
  return phrase("model-allows-only", { ...observed, allowed: distinct.map(abbreviate) });
}

function describeState({ states, hasMoreStates }: DeadEnd, lastUpdate: DescribedCall | undefined): Phrase {
  const [only] = states;
  if (only === undefined || states.length > 1 || hasMoreStates) {
    return phrase("model-several-states", { count: states.length, hasMore: hasMoreStates });
  }
  const state = abbreviateMiddle(only.state, MAX_VALUE_CHARS);
  if (lastUpdate === undefined) return phrase("model-state-unchanged", { state });
  return phrase("model-state-after", { call: abbreviateCall(lastUpdate), state });
}

function countUnquotedStates({ states, hasMoreStates }: DeadEnd): readonly Phrase[] {
  const count = states.length - MAX_QUOTED_STATES;
  return count > 0 ? [phrase("detail-model-more-states", { count, hasMore: hasMoreStates })] : [];
}

/** A request that never reached its node cannot have taken effect. */
function findSuspectFailure(run: Run, { suspectFailures }: Counterexample): DescribedCall | null {
  const suspect = suspectFailures.find(({ invocation }) => {
    const { request } = exchangeOf(run, invocation.index);
    return request === undefined || run.deliveries.has(request.id);
  });
  return suspect ?? null;
}

function describeSuspectFailure(failure: DescribedCall): Phrase {
  return phrase("model-failure-took-effect", { call: abbreviateCall(failure), outcome: failure.outcome });
}

function describeWitness({ witness, assumedCount }: Counterexample): Phrase {
  if (assumedCount === 0) return phrase("model-witness", { count: witness.length });
  return phrase("model-witness-with-earlier", { count: witness.length, earlierCount: assumedCount });
}

/** Names a node that confirmed one of the earlier calls, and was killed before the last one completed. */
function describeKill(run: Run, calls: readonly DescribedCall[]): readonly Phrase[] {
  const [last, ...earlier] = calls.toReversed();
  if (last === undefined) return [];
  for (const call of earlier) {
    const node = nodeOf(run, call);
    if (node === undefined || call.outcome.type !== "ok" || call.isReadOnly) continue;
    const faults = faultSteps(run, endTime(call), endTime(last));
    if (!faults.some((step) => step.role === "killed" && step.node === node)) continue;
    return [
      phrase("model-killed-after-reply", { node, call: abbreviateCall(call) }),
      phrase("advice-save-before-reply"),
    ];
  }
  return [];
}

function describeDuplicate(duplicate: DuplicatedCarrier | null): readonly Phrase[] {
  if (duplicate === null) return [];
  const { call, message } = duplicate;
  return [phrase("model-update-delivered-twice", { receiver: message.dest, call: abbreviateCall(call) })];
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
    operations: [endIndex(blocked)],
    node: nodeOf(run, blocked) ?? null,
  };
}

function explainViolation(run: Run, { message, calls }: ViolatedInvariant): FindingCase {
  const sorted = calls.toSorted((a, b) => endIndex(a) - endIndex(b));
  const last = sorted.at(-1);
  return {
    headline: phrase("invariant-violated", { message }),
    steps: listCallSteps(run, sorted),
    operations: sorted.map(endIndex),
    ...(last !== undefined && { at: endTime(last) }),
  };
}

/** Puts `last` at the end even if an operation of unknown outcome timed out after it. */
function sortByCompletion(calls: readonly DescribedCall[], last: DescribedCall): readonly DescribedCall[] {
  const earlier = calls.filter(({ invocation }) => invocation !== last.invocation);
  return [...earlier.sort((a, b) => endIndex(a) - endIndex(b)), last];
}

function endIndex({ invocation, completion }: DescribedCall): number {
  return (completion ?? invocation).index;
}

function abbreviateCall({ text }: DescribedCall): string {
  return abbreviateMiddle(text, MAX_VALUE_CHARS);
}

function outputOf(outcome: DescribedOutcome): readonly string[] {
  return outcome.type === "ok" && outcome.output !== null ? [outcome.output] : [];
}

/**
 * Describes the model's possible states at the point where no further operation could be linearized (the
 * `DeadEnd`), and the outcomes that those states allow.
 */
import type { DeadEnd, DescribedCall, DescribedOutcome } from "@gossip-glomers/checkers";
import type { Run } from "@gossip-glomers/trace";
import { nameClient } from "../evidence/operations.ts";
import type { Quote } from "../finding/story.ts";
import { abbreviateOutcome, MAX_VALUE_CHARS } from "../steps/describe-call.ts";
import { findHistoryParams } from "../steps/history-params.ts";
import { abbreviateMiddle, abbreviateToDifference } from "../wording/abbreviate-middle.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { getEndIndex } from "./call-end.ts";

const MAX_QUOTED_STATES = 4;

export type OutcomeAbbreviator = (outcome: DescribedOutcome) => DescribedOutcome;

export interface StateDescription {
  readonly facts: readonly Phrase[];
  /** The operations that the facts name. The diagram must show them. */
  readonly named: readonly DescribedCall[];
}

/**
 * Describes the model's state where the linearization got stuck.
 *
 * @param witness the operations that contradict each other
 */
export function describeState(
  run: Run,
  deadEnd: DeadEnd,
  witness: readonly Pick<DescribedCall, "invocation">[],
): StateDescription {
  const { states, hasMoreStates, linearization, blocked } = deadEnd;
  const [only] = states;
  if (only === undefined || states.length > 1 || hasMoreStates) {
    return {
      facts: [phrase("model-several-states", { count: states.length, hasMore: hasMoreStates })],
      named: [],
    };
  }
  const state = abbreviateMiddle(only.state, MAX_VALUE_CHARS);
  const update = linearization.findLast(({ hasChangedState }) => hasChangedState);
  if (update === undefined) return { facts: [phrase("model-state-unchanged", { state })], named: [] };
  const stateAfter = phrase("model-state-after", { ...describeCallWithServer(run, update), state });

  // If the update was still in progress, only an earlier result shows that it had taken effect.
  const precedesBlocked = (call: DescribedCall) =>
    call.outcome.type !== "info" && getEndIndex(call) < blocked.invocation.index;
  const observer = linearization
    .slice(linearization.indexOf(update) + 1)
    .filter((call) => isAmong(call, witness))
    .findLast(precedesBlocked);
  if (precedesBlocked(update) || observer === undefined) return { facts: [stateAfter], named: [update] };
  const seenEarlier = phrase("model-state-seen-earlier", {
    client: nameClient(run, observer.invocation),
    call: abbreviateCall(observer),
    outcome: abbreviateOutcome(observer.outcome),
    laterClient: nameClient(run, blocked.invocation),
    laterCall: abbreviateCall(blocked),
  });
  return { facts: [stateAfter, seenEarlier], named: [update, observer] };
}

/** Quotes the results that each possible state allows, unless there is only one state. */
export function quoteUncertainStates(deadEnd: DeadEnd): readonly Quote[] {
  const isKnown = deadEnd.states.length === 1 && !deadEnd.hasMoreStates;
  return isKnown ? [] : quoteStates(deadEnd, createOutcomeAbbreviator(deadEnd));
}

/** Quotes the first few possible states with the outcomes that each allows, and counts the rest. */
export function quoteStates(
  { states, hasMoreStates }: DeadEnd,
  abbreviate: OutcomeAbbreviator,
): readonly Quote[] {
  const printedStates = states.map(({ state }) => state);
  const abbreviateState = abbreviateToDifference(printedStates, MAX_VALUE_CHARS);
  const quotes: Phrase[] = [];
  for (const { state, allowed } of states.slice(0, MAX_QUOTED_STATES)) {
    quotes.push(
      phrase("detail-model-allows", { state: abbreviateState(state), allowed: allowed.map(abbreviate) }),
    );
  }
  const count = states.length - quotes.length;
  if (count > 0) quotes.push(phrase("detail-model-more-states", { count, hasMore: hasMoreStates }));
  return quotes.map((quote) => ({ ...quote, repeats: "linearization" }));
}

/**
 * Returns a function that shortens an outcome. It keeps the part where the observed and allowed outcomes
 * differ.
 */
export function createOutcomeAbbreviator({ blocked, states }: DeadEnd): OutcomeAbbreviator {
  const outcomes = [blocked.outcome, ...states.flatMap(({ allowed }) => allowed)];
  const abbreviateOutput = abbreviateToDifference(outcomes.flatMap(listOutput), MAX_VALUE_CHARS);
  return (outcome) => abbreviateOutcome(outcome, abbreviateOutput);
}

export function describeCallWithServer(run: Run, call: DescribedCall): { call: string; server?: string } {
  const { server } = findHistoryParams(run, call.invocation);
  return { call: abbreviateCall(call), ...(server !== undefined && { server }) };
}

export function isAmong(call: DescribedCall, calls: readonly Pick<DescribedCall, "invocation">[]): boolean {
  return calls.some(({ invocation }) => invocation.index === call.invocation.index);
}

export function abbreviateCall({ text }: DescribedCall): string {
  return abbreviateMiddle(text, MAX_VALUE_CHARS);
}

function listOutput(outcome: DescribedOutcome): readonly string[] {
  return outcome.type === "ok" && outcome.output !== null ? [outcome.output] : [];
}

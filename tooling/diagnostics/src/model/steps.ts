/** The steps that show a few operations of a model's history, with the messages and faults around them. */
import type { DescribedCall, DescribedOutcome } from "@gossip-glomers/checkers";
import { isProcessFault, listOutages, type Nanoseconds, type Run } from "@gossip-glomers/history";
import { drawStart, faultSteps } from "../steps/fault-steps.ts";
import { quotedStep } from "../steps/quoted-steps.ts";
import { replyStep, requestStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import { phrase } from "../wording/phrase.ts";
import { abbreviateMiddle } from "./abbreviate.ts";
import { type DuplicatedCarrier, endTime, listMessagesAbout, wasLossRepaired } from "./carriers.ts";
import { type LostExchange, listLostExchanges, mayHaveHiddenEffect } from "./lost-exchanges.ts";

/** The longest call, result or state in a sentence. */
export const MAX_VALUE_CHARS = 48;

/** A step has more room than a headline. */
const MAX_REPLY_CHARS = 100;

/** A story has room for twelve steps, so each kind of context gets only a few of them. */
const MAX_FAULT_STEPS = 4;
const MAX_SIDE_EFFECTS = 2;
/** A lost exchange takes up to two steps. One that may have had an effect is the likelier cause. */
const MAX_LOST_WITH_EFFECT = 2;
const MAX_OTHER_LOST = 1;

/** The likely causes of a wrong reply, apart from the operations that contradict each other. */
interface Suspects {
  /** Shown in place of the other messages between nodes. */
  readonly duplicate?: DuplicatedCarrier | null;
  /** An operation that failed definitely, but may have taken effect. */
  readonly failure?: DescribedCall | null;
}

export function abbreviateOutcome(
  outcome: DescribedOutcome,
  abbreviate: (text: string) => string = (text) => abbreviateMiddle(text, MAX_VALUE_CHARS),
): DescribedOutcome {
  return outcome.type === "ok" && outcome.output !== null
    ? { type: "ok", output: abbreviate(outcome.output) }
    : outcome;
}

/**
 * Returns the steps in the order of their importance. A story that is too long loses the last ones.
 *
 * @param calls in the order of their completions. The last is the one that got a wrong reply.
 */
export function listCallSteps(
  run: Run,
  calls: readonly DescribedCall[],
  { duplicate = null, failure = null }: Suspects = {},
): readonly Step[] {
  const newestFirst = calls.toReversed();
  const [wrong, previous] = newestFirst;
  if (wrong === undefined) return [];
  const replies = newestFirst.flatMap((call) => describeReply(run, call, call === wrong));
  // The messages of the update that the wrong reply most likely missed, unless a duplicate explains more.
  const suspectUpdate = failure ?? previous;
  const showsSideEffects = suspectUpdate !== undefined && duplicate === null;
  const shownCalls = failure === null ? newestFirst : [failure, ...newestFirst];
  const lost = shownCalls.flatMap((call) => listLostExchanges(run, call, endTime(wrong)).toReversed());
  const lostWithEffect = lost.filter(mayHaveHiddenEffect).slice(0, MAX_LOST_WITH_EFFECT);
  const otherLost = lost.filter((exchange) => !mayHaveHiddenEffect(exchange)).slice(0, MAX_OTHER_LOST);
  return [
    ...replies.slice(0, 1),
    ...(duplicate === null ? [] : listDuplicateSteps(run, duplicate)),
    ...(failure === null ? [] : listFailureSteps(run, failure)),
    ...listFaults(run, shownCalls, endTime(wrong)),
    ...replies.slice(1),
    ...quoteLostExchanges(run, lostWithEffect),
    ...newestFirst.map((call) => describeRequest(run, call)),
    ...(showsSideEffects ? listSideEffects(run, suspectUpdate, endTime(wrong)) : []),
    ...quoteLostExchanges(run, otherLost),
  ];
}

export function nodeOf(run: Run, { invocation }: DescribedCall): string | undefined {
  return run.operationEvents.get(invocation.index)?.node;
}

function clientOf(run: Run, { invocation }: DescribedCall): string {
  return run.operationEvents.get(invocation.index)?.client ?? `process ${invocation.process}`;
}

function describeRequest(run: Run, call: DescribedCall): Step {
  const sentence = phrase("step-model-request", {
    client: clientOf(run, call),
    node: nodeOf(run, call) ?? null,
    call: abbreviateMiddle(call.text, MAX_VALUE_CHARS),
  });
  return requestStep(run, call.completion ?? call.invocation, { phrase: sentence });
}

function describeReply(run: Run, call: DescribedCall, isWrong: boolean): readonly Step[] {
  if (call.completion === null) return [];
  const sentence = phrase("step-model-reply", {
    client: clientOf(run, call),
    call: abbreviateMiddle(call.text, MAX_VALUE_CHARS),
    outcome: abbreviateOutcome(call.outcome, (output) => abbreviateMiddle(output, MAX_REPLY_CHARS)),
  });
  return [replyStep(run, call.completion, { phrase: sentence, ...(isWrong && { isWrong }) })];
}

/**
 * Returns the faults that matter to the calls, most relevant first: those that hit their nodes, the partition
 * that was in force when they began, and any others while they ran.
 */
function listFaults(run: Run, calls: readonly DescribedCall[], until: Nanoseconds): readonly Step[] {
  const from = calls.reduce((earliest, { invocation }) => Math.min(earliest, invocation.time), until);
  const cuts = listOutages(run).filter(
    (fault) => !isProcessFault(fault) && fault.from < from && from <= fault.to,
  );
  const partitionInForce = cuts.slice(-1).flatMap((cut) => drawStart(run, cut));
  const nodes = new Set(calls.map((call) => nodeOf(run, call)));
  const during = faultSteps(run, from, until);
  const onCalledNodes = during.filter(({ node }) => node !== undefined && nodes.has(node));
  const elsewhere = during.filter((step) => !onCalledNodes.includes(step));
  return [...onCalledNodes, ...partitionInForce, ...elsewhere].slice(0, MAX_FAULT_STEPS);
}

/** Shows the message that arrived twice, and the call that it carries. */
function listDuplicateSteps(run: Run, { call, message }: DuplicatedCarrier): readonly Step[] {
  return [quotedStep(run, message), describeRequest(run, call), ...describeReply(run, call, false)];
}

/** Marks the error reply as the root cause. */
function listFailureSteps(run: Run, failure: DescribedCall): readonly Step[] {
  const replies = describeReply(run, failure, false).map((step) => ({ ...step, isGuilty: true }));
  return [...replies, describeRequest(run, failure)];
}

/** The reply comes first, because its step repeats the request and so can stand alone. */
function quoteLostExchanges(run: Run, exchanges: readonly LostExchange[]): readonly Step[] {
  return exchanges
    .flatMap(({ request, reply }) => (reply === undefined ? [request] : [reply, request]))
    .map((message) => quotedStep(run, message));
}

/**
 * Quotes what a node sent to others about a call, lost messages first. A loss is left out if its receiver got
 * the data anyway.
 */
function listSideEffects(run: Run, call: DescribedCall, until: Nanoseconds): readonly Step[] {
  const sent = listMessagesAbout(run, call);
  const delivered = sent.filter(({ id }) => run.deliveries.has(id));
  const lost = sent.filter(
    (message) => !run.deliveries.has(message.id) && !wasLossRepaired(run, call, message, until),
  );
  return [...lost, ...delivered].slice(0, MAX_SIDE_EFFECTS).map((message) => quotedStep(run, message));
}

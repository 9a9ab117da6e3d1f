/** The steps that show a few operations of a model's history, with the messages and faults around them. */
import { type DescribedCall, type DescribedOutcome, exchangeOf, type Run } from "@gossip-glomers/checkers";
import { involvesClient, type Nanoseconds } from "@gossip-glomers/history";
import { faultSteps } from "../steps/fault-steps.ts";
import { quotedStep } from "../steps/quoted-steps.ts";
import { replyStep, requestStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import { phrase } from "../wording/phrase.ts";
import { abbreviateMiddle } from "./abbreviate.ts";

/** The longest call, result or state in a sentence. */
export const MAX_VALUE_CHARS = 48;

/** A step has more room than a headline. */
const MAX_REPLY_CHARS = 100;

/** A story has room for twelve steps. Requests are left out before replies, and replies before faults. */
const MAX_FAULT_STEPS = 4;
const MAX_SIDE_EFFECTS = 2;

/** A node that replicates after it has replied does so within this time. */
const SIDE_EFFECT_WINDOW_NS = 1e6;

export function abbreviateOutcome(
  outcome: DescribedOutcome,
  abbreviate: (text: string) => string = (text) => abbreviateMiddle(text, MAX_VALUE_CHARS),
): DescribedOutcome {
  return outcome.type === "ok" && outcome.output !== null
    ? { type: "ok", output: abbreviate(outcome.output) }
    : outcome;
}

/**
 * Returns the steps by importance.
 *
 * @param calls in the order of their completions. The last is the one that got a wrong reply.
 */
export function listCallSteps(run: Run, calls: readonly DescribedCall[]): readonly Step[] {
  const newestFirst = calls.toReversed();
  const [wrong, previous] = newestFirst;
  if (wrong === undefined) return [];
  const replies = newestFirst.flatMap((call) => describeReply(run, call, call === wrong));
  return [
    ...replies.slice(0, 1),
    ...listFaults(run, calls, endTime(wrong)),
    ...replies.slice(1),
    ...newestFirst.map((call) => describeRequest(run, call)),
    ...(previous === undefined ? [] : listSideEffects(run, previous)),
  ];
}

export function endTime({ invocation, completion }: DescribedCall): Nanoseconds {
  return (completion ?? invocation).time;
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

/** Returns the partition in force when the calls began and the faults during them, their own nodes' first. */
function listFaults(run: Run, calls: readonly DescribedCall[], until: Nanoseconds): readonly Step[] {
  const from = calls.reduce((earliest, { invocation }) => Math.min(earliest, invocation.time), until);
  const faults = faultSteps(run, 0, until);
  const lastOfNetwork = faults.findLast(({ at, node }) => at < from && node === undefined);
  const inForce = lastOfNetwork?.role === "cut" ? [lastOfNetwork] : [];
  const nodes = new Set(calls.map((call) => nodeOf(run, call)));
  const during = faults.filter(({ at }) => at >= from);
  const own = during.filter(({ node }) => node !== undefined && nodes.has(node));
  const others = during.filter((step) => !own.includes(step));
  return [...own, ...inForce, ...others].slice(0, MAX_FAULT_STEPS);
}

/** Quotes what a node sent to others while it handled a call, lost messages first. */
function listSideEffects(run: Run, { completion }: DescribedCall): readonly Step[] {
  const { request, reply } = exchangeOf(run, completion?.index ?? -1);
  const from = run.deliveries.get(request?.id ?? -1);
  if (request === undefined || reply === undefined || from === undefined) return [];
  const sent = [...run.messages.values()].filter(
    (message) =>
      message.src === request.dest &&
      !involvesClient(message) &&
      message.id > request.id &&
      message.at >= from &&
      message.at <= reply.at + SIDE_EFFECT_WINDOW_NS,
  );
  sent.sort((a, b) => Number(run.deliveries.has(a.id)) - Number(run.deliveries.has(b.id)));
  return sent.slice(0, MAX_SIDE_EFFECTS).map((message) => quotedStep(run, message));
}

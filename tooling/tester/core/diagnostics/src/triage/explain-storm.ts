/**
 * Explains a message storm that the checker's `findStorm` detected. The explanation depends on the traffic
 * that drives the storm:
 *
 *     replies to replies    n0 and n1 acknowledge each other's acknowledgements
 *     circulation           n0 keeps sending n1 a message, because it keeps receiving that message
 *     forwarding loop       like circulation, but each hop changes the message
 *     resending             n0 keeps sending n1 a message, without receiving it again
 *     endless retries       n0 retries its requests to n1 at a low rate, and no node ever replies to one
 *
 * Resending comes from a retry loop. If a call in that loop is refused or lost, the story shows the call.
 * Otherwise the loop either does not wait between attempts, or does not recognise the acknowledgement.
 */

import {
  type EndlessRetries,
  findIgnoredAcknowledgements,
  findStorm,
  isCirculating,
  isTimeout,
  listRepliesToCopies,
  MAX_BURST_GAP_NS,
  MIN_REPEATS,
  type Repetition,
  requireProofOfLoop,
  type Storm,
} from "@gossip-glomers/checkers";
import {
  bodyField,
  findOutcome,
  fingerprintMessage,
  hasFaults,
  MessageIndex,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings } from "../cases/build-findings.ts";
import { printKey } from "../evidence/service-calls.ts";
import type { Finding } from "../finding/finding.ts";
import type { FindingTraits } from "../finding/traits.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

export function explainStorm(run: Run): readonly Finding[] {
  const storm = findStorm(run);
  if (storm === null) return [];
  if (storm.retries !== null) return explainEndlessRetries(run, storm, storm.retries);
  const timeouts = hasFaults(run) ? 0 : run.history.filter((op) => isTimeout(run, op)).length;
  const { facts, advice, shown, blamed = shown.at(-1) } = explainTraffic(run, storm);
  const timeoutNote = timeouts === 0 ? [] : [phrase("operations-timed-out", { count: timeouts })];
  return buildFindings(run, "flood", "warning", [
    buildCase({
      headline: describeVolume(storm),
      facts: [...facts, ...timeoutNote],
      advice,
      steps: listWitnessSteps(run, { messages: shown, rootCause: blamed }),
      node: null,
      traits: { reach: findReach(storm, timeouts) },
    }),
  ]);
}

/**
 * Reports endless retries as a separate kind, because their traffic is too light to delay replies or stop a
 * run.
 */
function explainEndlessRetries(run: Run, storm: Storm, retries: EndlessRetries): readonly Finding[] {
  const { first, second, requestCount } = retries;
  const resending = phrase("still-resending", { from: first.src, to: first.dest, count: requestCount });
  return buildFindings(run, "endless-retries", "warning", [
    buildCase({
      headline: describeVolume(storm),
      facts: [
        phrase("retries-never-answered", { type: typeOf(first) }),
        ...(hasWrongSrc(MessageIndex.of(run).sentOnLink(first.src, first.dest)) ? [] : [resending]),
      ],
      steps: listWitnessSteps(run, { messages: [first, second], rootCause: first }),
      node: null,
    }),
  ]);
}

/**
 * Whether any message has a `src` other than its real sender. Counting by `src` would then blame the wrong
 * node.
 */
function hasWrongSrc(messages: readonly SendEvent[]): boolean {
  return messages.some(({ writer }) => writer !== undefined);
}

function findReach({ repetition }: Storm, timeouts: number): FindingTraits["reach"] {
  // An add that nodes forward in a loop can cause wrong totals, because they apply it on every arrival.
  const isAdd = repetition?.isClientRequest === true && bodyField(repetition.first, "delta") !== undefined;
  if (isAdd && isCirculating(repetition)) return "anything";
  // Blame the storm for delays only if some operation timed out.
  return timeouts === 0 ? null : "delays";
}

function describeVolume({ messageCount, operationCount, standstillCount }: Storm): HeadlinePhrase {
  if (standstillCount > 0) return phrase("standstill-storm", { count: standstillCount });
  return phrase("message-storm", { count: Math.round(messageCount / operationCount) });
}

/** The traffic that drives a storm. */
interface TrafficCause {
  readonly facts: readonly Phrase[];
  readonly advice?: Phrase | undefined;
  /** The messages for the diagram. */
  readonly shown: readonly SendEvent[];
  /** The first message that should not have been sent. Defaults to the last message in `shown`. */
  readonly blamed?: SendEvent;
}

function explainTraffic(run: Run, { replyChain, loop, repetition }: Storm): TrafficCause {
  const first = replyChain?.[0];
  if (replyChain !== null && first !== undefined) {
    const link = { from: first.src, to: first.dest };
    const origin = MessageIndex.of(run).requestOf(first);
    return {
      facts: hasWrongSrc(replyChain)
        ? []
        : [phrase("replies-to-replies", { ...link, count: replyChain.length })],
      advice: phrase("advice-do-not-reply-to-replies"),
      shown: [...(origin === undefined ? [] : [origin]), ...replyChain.slice(0, 2)],
    };
  }
  if (loop !== null)
    return { facts: [phrase("forwarded-repeatedly", { count: loop.hopCount })], shown: loop.lap };
  if (repetition === null) return { facts: [], shown: [] };
  return explainRepetition(run, repetition);
}

function explainRepetition(run: Run, mostRepeated: Repetition): TrafficCause {
  const proven = requireProofOfLoop(run, mostRepeated);
  const mistake = isCirculating(proven) ? undefined : findResendingMistake(run, proven);
  const repetition = mistake?.repetition ?? proven;
  const facts = describeRepetition(repetition, mistake?.fact);
  const failed = isCirculating(repetition) ? undefined : findFailedCall(run, repetition);
  if (failed === undefined) return { facts, shown: mistake?.shown ?? pickMessagesToShow(run, repetition) };
  const outcome = findOutcome(run, failed);
  return {
    facts,
    shown: listLoopIteration(run, repetition, failed),
    blamed: outcome.kind === "reply-lost" ? outcome.reply : failed,
  };
}

/** Lists the calls of a retry loop: every message with the same sender, receiver and key as `first`. */
function listCallsOfLoop(run: Run, { first }: Repetition): readonly SendEvent[] {
  const sent = MessageIndex.of(run).sentOnLink(first.src, first.dest);
  return sent.filter((message) => printKey(message) === printKey(first));
}

/**
 * Finds a refused or lost call in the retry loop. Starts from the middle copy, because the first ones may
 * precede the loop.
 */
function findFailedCall(run: Run, repetition: Repetition): SendEvent | undefined {
  const { first, copies } = repetition;
  const middle = copies[Math.floor(copies.length / 2)] ?? first;
  const last = copies.at(-1) ?? first;
  return listCallsOfLoop(run, repetition).find((call) => {
    if (call.id < middle.id || call.id >= last.id) return false;
    const { kind } = findOutcome(run, call);
    return kind === "refused" || kind === "request-lost" || kind === "reply-lost";
  });
}

/**
 * Lists the messages of one loop iteration: the last successful reply before `failed`, `failed` itself, the
 * reply to `failed`, and the retry.
 */
function listLoopIteration(run: Run, repetition: Repetition, failed: SendEvent): readonly SendEvent[] {
  const isAnswered = (call: SendEvent) =>
    call.id < failed.id && findOutcome(run, call, failed.at).kind === "answered";
  const answered = listCallsOfLoop(run, repetition).findLast(isAnswered);
  const { reply } = findOutcome(run, failed);
  const again = repetition.copies.find(({ id }) => id > (reply ?? failed).id);
  return [answered && findOutcome(run, answered).reply, failed, reply, again].filter(
    (message) => message !== undefined,
  );
}

function describeRepetition(repetition: Repetition, mistake: Phrase | undefined): readonly Phrase[] {
  const { first, copies, received, comesBack } = repetition;
  if (hasWrongSrc(copies)) return [];
  const duration = (copies.at(-1) ?? first).at - first.at;
  const sent = phrase("sent-repeatedly", { from: first.src, to: first.dest, count: copies.length, duration });
  if (!isCirculating(repetition)) return mistake === undefined ? [sent] : [sent, mistake];
  if (!comesBack || hasWrongSrc(received)) return [sent];
  return [sent, phrase("received-repeatedly", { node: first.src, count: received.length })];
}

/** What a retry loop did wrong with one message. */
interface ResendingMistake {
  readonly repetition: Repetition;
  readonly fact: Phrase;
  readonly shown: readonly SendEvent[];
}

/**
 * Finds a retry loop that resent without pausing, or that ignored acknowledgements. Takes the earliest message
 * of the same type and link that shows the mistake, because the code listing must replay the storm up to it.
 */
function findResendingMistake(run: Run, mostRepeated: Repetition): ResendingMistake | undefined {
  const { src, dest } = mostRepeated.first;
  const type = typeOf(mostRepeated.first);
  const sent = MessageIndex.of(run)
    .sentOnLink(src, dest)
    .filter((message) => typeOf(message) === type);
  const groups = [...Map.groupBy(sent, fingerprintMessage).values()].filter(
    ({ length }) => length >= MIN_REPEATS,
  );
  for (const explain of [explainMissingPause, explainIgnoredAcknowledgements]) {
    for (const copies of groups) {
      const mistake = explain(run, { ...mostRepeated, first: copies[0] ?? mostRepeated.first, copies });
      if (mistake !== undefined) return mistake;
    }
  }
  return undefined;
}

/**
 * Recognises a sender that sent a burst of copies before the first reply arrived. In Go, the usual cause is a
 * retry loop that reuses one expired context.
 */
function explainMissingPause(run: Run, repetition: Repetition): ResendingMistake | undefined {
  const messageIndex = MessageIndex.of(run);
  const { first, copies } = repetition;
  const firstReplyPosition = listRepliesToCopies(messageIndex, repetition).reduce(
    (earliest, reply) => Math.min(earliest, messageIndex.arrivalPosition(reply)),
    Number.POSITIVE_INFINITY,
  );
  const earlyCopies = copies.filter((copy) => messageIndex.sendPosition(copy) < firstReplyPosition);
  const immediate = listImmediateCopies(earlyCopies);
  const isBurst = immediate.length >= MIN_REPEATS && immediate.length > earlyCopies.length / 2;
  const [firstImmediate] = immediate;
  if (!messageIndex.isRequest(first) || !isBurst || firstImmediate === undefined) return undefined;
  const index = earlyCopies.indexOf(firstImmediate);
  const fact = phrase("resent-without-pause", { count: earlyCopies.length });
  return { repetition, fact, shown: earlyCopies.slice(index - 1, index + 1) };
}

/**
 * Recognises a sender that kept retrying after it had received many acknowledgements. For example, it waits
 * for `gossip_ok`, but gets `txn_ok`.
 */
function explainIgnoredAcknowledgements(run: Run, repetition: Repetition): ResendingMistake | undefined {
  const ignored = findIgnoredAcknowledgements(run, repetition);
  if (ignored === undefined) return undefined;
  const fact = phrase("resent-despite-replies", ignored);
  return { repetition, fact, shown: pickMessagesToShow(run, repetition) };
}

/** Lists the copies that followed the previous one immediately. */
function listImmediateCopies(copies: readonly SendEvent[]): readonly SendEvent[] {
  return copies.filter(({ at }, index) => {
    const previous = copies[index - 1];
    return previous !== undefined && at - previous.at <= MAX_BURST_GAP_NS;
  });
}

/**
 * Picks three messages: one copy of the repeated message, a response, and the next copy sent after the
 * response arrived. If the repeated message loops back to its sender, that counts as the response. Otherwise
 * we use a reply.
 */
function pickMessagesToShow(run: Run, repetition: Repetition): readonly SendEvent[] {
  const { copies, received, comesBack } = repetition;
  const messageIndex = MessageIndex.of(run);
  const lastSent = messageIndex.sendPosition(copies.at(-1) ?? repetition.first);
  const isAnsweredInTime = (copy: SendEvent) => {
    const reply = messageIndex.replyTo(copy);
    return reply !== undefined && messageIndex.arrivalPosition(reply) < lastSent;
  };
  const answered = comesBack ? undefined : copies.find(isAnsweredInTime);
  const first = answered ?? repetition.first;
  const returned = comesBack
    ? received.find(({ id }) => id > first.id)
    : answered && messageIndex.replyTo(answered);
  const since =
    returned === undefined ? messageIndex.sendPosition(first) : messageIndex.arrivalPosition(returned);
  const again = copies.find((copy) => messageIndex.sendPosition(copy) > since);
  return [first, returned, again].filter((message) => message !== undefined);
}

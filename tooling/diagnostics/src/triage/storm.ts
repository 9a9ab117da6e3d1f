/**
 * A first question: is there a message storm? Shows the message that circulates or is resent, and the rate.
 *
 * Replies to clients may still be right, so Maelstrom does not object. But queues grow until clients time
 * out, and then every other symptom points at the wrong place.
 */

import { bodyField, groupBy, perRun, type Run, typeOf } from "@gossip-glomers/checkers";
import { involvesClient, isClient, type Nanoseconds, type SendEvent } from "@gossip-glomers/history";
import { isService, Journal } from "../evidence/journal.ts";
import { fingerprintMessage, fingerprintPayload } from "../evidence/message-body.ts";
import { isTimeout } from "../exceptions/client-failure.ts";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings } from "../finding/build-findings.ts";
import type { Cause } from "../finding/cause.ts";
import type { Finding } from "../finding.ts";
import { quotedStep } from "../steps/quoted-steps.ts";
import type { Claim } from "../wording/claim.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { findCirculatingValue, findReplyChain, MIN_REPEATS, sampleFinalTraffic } from "./endless-exchange.ts";

/** A node that sends each peer its whole state ten times a second stays far below one of these limits. */
const MAX_MESSAGES_PER_OPERATION = 100;
const MAX_MESSAGES_PER_LINK_AND_SECOND = 50;

/** Copies that follow each other this closely were sent without waiting for anything. */
const MAX_BURST_GAP_NS: Nanoseconds = 2e6;

/** The most repeated message is sought among this many, so that a storm of millions is explained quickly. */
const MAX_SAMPLED_MESSAGES = 20_000;

export interface Storm {
  readonly messageCount: number;
  /** Zero if the storm began while the nodes were set up, and stopped virtual time. */
  readonly operationCount: number;
  readonly repetition: Repetition | null;
  /** Equal messages, each of which replies to the one before. */
  readonly replyChain: readonly SendEvent[] | null;
  /** How many operations timed out although the network lost nothing. */
  readonly timeouts: number;
}

/** One message that a node sent over and over on one link. */
interface Repetition {
  readonly first: SendEvent;
  readonly copies: readonly SendEvent[];
  /** The copies from other nodes that reached the sender. There are many if the message circulates. */
  readonly received: readonly SendEvent[];
  /** Whether the message is a client's request that the nodes pass on unchanged. */
  readonly isClientRequest: boolean;
}

export function findStorm(run: Run): Storm | null {
  return cachedStorm(run).storm;
}

const cachedStorm = perRun((run: Run) => ({ storm: detectStorm(run) }));

function detectStorm(run: Run): Storm | null {
  const operations = run.history.filter(({ type, process }) => type === "invoke" && process !== "nemesis");
  const traffic = [...run.messages.values()].filter((message) => !involvesClient(message));
  if (traffic.length < MIN_REPEATS) return null;

  const sample = sampleFinalTraffic(run, traffic);
  const replyChain = findReplyChain(run, sample);
  // Heavy traffic is a storm if it is also fast. Light traffic is one only if a value never stops circulating.
  const isHeavy = traffic.length > Math.max(operations.length, 1) * MAX_MESSAGES_PER_OPERATION;
  const repeated = isHeavy ? findMostRepeated(traffic) : findCirculatingValue(run, sample);
  const repetition = repeated === null ? null : traceRepetition(run, repeated);
  const isStorm = isHeavy
    ? isFast(run, traffic) || circulatesNeedlessly(run, repetition, sample)
    : repetition !== null && isCirculating(repetition);
  if (!isStorm && replyChain === null) return null;
  return {
    messageCount: traffic.length,
    operationCount: operations.length,
    repetition,
    replyChain,
    timeouts: run.drops.size === 0 ? run.history.filter((op) => isTimeout(run, op)).length : 0,
  };
}

/**
 * Recognises a heavy storm whose rate slow nodes or a slow machine keep low. Periodic gossip repeats itself too,
 * so the message must be a client's request, which never has a reason to circulate, or a value must still be
 * circulating at the end of the run.
 */
function circulatesNeedlessly(
  run: Run,
  repetition: Repetition | null,
  finalTraffic: readonly SendEvent[],
): boolean {
  if (repetition === null || !isCirculating(repetition)) return false;
  return repetition.isClientRequest || findCirculatingValue(run, finalTraffic) !== null;
}

function isFast(run: Run, traffic: readonly SendEvent[]): boolean {
  const seconds = (run.events.at(-1)?.at ?? 0) / 1e9;
  const links = new Set(traffic.map(({ src, dest }) => `${src} ${dest}`));
  return traffic.length / links.size / seconds > MAX_MESSAGES_PER_LINK_AND_SECOND;
}

/** Whether the sender keeps receiving the message, from other nodes or from itself. */
export function isCirculating({ first, received }: Repetition): boolean {
  return received.length >= MIN_REPEATS || first.src === first.dest;
}

function findMostRepeated(traffic: readonly SendEvent[]): SendEvent | null {
  const requests = traffic.filter((message) => (bodyField(message, "in_reply_to") ?? null) === null);
  const groups = groupBy(requests.slice(-MAX_SAMPLED_MESSAGES), fingerprintMessage).values();
  const [largestGroup] = [...groups].toSorted((a, b) => b.length - a.length);
  return largestGroup?.[0] ?? null;
}

function traceRepetition(run: Run, sample: SendEvent): Repetition | null {
  const journal = Journal.of(run);
  const payload = fingerprintPayload(sample);
  const isCopy = (message: SendEvent) => fingerprintPayload(message) === payload;
  const copies = journal.sentOnLink(sample.src, sample.dest).filter(isCopy);
  const [first] = copies;
  if (first === undefined || copies.length < MIN_REPEATS) return null;
  const arrivals = journal.deliveriesTo(sample.src).map(({ message }) => message);
  return {
    first,
    copies,
    received: arrivals.filter(
      (message) => !isClient(message.src) && message.src !== sample.src && isCopy(message),
    ),
    isClientRequest: [...run.messages.values()].some((message) => isClient(message.src) && isCopy(message)),
  };
}

export function explainStorm(run: Run): readonly Finding[] {
  const storm = findStorm(run);
  if (storm === null) return [];
  const { timeouts } = storm;
  const { shown, ...cause } = explainTraffic(run, storm);
  const harm: readonly Claim[] = timeouts === 0 ? [] : [{ kind: "operations-timed-out", count: timeouts }];
  return buildFindings(run, "flood", "warning", [
    buildCase({
      ...cause,
      headline: describeVolume(storm),
      claims: [...cause.claims, ...harm],
      steps: shown.map((message, index) => ({
        ...quotedStep(run, message),
        ...(index === shown.length - 1 ? { isGuilty: true } : {}),
      })),
      node: null,
    }),
  ]);
}

function describeVolume({ messageCount, operationCount }: Storm): Claim {
  if (operationCount === 0) return { kind: "early-message-storm", count: messageCount };
  return { kind: "message-storm", count: Math.round(messageCount / operationCount) };
}

interface TrafficCause extends Cause {
  /** The messages for the diagram. */
  readonly shown: readonly SendEvent[];
}

function explainTraffic(run: Run, { replyChain, repetition }: Storm): TrafficCause {
  const first = replyChain?.[0];
  const last = replyChain?.at(-1);
  if (replyChain !== null && first !== undefined && last !== undefined) {
    const link = { from: first.src, to: first.dest };
    const messages = [first.id, last.id];
    const origin = Journal.of(run).requestOf(first);
    return {
      claims: [{ kind: "replies-to-replies", ...link, count: replyChain.length, messages }],
      advice: phrase("advice-do-not-reply-to-replies"),
      shown: [...(origin === undefined ? [] : [origin]), ...replyChain.slice(0, 2)],
    };
  }
  if (repetition === null) return { claims: [], shown: [] };
  return { ...explainRepetition(run, repetition), shown: pickMessagesToShow(run, repetition) };
}

function explainRepetition(run: Run, repetition: Repetition): Cause {
  const { first, copies, received } = repetition;
  const messages = [first.id];
  const duration = (copies.at(-1) ?? first).at - first.at;
  const link = { from: first.src, to: first.dest };
  const claims: Claim[] = [{ kind: "sent-repeatedly", ...link, count: copies.length, duration, messages }];
  if (!isCirculating(repetition)) {
    const resending = explainResending(run, repetition);
    return { claims: [...claims, ...resending.claims], advice: resending.advice };
  }
  if (received.length >= MIN_REPEATS) {
    claims.push({ kind: "received-repeatedly", count: received.length, messages });
  }
  return { claims, advice: adviseOnCirculation(repetition) };
}

/** A node can recognize a member of a set that it already has, but not a repeated add or transaction. */
function adviseOnCirculation({ first, isClientRequest }: Repetition): Phrase {
  const isSetMember = typeOf(first) === "broadcast" || bodyField(first, "element") !== undefined;
  if (!isClientRequest || isSetMember) return phrase("advice-forward-only-new-values");
  return phrase("advice-forward-under-own-type", { type: typeOf(first) });
}

/** A retry loop has three parts that can be broken: the acknowledgement, the pause, and the check for it. */
function explainResending(run: Run, repetition: Repetition): Cause {
  const journal = Journal.of(run);
  const replies = repetition.copies
    .flatMap((copy) => journal.replyTo(copy) ?? [])
    .filter((reply) => bodyField(reply, "in_reply_to") !== undefined)
    .sort((a, b) => a.id - b.id);
  const cause =
    explainMissingAcknowledgement(run, repetition) ??
    explainMissingPause(journal, repetition, replies) ??
    explainIgnoredAcknowledgements(journal, repetition, replies);
  return cause ?? { claims: [], advice: phrase("advice-pause-before-repeating") };
}

/** Recognises a receiver that got many copies of a request, but never replied to anything from that sender. */
function explainMissingAcknowledgement(run: Run, { first, copies }: Repetition): Cause | undefined {
  const journal = Journal.of(run);
  const deliveredCount = copies.filter(({ id }) => run.deliveries.has(id)).length;
  if (!expectsReply(first) || deliveredCount < MIN_REPEATS) return undefined;
  const isEverAnswered = journal.sentOnLink(first.dest, first.src).some((sent) => journal.requestOf(sent));
  if (isEverAnswered) return undefined;
  return { claims: [], advice: phrase("advice-acknowledge-request", { to: first.dest }) };
}

/** Recognises a sender that sent a burst of copies before the first reply arrived. */
function explainMissingPause(
  journal: Journal,
  { first, copies }: Repetition,
  replies: readonly SendEvent[],
): Cause | undefined {
  const firstReplyPosition = replies.reduce(
    (earliest, reply) => Math.min(earliest, journal.arrivalPosition(reply)),
    Number.POSITIVE_INFINITY,
  );
  const earlyCopies = copies.filter((copy) => journal.sendPosition(copy) < firstReplyPosition);
  if (!expectsReply(first) || !isBurst(earlyCopies)) return undefined;
  const claim: Claim = { kind: "resent-without-pause", count: earlyCopies.length, messages: [first.id] };
  return { claims: [claim], advice: phrase("advice-timeout-already-expired") };
}

/** Recognises a sender that went on although many acknowledgements had reached it. */
function explainIgnoredAcknowledgements(
  journal: Journal,
  { first, copies }: Repetition,
  replies: readonly SendEvent[],
): Cause | undefined {
  const [firstReply] = replies;
  // It is normal to retry after an error, and to poll a service.
  if (firstReply === undefined || typeOf(firstReply) === "error" || isService(first.dest)) return undefined;
  const type = typeOf(firstReply);
  const lastSent = journal.sendPosition(copies.at(-1) ?? first);
  const acks = replies.filter((reply) => typeOf(reply) === type && journal.arrivalPosition(reply) < lastSent);
  if (acks.length < MIN_REPEATS) return undefined;
  const claim: Claim = { kind: "resent-despite-replies", type, count: acks.length, messages: [first.id] };
  return { claims: [claim], advice: phrase("advice-recognize-acknowledgement") };
}

function expectsReply(message: SendEvent): boolean {
  return bodyField(message, "msg_id") !== undefined;
}

/** Whether there are many copies, and most of them followed the previous one immediately. */
function isBurst(copies: readonly SendEvent[]): boolean {
  const immediate = copies.filter(({ at }, index) => {
    const previous = copies[index - 1];
    return previous !== undefined && at - previous.at <= MAX_BURST_GAP_NS;
  });
  return immediate.length >= MIN_REPEATS && immediate.length > copies.length / 2;
}

/** The first copy, the copy that came back if there is one, and the next copy after its arrival. */
function pickMessagesToShow(run: Run, repetition: Repetition): readonly SendEvent[] {
  const { first, copies, received } = repetition;
  const returned = received.length >= MIN_REPEATS ? received.find(({ id }) => id > first.id) : undefined;
  const journal = Journal.of(run);
  const since = returned === undefined ? journal.sendPosition(first) : journal.arrivalPosition(returned);
  const again = copies.find((copy) => journal.sendPosition(copy) > since);
  return [first, returned, again].filter((message) => message !== undefined);
}

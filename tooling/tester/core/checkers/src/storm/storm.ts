/**
 * Detects a message storm in a finished run. A storm does not make the run invalid. However, the engine may
 * stop the run because of it, and a stopped run fails a challenge.
 *
 * Replies to clients may still be right, so Maelstrom does not object. But queues grow until clients time
 * out, and then every other symptom points at the wrong place.
 *
 * Many messages per operation are not enough, since a correct node gossips when there are few operations too.
 * A run has a storm in any of these cases:
 *
 * - The traffic is both heavy (many messages per operation) and fast (many per second).
 * - The traffic is heavy, and the most repeated message circulates needlessly.
 * - An exchange never ends, even if the traffic is light (endless-exchange.ts).
 * - Retries never end (endless-retries.ts).
 */

import {
  countBefore,
  fingerprintFields,
  fingerprintMessage,
  involvesClient,
  isClient,
  MessageIndex,
  matchCopiesOf,
  type Nanoseconds,
  perRun,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";
import {
  countRequestsWithSameFields,
  type ForwardingLoop,
  findCirculatingValue,
  findForwardingLoop,
  findReplyChain,
  isSentOnReceipt,
  MIN_REACTION_SHARE,
  MIN_REPEATS,
  sampleFinalTraffic,
} from "./endless-exchange.ts";
import { type EndlessRetries, findEndlessRetries } from "./endless-retries.ts";

/**
 * The thresholds for heavy and fast traffic. A correct node stays far below at least one threshold, even if
 * it sends each peer its whole state ten times a second.
 */
const MAX_MESSAGES_PER_OPERATION = 100;
const MAX_MESSAGES_PER_LINK_AND_SECOND = 50;

/** Limits the sample in `findMostRepeated`, to keep it fast in a storm of millions of messages. */
const MAX_SAMPLED_MESSAGES = 20_000;

/**
 * In a *standstill*, nodes keep sending messages at one instant, so virtual time cannot advance. We report a
 * standstill if a run ends with this many such messages. A complete run ends with a client message or a
 * timeout instead.
 */
const MIN_STANDSTILL_MESSAGES = 2_000;

/** Copies that follow each other this closely were sent without waiting for anything. */
export const MAX_BURST_GAP_NS: Nanoseconds = 2e6;

export interface Storm {
  readonly messageCount: number;
  /** Zero only if a standstill began before the first operation, for example during node setup. */
  readonly operationCount: number;
  /** The number of messages sent during the standstill, or 0 if there was no standstill. */
  readonly standstillCount: number;
  /** Null if no single message is repeated often. */
  readonly repetition: Repetition | null;
  /** A chain of identical messages. Each is a reply to the previous message. */
  readonly replyChain: readonly SendEvent[] | null;
  /**
   * The loop that requests travel in, if any. Null if `repetition` already shows a message returning to its
   * sender.
   */
  readonly loop: ForwardingLoop | null;
  /** Set if endless retries are the only reason that the traffic counts as a storm. */
  readonly retries: EndlessRetries | null;
}

/** One message that a node sent over and over on one link. */
export interface Repetition {
  readonly first: SendEvent;
  readonly copies: readonly SendEvent[];
  /** The copies from other nodes that reached the sender. */
  readonly received: readonly SendEvent[];
  /** Whether the sender keeps receiving the message from other nodes, and is not merely polling. */
  readonly comesBack: boolean;
  /** Whether the message is a client's request that the nodes pass on unchanged. */
  readonly isClientRequest: boolean;
}

export function findStorm(run: Run): Storm | null {
  return cachedStorm(run).storm;
}

/** Whether the run has a storm other than endless retries, whose traffic is too light to stop a run. */
export function hasFlood(run: Run): boolean {
  return findStorm(run)?.retries === null;
}

/** `perRun` caches only objects, so the result is wrapped. */
const cachedStorm = perRun((run: Run) => ({ storm: detectStorm(run) }));

/** Returns the messages sent during a standstill, or an empty list if the run did not end in a standstill. */
function listStandstillTraffic(run: Run): readonly SendEvent[] {
  const messages = [...run.messages.values()];
  const instant = run.events.at(-1)?.at;
  const start = messages.findLastIndex((message) => message.at !== instant || involvesClient(message)) + 1;
  return messages.length - start < MIN_STANDSTILL_MESSAGES ? [] : messages.slice(start);
}

function detectStorm(run: Run): Storm | null {
  const operations = run.history.filter(({ type, process }) => type === "invoke" && process !== "nemesis");
  const traffic = listTraffic(run);
  const standstill = listStandstillTraffic(run);
  if (traffic.length < MIN_REPEATS || (operations.length === 0 && standstill.length === 0)) return null;

  const finalTraffic = sampleFinalTraffic(run, traffic);
  const isHeavy = traffic.length > operations.length * MAX_MESSAGES_PER_OPERATION;
  const volume = { traffic, finalTraffic, standstill, isHeavy };
  const repetition = findRepetition(run, volume);
  const replyChain = findReplyChain(run, finalTraffic);
  const isStorm = replyChain !== null || isExcessive(run, volume, repetition);

  // Look for a forwarding loop only in a storm or in fast traffic. On a slow network, periodic gossip can
  // look like a loop if its interval equals the latency.
  const isLoopKnown = repetition !== null && isCirculating(repetition);
  const mayLoop = !isLoopKnown && finalTraffic.length >= MIN_REPEATS && (isStorm || isFast(run, traffic));
  const loop = mayLoop ? findForwardingLoop(run, finalTraffic) : null;
  const storm: Storm = {
    messageCount: traffic.length,
    operationCount: operations.length,
    standstillCount: standstill.length,
    repetition,
    replyChain,
    loop,
    retries: null,
  };
  const hasLongLoop = loop !== null && loop.hopCount >= MIN_REPEATS;
  if (isStorm || hasLongLoop) return storm;

  const retries = findEndlessRetries(run, finalTraffic);
  return retries === null ? null : { ...storm, retries };
}

interface Volume {
  /** All messages that do not involve a client. */
  readonly traffic: readonly SendEvent[];
  /** A sample of the messages between nodes at the end of the run. */
  readonly finalTraffic: readonly SendEvent[];
  readonly standstill: readonly SendEvent[];
  /** Whether the traffic exceeds `MAX_MESSAGES_PER_OPERATION`. */
  readonly isHeavy: boolean;
}

/** Finds the message that best represents the possible storm. Returns null unless it was repeated often. */
function findRepetition(run: Run, { traffic, finalTraffic, standstill, isHeavy }: Volume): Repetition | null {
  let sample: SendEvent | null;
  if (standstill.length > 0) sample = findMostRepeated(run, standstill);
  else if (isHeavy) sample = findMostRepeated(run, traffic);
  else sample = findCirculatingValue(run, finalTraffic);
  if (sample === null) return null;
  const repetition = traceRepetition(run, sample);
  return repetition.copies.length < MIN_REPEATS ? null : repetition;
}

/** Whether the amount of traffic, or its most repeated message, proves a storm. */
function isExcessive(run: Run, volume: Volume, repetition: Repetition | null): boolean {
  const { traffic, finalTraffic, standstill, isHeavy } = volume;
  if (standstill.length > 0) return true;
  if (isHeavy) return isFast(run, traffic) || circulatesNeedlessly(run, repetition, finalTraffic);
  return repetition !== null && isCirculating(repetition);
}

/**
 * Whether heavy traffic is a storm rather than periodic gossip. Ignores the rate, because slow nodes or a
 * slow machine keep the rate low. It is a storm if a value still circulates when the run ends. It is also a
 * storm if a client request circulates, because that is never necessary.
 */
function circulatesNeedlessly(
  run: Run,
  repetition: Repetition | null,
  finalTraffic: readonly SendEvent[],
): boolean {
  if (repetition === null || !isCirculating(repetition)) return false;
  return repetition.isClientRequest || findCirculatingValue(run, finalTraffic) !== null;
}

/**
 * Clears `comesBack` unless receiving a copy is what triggers each send. A sender also keeps receiving copies
 * if two nodes each resend a value on a timer, but that is not a forwarding loop.
 */
export function requireProofOfLoop(run: Run, repetition: Repetition): Repetition {
  if (!repetition.comesBack) return repetition;
  const traffic = listTraffic(run);
  const finalTraffic = sampleFinalTraffic(run, traffic);
  const isLoop =
    outpacesTimers(repetition) ||
    isSentOnReceipt(run, traffic, repetition.first) ||
    findCirculatingValue(run, finalTraffic) !== null;
  return { ...repetition, comesBack: isLoop };
}

/**
 * Whether the copies are too frequent for a timer to have sent them. We need this test in real time, where a
 * busy node reacts too irregularly for the other tests.
 */
function outpacesTimers({ first, copies }: Repetition): boolean {
  const duration = (copies.at(-1) ?? first).at - first.at;
  return duration <= copies.length * MAX_BURST_GAP_NS;
}

function listTraffic(run: Run): readonly SendEvent[] {
  return [...run.messages.values()].filter((message) => !involvesClient(message));
}

function isFast(run: Run, traffic: readonly SendEvent[]): boolean {
  const seconds = (run.events.at(-1)?.at ?? 0) / 1e9;
  const links = new Set(traffic.map(({ src, dest }) => `${src} ${dest}`));
  const messagesPerLinkAndSecond = traffic.length / links.size / seconds;
  return messagesPerLinkAndSecond > MAX_MESSAGES_PER_LINK_AND_SECOND;
}

/** Whether the sender keeps receiving the message, from other nodes or from itself. */
export function isCirculating({ first, comesBack }: Repetition): boolean {
  return comesBack || first.src === first.dest;
}

function findMostRepeated(run: Run, traffic: readonly SendEvent[]): SendEvent | null {
  const requests = traffic.filter((message) => !MessageIndex.of(run).isReply(message));
  const groups = Map.groupBy(requests.slice(-MAX_SAMPLED_MESSAGES), fingerprintMessage).values();
  const [largestGroup] = [...groups].toSorted((a, b) => b.length - a.length);
  return largestGroup?.[0] ?? null;
}

/** Collects all copies of `sample` that have the same sender and receiver. */
function traceRepetition(run: Run, sample: SendEvent): Repetition {
  const messageIndex = MessageIndex.of(run);
  const isCopy = matchCopiesOf(sample);
  const copies = messageIndex.sentOnLink(sample.src, sample.dest).filter(isCopy);
  const [first = sample] = copies;
  const arrivals = messageIndex.deliveriesTo(sample.src).map(({ message }) => message);
  const fromPeers = arrivals.filter(({ src }) => !isClient(src) && src !== sample.src);
  const received = fromPeers.filter(isCopy);
  return {
    first,
    copies,
    received,
    comesBack: received.length >= MIN_REPEATS && !arePolls(run, first, copies, received),
    isClientRequest: [...run.messages.values()].some((message) => isClient(message.src) && isCopy(message)),
  };
}

/** Whether a request's fields come from a client, or vary. A constant such as `version: 2` is not content. */
function hasContent(run: Run, request: SendEvent): boolean {
  const fields = fingerprintFields(request);
  if (fields === "{}") return false;
  if (countRequestsWithSameFields(run, request) > 0) return true;
  return listTraffic(run).some(
    (other) => typeOf(other) === typeOf(request) && fingerprintFields(other) !== fields,
  );
}

/**
 * Whether each copy follows the reply to the previous one. Nodes that poll each other send equal requests,
 * but forward nothing. If an equal request arrives in between, it may be the trigger, unless it has no
 * content.
 */
function arePolls(
  run: Run,
  first: SendEvent,
  copies: readonly SendEvent[],
  received: readonly SendEvent[],
): boolean {
  const messageIndex = MessageIndex.of(run);
  const isEmpty = !hasContent(run, first);
  const countReceipts = (position: number) =>
    countBefore(received, (message) => messageIndex.arrivalPosition(message), position);
  const polls = copies.filter((copy, index) => {
    const previous = copies[index - 1];
    const reply = previous && messageIndex.replyTo(previous);
    if (reply === undefined) return false;
    const repliedAt = messageIndex.arrivalPosition(reply);
    const sentAt = messageIndex.sendPosition(copy);
    if (repliedAt > sentAt) return false;
    return isEmpty || countReceipts(repliedAt) === countReceipts(sentAt);
  });
  return polls.length >= copies.length * MIN_REACTION_SHARE;
}

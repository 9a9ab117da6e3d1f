/**
 * Adds context to the steps that an explanation chose.
 *
 * If no message is the root cause, the mistake is inside a node. A reader who sees what that node sent and
 * received before its wrong reply often finds the mistake unaided. So a story has evidence even if no cause
 * was recognised. For example, a story with a wrong read of 3 gains the step in the middle:
 *
 *     c1 asks n0 to read key 0
 *     lin-kv tells n0 that key 0 is 5
 *     n0 answers 3
 */
import {
  bodyField,
  type Delivery,
  exchangeOf,
  isBetweenNodes,
  isClient,
  isService,
  Journal,
  printExactJson,
  type Run,
  type SendEvent,
  type TracePosition,
  typeOf,
} from "@gossip-glomers/history";
import { findHandling } from "../evidence/handling.ts";
import { containsError, mentions } from "../evidence/message-body.ts";
import { mayConcernKey } from "../evidence/service-keys.ts";
import type { Step } from "../story.ts";
import { excerptBody } from "../wording/body-excerpt.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { annotateLateArrivals, selectSteps, sortSteps } from "./arrange.ts";
import { quotedStep } from "./quoted-steps.ts";
import { annotateFate } from "./story-faults.ts";

// Context shares the twelve steps of a story with the operations, and the wrong reply gets the most of it.
const MAX_MESSAGES_PER_WRONG_REPLY = 4;
const MAX_MESSAGES_PER_OTHER_REPLY = 2;
const MAX_LAST_RECEIVED = 2;

/**
 * Returns the final steps of a story: with context, in order, and with a root cause marked.
 *
 * @param faultSteps they take precedence over the other context
 * @param key the key that the story is about; messages about other keys are not added
 */
export function completeSteps(
  run: Run,
  steps: readonly Step[],
  faultSteps: readonly Step[],
  key?: string,
): readonly Step[] {
  const selected = selectSteps([...steps, ...faultSteps, ...quoteMessagesOfNode(run, steps, key)]);
  const arranged = annotateLateArrivals(sortSteps(selected).map((step) => annotateFate(run, step)));
  if (arranged.some(({ isGuilty }) => isGuilty)) return arranged;
  // Without a message to blame, the wrong reply itself is marked as the root cause.
  const firstWrong = arranged.find(({ isWrong }) => isWrong);
  return arranged.map((step) => (step === firstWrong ? { ...step, isGuilty: true } : step));
}

/** Prefers the node's own calls. Failing that, and if the story shows no message at all, what it received. */
function quoteMessagesOfNode(run: Run, steps: readonly Step[], key?: string): readonly Step[] {
  const hasExternalCause = steps.some(({ role, isGuilty }) => role !== "answer" && isGuilty === true);
  if (hasExternalCause) return [];
  const calls = quoteCalls(run, steps, key);
  const showsNoMessage = calls.length === 0 && steps.every(({ to }) => to === undefined);
  return showsNoMessage ? quoteLastReceived(run, steps, key) : calls;
}

/** Quotes the calls to services and peers that nodes made while they prepared the story's replies. */
function quoteCalls(run: Run, steps: readonly Step[], key?: string): readonly Step[] {
  const replies = steps.filter(({ role }) => role === "answer");
  const wrong = replies.find(({ isWrong }) => isWrong);
  if (wrong === undefined) return [];
  // Without a key, the calls for the other replies would look just like those for the wrong one.
  const others = key === undefined ? [] : replies.filter((step) => step !== wrong);
  // If the story follows its data from a peer to the node, the services play no part in it.
  const forwarded = new Set(steps.flatMap((step) => listForwardedRequests(run, step)));
  const showsReplication = steps.some((step) => isReplicationTo(run, step, wrong.node, forwarded));
  const shownCalls = steps.flatMap(({ message: id }) => {
    const message = id === undefined ? undefined : run.messages.get(id);
    return (message && findServiceRequest(run, message)) ?? [];
  });
  const quoted: Step[] = [];
  for (const step of [wrong, ...others]) {
    if (step.operation === undefined) continue;
    const { request, reply } = exchangeOf(run, step.operation);
    if (request === undefined || reply === undefined) continue;
    let messages = findCalls(run, request, reply, key);
    if (showsReplication) messages = messages.filter(({ src }) => !isService(src));
    // If the explanation has picked the calls that matter for a correct reply, the others are noise.
    const picked = messages.filter((message) =>
      shownCalls.some((call) => call === findServiceRequest(run, message)),
    );
    if (step !== wrong && picked.length > 0) messages = picked;
    // The end of the list is the part that is kept.
    messages.sort((a, b) => rankMessage(run, a, shownCalls) - rankMessage(run, b, shownCalls));
    const limit = step === wrong ? MAX_MESSAGES_PER_WRONG_REPLY : MAX_MESSAGES_PER_OTHER_REPLY;
    for (const message of messages.slice(-limit)) quoted.push(quotedStep(run, message, key));
  }
  return quoted;
}

/** Returns the request of the service call that a message is part of. */
function findServiceRequest(run: Run, message: SendEvent): SendEvent | undefined {
  if (isService(message.dest)) return message;
  return isService(message.src) ? Journal.of(run).requestOf(message) : undefined;
}

/** A call about an entry that the story already shows says the most, and then an error. */
function rankMessage(run: Run, message: SendEvent, shownCalls: readonly SendEvent[]): number {
  const call = findServiceRequest(run, message);
  const isAboutShownEntry =
    call !== undefined && shownCalls.some((shown) => printServiceKey(shown) === printServiceKey(call));
  if (isAboutShownEntry) return 2;
  return containsError(message.body) ? 1 : 0;
}

function printServiceKey(call: SendEvent): string {
  return printExactJson(bodyField(call, "key") ?? null);
}

/** Returns the messages with which nodes passed on the request of a step's operation. */
function listForwardedRequests(run: Run, { operation }: Step): readonly SendEvent[] {
  const op = operation === undefined ? undefined : run.operationEvents.get(operation)?.op;
  const forwards = (op && findHandling(run, op)?.forwards) ?? [];
  return forwards.flatMap(({ request, firstAttempt }) => [request, firstAttempt]);
}

/** Whether a step is a peer's message to `node`, other than a client's request that the peer passed on. */
function isReplicationTo(
  run: Run,
  step: Step,
  node: string | undefined,
  forwarded: ReadonlySet<SendEvent>,
): boolean {
  const message = step.message === undefined ? undefined : run.messages.get(step.message);
  if (message === undefined || forwarded.has(message)) return false;
  return isBetweenNodes(message) && message.dest === node;
}

/** Finds the messages of the calls that a node completed between a request and its reply. */
function findCalls(run: Run, request: SendEvent, reply: SendEvent, key?: string): SendEvent[] {
  const journal = Journal.of(run);
  const end = journal.sendPosition(reply);
  // Kafka's keys are strings. There, the same digits as a number are more likely an offset.
  const keyAsSent = key !== undefined && mentions(request, key) ? key : Number(key);
  const isAboutKey = (message: SendEvent) => !key || mentions(message, key) || mentions(message, keyAsSent);

  const found: SendEvent[] = [];
  for (const call of journal.sentBetween(request.dest, journal.arrivalPosition(request), end)) {
    if (isClient(call.dest) || call.dest === call.src) continue;
    const result = journal.replyTo(call);
    const wasAnsweredInTime = result !== undefined && journal.arrivalPosition(result) <= end;
    if (!wasAnsweredInTime) continue;

    if (isService(call.dest)) {
      // The step of a service's reply repeats the request, so the request needs no step.
      const isForOtherKey = !!key && !mayConcernKey(run, printServiceKey(call), key);
      if (!isForOtherKey && !isUpdateForOtherRequest(run, call, request)) found.push(result);
    } else if (isAboutKey(call) || isAboutKey(result)) {
      found.push(call);
      // The peer's own calls are followed, but only one level deep.
      if (isClient(request.src)) found.push(...findCalls(run, call, result, key));
      if (hasFields(result)) found.push(result);
    }
  }
  return found;
}

/** A poll has nothing to store. So an update during a poll is put down to a send, if the node has one open. */
function isUpdateForOtherRequest(run: Run, call: SendEvent, request: SendEvent): boolean {
  if (typeOf(request) !== "poll" || typeOf(call) === "read") return false;
  const journal = Journal.of(run);
  const callPosition = journal.sendPosition(call);
  return journal.deliveriesBetween(call.src, 0, callPosition).some(({ message }) => {
    const reply = typeOf(message) === "send" ? journal.replyTo(message) : undefined;
    return reply !== undefined && callPosition < journal.sendPosition(reply);
  });
}

/** Quotes the last messages that peers sent to the node before its wrong reply. Gossip shows their state. */
function quoteLastReceived(run: Run, steps: readonly Step[], key?: string): readonly Step[] {
  const journal = Journal.of(run);
  const wrong = steps.find(({ isWrong }) => isWrong);
  if (wrong?.node === undefined) return [];
  const lastBySenderAndType = new Map<string, SendEvent>();
  for (const { message } of journal.deliveriesTo(wrong.node)) {
    const arrivalTime = run.deliveries.get(message.id);
    const arrivedEarlier = arrivalTime !== undefined && arrivalTime < wrong.at;
    if (arrivedEarlier && isBetweenNodes(message))
      lastBySenderAndType.set(`${message.src} ${typeOf(message)}`, message);
  }
  // Most requests about a key are for other clients, but the node may have reused an old reply.
  const isReplyAboutKey = (message: SendEvent) =>
    journal.requestOf(message) !== undefined && mentions(message, Number(key));
  return [...lastBySenderAndType.values()]
    .filter((message) => hasFields(message) && (!key || isReplyAboutKey(message)))
    .slice(-MAX_LAST_RECEIVED)
    .map((message) => quotedStep(run, message));
}

/** A message with nothing but a type, such as a bare acknowledgement, is not worth a step. */
function hasFields(message: SendEvent): boolean {
  return excerptBody(message).fields.length > 0;
}

/**
 * A call does not say for which client's request it was made. This returns a warning if one that
 * `completeSteps` added was made while the node also had another client's request open.
 */
export function warnOfOtherRequests(
  run: Run,
  completedSteps: readonly Step[],
  originalSteps: readonly Step[],
): readonly Phrase[] {
  const journal = Journal.of(run);
  const wrong = completedSteps.find(({ isWrong }) => isWrong);
  if (wrong?.operation === undefined) return [];
  const { node, client } = run.operationEvents.get(wrong.operation) ?? {};
  if (node === undefined) return [];

  const originalIds = new Set(originalSteps.map(({ message }) => message));
  const callPositions: TracePosition[] = [];
  for (const { message: id } of completedSteps) {
    if (id === undefined || originalIds.has(id)) continue;
    const added = run.messages.get(id);
    const call = added && journal.requestOf(added);
    if (call?.src === node) callPositions.push(journal.sendPosition(call));
  }
  if (callPositions.length === 0) return [];

  const isOtherRequestDuringCall = ({ message, position }: Delivery): boolean => {
    const isFromOtherClient = isClient(message.src) && message.src !== client;
    if (!isFromOtherClient) return false;
    const reply = journal.replyTo(message);
    if (reply === undefined) return false;
    return callPositions.some((call) => position < call && call < journal.sendPosition(reply));
  };
  return journal.deliveriesTo(node).some(isOtherRequestDuringCall)
    ? [phrase("detail-other-requests", { node })]
    : [];
}

/**
 * Lists a run's operations, messages and faults up to the failure, for the diagram of a whole run
 * (whole-run.ts). Each becomes a `Foldable`, so that fold-repeats.ts can merge its repeats into one step.
 */
import {
  exchangeOf,
  findDisturbance,
  fingerprintFields,
  involvesClient,
  isKvService,
  listFaults,
  MessageIndex,
  type OperationEvent,
  printEdn,
  type Run,
  type SendEvent,
  senderOf,
  typeOf,
} from "@gossip-glomers/trace";
import { isReadOnly } from "../evidence/operation-values.ts";
import type { Step, StepFields } from "../finding/story.ts";
import { phrase } from "../wording/phrase.ts";
import { compareMoments, type Moment } from "./arrange.ts";
import { nameSeries } from "./causal-past.ts";
import { listFaultSteps } from "./fault-steps.ts";
import { focusStep } from "./focus.ts";
import type { Foldable } from "./fold-repeats.ts";
import { quotedStep, repeatsRequest } from "./quoted-steps.ts";
import { cite, messageStep, replyStep, requestStep } from "./steps.ts";

/**
 * Returns the events in time order.
 *
 * @param end the story's last step
 * @param cited the finding's own steps, which are never folded
 * @param omitted the ids of the messages to leave out
 */
export function listRunEvents(
  run: Run,
  end: StepFields,
  cited: readonly Step[],
  omitted: ReadonlySet<number>,
): readonly Foldable[] {
  const isCited = (step: Step) => cited.some((other) => isSameFault(step, other));
  const faults = listFaultSteps(run, 0, end.at, listFaults(run)).filter((step) => !isCited(step));
  const events = [
    ...cited.map(toUnfoldable),
    ...listOperations(run, end, cited, omitted),
    ...listServerMessages(run, end, cited, omitted),
    ...faults.map(toUnfoldable),
  ];
  return events.sort((a, b) => a.at - b.at);
}

/** Lists the clients' requests and replies that `cited` does not already show. */
function listOperations(
  run: Run,
  end: StepFields,
  cited: readonly Step[],
  omitted: ReadonlySet<number>,
): readonly Foldable[] {
  const drawnIds = new Set(cited.map(({ message }) => message));
  const citedIndices = new Set(cited.map(({ operation }) => operation));
  const isDrawn = ({ message, operation }: Step): boolean =>
    message === undefined ? citedIndices.has(operation) : drawnIds.has(message);
  const needsStep = (step: Step): boolean => compareMoments(run, step, end) <= 0 && !isDrawn(step);
  const events: Foldable[] = [];
  let firstRequestId = Number.POSITIVE_INFINITY;
  for (const event of run.operationEvents.values()) {
    const { op, request } = event;
    if (op.type === "invoke" || request === undefined) continue;
    firstRequestId = Math.min(firstRequestId, request);
    if (omitted.has(request)) continue;
    const steps = [requestStep(run, op), replyStep(run, op)].filter(needsStep);
    for (const { message } of steps) drawnIds.add(message);
    // If the finding cites the reply, keep the request as a separate step to show when the operation began.
    if (citedIndices.has(op.index)) events.push(...steps.map(toUnfoldable));
    else if (!isIdleRead(run, event, end))
      events.push(
        ...joinRequestAndReply(run, event, steps).map((step) => toOperationFoldable(run, event, step)),
      );
  }
  // Sort before folding. Simultaneous operations may complete in any order, and a step can only absorb the
  // repeats that follow it.
  events.sort((a, b) => compareMoments(run, a.draw(), b.draw()));
  // Add the remaining client messages, such as the commit after a poll. Skip messages before the first
  // operation, because they belong to the setup.
  for (const message of run.messages.values()) {
    const { id } = message;
    if (!involvesClient(message) || id < firstRequestId || drawnIds.has(id)) continue;
    if (isSentAfter(run, message, end) || omitted.has(id)) continue;
    const draw = () => focusStep(run, messageStep(run, message), { on: "body" });
    events.push({ ...toFoldable(run, message), draw });
  }
  return events;
}

/**
 * Whether the diagram should omit this read. Final reads go to all nodes at once, and reads still pending at
 * the failure tell the user nothing. We omit a read if its node sends nothing before the failure, but always
 * keep reads to `end.node`.
 */
function isIdleRead(run: Run, { op }: OperationEvent, end: StepFields): boolean {
  const { request, reply } = exchangeOf(run, op.index);
  if (!isReadOnly(op) || request === undefined || request.dest === end.node) return false;
  if (reply === undefined || !isSentAfter(run, reply, end)) return false;
  const messageIndex = MessageIndex.of(run);
  const sent = messageIndex.sentBetween(
    request.dest,
    messageIndex.sendPosition(request),
    messageIndex.positionAt(end.at + 1),
  );
  return sent.every((message) => isSentAfter(run, message, end));
}

/**
 * Allows repeated reads to be folded into one step. Writes stay separate. If two writes shared a step, the
 * second write's messages would seem to come from the first write.
 */
function toOperationFoldable(run: Run, { op, node, client }: OperationEvent, step: Step): Foldable {
  const { request, reply } = exchangeOf(run, op.index);
  if (!isReadOnly(op) || request === undefined) return toUnfoldable(step);
  return {
    at: step.role === "request" ? request.at : step.at,
    series: `${node} ${describeContent(request)} ${step.role} ${step.phrase.id} ${step.node}`,
    // The content includes the reply, so equal requests fold only if their replies are equal.
    content: `${op.type} ${printEdn(op.value)} ${reply && describeContent(reply)}`,
    client,
    isInput: true,
    isRead: true,
    draw: () => step,
  };
}

function describeContent(message: SendEvent): string {
  return `${typeOf(message)} ${fingerprintFields(message)}`;
}

/** Merges a request and its reply into one step, unless the node sent or received anything in between. */
function joinRequestAndReply(run: Run, { op }: OperationEvent, steps: readonly Step[]): readonly Step[] {
  const { request, reply } = exchangeOf(run, op.index);
  const [asked, answered] = steps;
  if (request === undefined || reply === undefined || asked === undefined || answered?.message !== reply.id)
    return steps;
  const messageIndex = MessageIndex.of(run);
  const from = messageIndex.arrivalPosition(request) + 1;
  const to = messageIndex.sendPosition(reply) - 1;
  const isAtomic =
    senderOf(reply) === request.dest &&
    messageIndex.sentBetween(senderOf(reply), from, to).length === 0 &&
    messageIndex.deliveriesBetween(senderOf(reply), from, to).length === 0;
  if (!isAtomic) return steps;
  const both = phrase("step-and-reply", { step: asked.phrase, reply: answered.phrase });
  return [cite({ ...answered, phrase: both })];
}

/**
 * Lists the messages among nodes and services. Skips a service request if the step for its reply describes
 * the request too.
 */
function listServerMessages(
  run: Run,
  end: Moment,
  cited: readonly Step[],
  omitted: ReadonlySet<number>,
): readonly Foldable[] {
  const messageIndex = MessageIndex.of(run);
  const citedIds = new Set(cited.map(({ message }) => message));
  const events: Foldable[] = [];
  for (const message of run.messages.values()) {
    if (involvesClient(message) || isSentAfter(run, message, end) || citedIds.has(message.id)) continue;
    if (omitted.has(message.id)) continue;
    const reply = isKvService(message.dest) ? messageIndex.replyTo(message) : undefined;
    const isRepeatedByReply =
      reply !== undefined && !isSentAfter(run, reply, end) && repeatsRequest(run, reply);
    if (isRepeatedByReply && findDisturbance(run, message) === undefined) continue;
    events.push(toFoldable(run, message));
  }
  return events;
}

function toFoldable(run: Run, message: SendEvent): Foldable {
  const call = isKvService(message.src) ? MessageIndex.of(run).requestOf(message) : undefined;
  return {
    at: message.at,
    series: `${nameSeries(run, message)} ${call && typeOf(call)}`,
    content: `${fingerprintFields(message)} ${call && fingerprintFields(call)}`,
    messages: call === undefined ? [message] : [message, call],
    isInput: false,
    draw: () => ({ ...quotedStep(run, message), ...(call?.source && { source: call.source }) }),
  };
}

function toUnfoldable(step: Step): Foldable {
  return { at: step.at, series: null, content: "", isInput: step.to === undefined, draw: () => step };
}

function isSameFault(a: Step, b: Step): boolean {
  return a.role === b.role && a.at === b.at && a.node === b.node;
}

/** Compares by trace order too, because without latency many messages share the failure's timestamp. */
function isSentAfter(run: Run, { at, id }: SendEvent, end: Moment): boolean {
  return compareMoments(run, { at, message: id }, end) > 0;
}

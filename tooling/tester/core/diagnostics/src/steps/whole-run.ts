/**
 * Shows a small run in full: every operation, message and fault up to the failure, with repeats folded.
 *
 * Without a proven cause, any selection of steps is a guess, and may leave out the one message that matters. A small
 * run needs no selection.
 *
 * Invariant: every message between the setup and the failure is drawn or counted by exactly one step. A
 * service request and its reply share one step if the reply's wording already describes the request. The only
 * omitted messages are some client reads (see `isIdleRead`).
 */

import {
  exchangeOf,
  findDisturbance,
  fingerprintFields,
  involvesClient,
  isKvService,
  Journal,
  listFaults,
  type OperationEvent,
  printEdn,
  type Run,
  type SendEvent,
  senderOf,
  typeOf,
} from "@gossip-glomers/trace";
import { isReadOnly } from "../evidence/operation-values.ts";
import type { Finding } from "../finding/finding.ts";
import { hasProvenCause } from "../finding/proven-cause.ts";
import { renderStep, type Step, type StepFields } from "../finding/story.ts";
import { phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";
import { formatTime } from "../wording/time.ts";
import { addClause, annotateArrivals, compareMoments, type Moment, sortSteps } from "./arrange.ts";
import { nameSeries } from "./causal-past.ts";
import { listFaultSteps } from "./fault-steps.ts";
import { focusStep } from "./focus.ts";
import { type Fold, type Foldable, foldRepeats } from "./fold-repeats.ts";
import { findMessagesAboutOtherKeys } from "./other-keys.ts";
import { quotedStep, repeatsRequest } from "./quoted-steps.ts";
import { describeReusedId } from "./reused-ids.ts";
import { cite, messageStep, replyStep, requestStep } from "./steps.ts";

/**
 * The step limits. The full report's is higher, because a replicated system may go through several elections
 * before it fails.
 */
const MAX_STEPS_BY_VIEW = { screen: 24, "full-report": 64 };

export type StoryView = keyof typeof MAX_STEPS_BY_VIEW;

/** Longer traces are not expanded, because folding them would delay the report. */
const MAX_EVENTS = 20_000;

/** Returns the finding with the whole run as the steps of its story, or null if the run does not fit. */
export function expandToWholeRun(run: Run, finding: Finding, view: StoryView): Finding | null {
  return expand(run, finding, view, new Set());
}

/**
 * Like `expandToWholeRun`, for a shrunk run's short report. Omits messages that concern only other keys
 * (other-keys.ts), and the final phase's vain attempts to read an earlier write.
 */
export function expandAroundSubject(run: Run, finding: Finding): Finding | null {
  if (run.events.length > MAX_EVENTS) return null;
  const omitted = [...findMessagesAboutOtherKeys(run, finding.story), ...listRetryMessages(run, finding)];
  return expand(run, finding, "screen", new Set(omitted));
}

/**
 * If a write from before the final phase stays unread, returns the ids of the messages between the start of
 * that phase and the last read. They cannot explain the loss, because the first read already missed the write.
 * If that phase's own write is lost, returns those before the write.
 */
function listRetryMessages(run: Run, { story }: Finding): readonly number[] {
  const { id: headline } = story.phrases.headline;
  if (headline !== "final-key-empty" && headline !== "final-write-lost") return [];
  const first = [...run.operationEvents.values()].find(
    ({ op, request }) => op.final && request !== undefined,
  );
  const start = first?.request;
  const requests = story.steps.filter(({ role }) => role === "request");
  const write = requests.at(-2)?.message;
  const read = requests.at(-1)?.message;
  if (start === undefined || read === undefined) return [];
  const end = write !== undefined && write >= start ? write : read;
  return [...run.messages.values()].map(({ id }) => id).filter((id) => start <= id && id < end);
}

function expand(run: Run, finding: Finding, view: StoryView, omitted: ReadonlySet<number>): Finding | null {
  const { story } = finding;
  const end = sortSteps(run, story.steps).at(-1);
  if (end === undefined || run.events.length > MAX_EVENTS) return null;
  const cited = listCitedSteps(run, finding);
  const events = [
    ...cited.map(toUnfoldable),
    ...listOperations(run, end, cited, omitted),
    ...listServerMessages(run, end, cited, omitted),
    ...listFaultSteps(run, 0, end.at, listFaults(run))
      .filter((step) => !cited.some((other) => isSameFault(step, other)))
      .map(toUnfoldable),
  ];
  events.sort((a, b) => a.at - b.at);
  const folds = foldRepeats(events, MAX_STEPS_BY_VIEW[view]);
  if (folds === null) return null;
  const drawn = folds.map((fold) => ({ ...fold.first.draw(), fold }));
  const steps = annotateArrivals(run, sortSteps(run, drawn)).map(({ fold, ...step }) =>
    renderStep(run, appendRepeats(step, fold)),
  );
  const quotes = [
    ...story.phrases.quotes.filter(({ repeats }) => repeats !== "run"),
    ...describeReusedId(run, steps),
  ];
  const phrases = { ...story.phrases, quotes };
  return { ...finding, story: { ...story, steps, quotes: quotes.map((quote) => render(quote)), phrases } };
}

/**
 * Replaces the first finding's steps with the whole run, if that fits. A finding with a proven cause keeps
 * its own steps, which are more informative.
 */
export function preferWholeRun(run: Run, findings: readonly Finding[], view: StoryView): readonly Finding[] {
  const [first, ...others] = findings;
  return first === undefined || !isUnexplained(first)
    ? findings
    : [expandToWholeRun(run, first, view) ?? first, ...others];
}

/** Whether the finding is an error with messages in its diagram, but with no proven cause. */
export function isUnexplained(finding: Finding): boolean {
  const hasMessages = finding.story.steps.some(({ message }) => message !== undefined);
  return finding.severity === "error" && hasMessages && !hasProvenCause(finding);
}

/**
 * Returns the finding's steps that show the symptom, for reuse in the whole-run diagram. The steps keep their
 * wording and highlights. We remove `gives` and `takes`, because that diagram does not track which node holds
 * the value.
 */
function listCitedSteps(run: Run, { story, messages }: Finding): readonly Step[] {
  const steps: Step[] = [];
  for (const { sentence: _sentence, gives: _gives, takes: _takes, ...step } of story.steps) {
    const message = step.message === undefined ? undefined : run.messages.get(step.message);
    if (message === undefined || involvesClient(message)) steps.push(cite(step));
    else if (step.isWrong === true || step.isRootCause === true || messages.includes(message.id))
      steps.push(cite({ ...step, phrase: quotedStep(run, message).phrase }));
  }
  return steps;
}

function appendRepeats(step: Step, { first, repeats }: Fold): Step {
  const last = repeats.at(-1);
  if (last === undefined) return step;
  const otherClients: { client: string; count: number }[] = [];
  for (const [client, { length }] of Map.groupBy(repeats, (event) => event.client)) {
    if (client !== undefined && client !== first.client) otherClients.push({ client, count: length });
  }
  return addClause(step, "step-repeated", {
    count: repeats.length,
    until: last.at,
    isAtOnce: formatTime(last.at) === formatTime(step.at),
    hasOtherValues: repeats.some(({ content }) => content !== first.content),
    otherClients,
  });
}

/** Compares by trace order too, because without latency many messages share the failure's timestamp. */
function isSentAfter(run: Run, { at, id }: SendEvent, end: Moment): boolean {
  return compareMoments(run, { at, message: id }, end) > 0;
}

function isSameFault(a: Step, b: Step): boolean {
  return a.role === b.role && a.at === b.at && a.node === b.node;
}

function toUnfoldable(step: Step): Foldable {
  return { at: step.at, series: null, content: "", isInput: step.to === undefined, draw: () => step };
}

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
  const isMissing = (step: Step): boolean => compareMoments(run, step, end) <= 0 && !isDrawn(step);
  const events: Foldable[] = [];
  let firstRequest = Number.POSITIVE_INFINITY;
  for (const event of run.operationEvents.values()) {
    const { op, request } = event;
    if (op.type === "invoke" || request === undefined) continue;
    firstRequest = Math.min(firstRequest, request);
    if (omitted.has(request)) continue;
    const steps = [requestStep(run, op), replyStep(run, op)].filter(isMissing);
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
    if (!involvesClient(message) || id < firstRequest || drawnIds.has(id)) continue;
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
  const journal = Journal.of(run);
  const sent = journal.sentBetween(
    request.dest,
    journal.sendPosition(request),
    journal.positionAt(end.at + 1),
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
  const journal = Journal.of(run);
  const from = journal.arrivalPosition(request) + 1;
  const to = journal.sendPosition(reply) - 1;
  const isAtomic =
    senderOf(reply) === request.dest &&
    journal.sentBetween(senderOf(reply), from, to).length === 0 &&
    journal.deliveriesBetween(senderOf(reply), from, to).length === 0;
  if (!isAtomic) return steps;
  const both = phrase("step-and-reply", { step: asked.phrase, reply: answered.phrase });
  return [cite({ ...answered, phrase: both })];
}

function listServerMessages(
  run: Run,
  end: Moment,
  cited: readonly Step[],
  omitted: ReadonlySet<number>,
): readonly Foldable[] {
  const journal = Journal.of(run);
  const citedIds = new Set(cited.map(({ message }) => message));
  const events: Foldable[] = [];
  for (const message of run.messages.values()) {
    if (involvesClient(message) || isSentAfter(run, message, end) || citedIds.has(message.id)) continue;
    if (omitted.has(message.id)) continue;
    const reply = isKvService(message.dest) ? journal.replyTo(message) : undefined;
    const isRepeatedByReply =
      reply !== undefined && !isSentAfter(run, reply, end) && repeatsRequest(run, reply);
    if (isRepeatedByReply && findDisturbance(run, message) === undefined) continue;
    events.push(toFoldable(run, message));
  }
  return events;
}

function toFoldable(run: Run, message: SendEvent): Foldable {
  const call = isKvService(message.src) ? Journal.of(run).requestOf(message) : undefined;
  return {
    at: message.at,
    series: `${nameSeries(run, message)} ${call && typeOf(call)}`,
    content: `${fingerprintFields(message)} ${call && fingerprintFields(call)}`,
    messages: call === undefined ? [message] : [message, call],
    isInput: false,
    draw: () => ({ ...quotedStep(run, message), ...(call?.source && { source: call.source }) }),
  };
}

/**
 * Shows a small run in full: every operation, message and fault up to the failure, with repeats folded.
 *
 * Without a proven cause, any selection of steps is a guess, and may leave out the one message that matters. A small
 * run needs no selection.
 */
import {
  exchangeOf,
  findDisturbance,
  involvesClient,
  isKvService,
  Journal,
  listFaults,
  type OperationEvent,
  printEdn,
  type Run,
  type SendEvent,
} from "@gossip-glomers/history";
import { fingerprintFields } from "../evidence/message-body.ts";
import { isReadOnly } from "../evidence/operation-values.ts";
import { findInvocation } from "../evidence/operations.ts";
import { renderStep } from "../finding/build-findings.ts";
import { hasProvenCause } from "../finding/proven-cause.ts";
import type { Finding } from "../finding.ts";
import type { Step } from "../story.ts";
import { excerptBody } from "../wording/body-excerpt.ts";
import { phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";
import { annotateArrivals, compareMoments, type Moment, sortSteps } from "./arrange.ts";
import { nameSeries } from "./causal-past.ts";
import { faultSteps } from "./fault-steps.ts";
import { type Foldable, type FoldedStep, foldRepeats } from "./fold-repeats.ts";
import { quotedStep } from "./quoted-steps.ts";
import { describeReusedId } from "./reused-ids.ts";
import { messageStep, replyStep, requestStep } from "./steps.ts";

/** A full report has room for the several elections that a replicated system takes to fail. */
const MAX_STEPS_BY_VIEW = { screen: 24, "full-report": 64 };

export type StoryView = keyof typeof MAX_STEPS_BY_VIEW;

/** A longer trace is not searched for repeats, which would delay its report. */
const MAX_EVENTS = 20_000;

/**
 * Returns the finding with the whole run as the steps of its story, or null if the run does not fit.
 *
 * @param preferredSteps the room that the view has left. More repeats are folded to meet it, but nothing is left out.
 */
export function expandToWholeRun(
  run: Run,
  finding: Finding,
  view: StoryView = "screen",
  preferredSteps?: number,
): Finding | null {
  const { story } = finding;
  const end = sortSteps(run, story.steps).at(-1);
  if (end === undefined || run.events.length > MAX_EVENTS) return null;
  const cited = listCitedSteps(run, finding);
  const events = [
    ...cited.map(toUnfoldable),
    ...listOperations(run, end, cited),
    ...listServerMessages(run, end, cited),
    ...faultSteps(run, 0, end.at, listFaults(run))
      .filter((step) => !cited.some((other) => isSameFault(step, other)))
      .map(toUnfoldable),
  ];
  const folded = foldRepeats(
    events.sort((a, b) => a.at - b.at),
    MAX_STEPS_BY_VIEW[view],
    preferredSteps,
  );
  if (folded === null) return null;
  const steps = annotateArrivals(run, sortSteps(run, folded)).map((step) =>
    renderStep(run, appendRepeats(step)),
  );
  const quotes = [
    phrase("detail-whole-run"),
    ...story.phrases.quotes.filter(({ repeats }) => repeats !== "run"),
    ...describeReusedId(run, steps),
  ];
  const phrases = { ...story.phrases, quotes };
  return { ...finding, story: { ...story, steps, quotes: quotes.map((quote) => render(quote)), phrases } };
}

/**
 * Returns the findings of a run, the first with the whole run as its story if that fits. The steps of a proven cause
 * say more, and stay.
 */
export function preferWholeRun(
  run: Run,
  findings: readonly Finding[],
  view: StoryView,
  preferredSteps?: number,
): readonly Finding[] {
  const [first, ...others] = findings;
  return first === undefined || !isUnexplained(first)
    ? findings
    : [expandToWholeRun(run, first, view, preferredSteps) ?? first, ...others];
}

/** Whether a finding is an error that messages show, but whose cause the trace does not prove. */
export function isUnexplained(finding: Finding): boolean {
  const hasMessages = finding.story.steps.some(({ message }) => message !== undefined);
  return finding.severity === "error" && hasMessages && !hasProvenCause(finding);
}

/**
 * The steps that show the symptom keep their wording and their marks. They lose the marks of who has a value,
 * because the other messages would have none.
 */
function listCitedSteps(run: Run, { story, messages }: Finding): readonly Step[] {
  const steps: Step[] = [];
  for (const { sentence: _sentence, gives: _gives, takes: _takes, ...step } of story.steps) {
    const message = step.message === undefined ? undefined : run.messages.get(step.message);
    if (message === undefined || involvesClient(message)) steps.push(step);
    else if (step.isWrong === true || step.isGuilty === true || messages.includes(message.id))
      steps.push({ ...step, phrase: quotedStep(run, message).phrase });
  }
  return steps;
}

function appendRepeats({ repeats, ...step }: FoldedStep): Step {
  return repeats === undefined
    ? step
    : { ...step, phrase: phrase("step-repeated", { step: step.phrase, ...repeats }) };
}

/** Without latency, many messages follow the failure within its instant. */
function isSentAfter(run: Run, { at, id }: SendEvent, end: Moment): boolean {
  return compareMoments(run, { at, message: id }, end) > 0;
}

function isSameFault(a: Step, b: Step): boolean {
  return a.role === b.role && a.at === b.at && a.node === b.node;
}

function toUnfoldable(step: Step): Foldable {
  return { at: step.at, series: null, content: "", isInput: step.to === undefined, draw: () => [step] };
}

function listOperations(run: Run, end: Moment, cited: readonly Step[]): readonly Foldable[] {
  const citedIds = new Set(cited.map(({ message }) => message));
  const citedIndices = new Set(cited.map(({ operation }) => operation));
  const isCited = ({ message, operation }: Step): boolean =>
    citedIndices.has(operation) || (message !== undefined && citedIds.has(message));
  const isMissing = (step: Step): boolean => compareMoments(run, step, end) <= 0 && !isCited(step);
  const events: Foldable[] = [];
  const drawnIds = new Set<number | undefined>();
  for (const event of run.operationEvents.values()) {
    const { op, node, request, reply } = event;
    if (op.type === "invoke" || request === undefined) continue;
    drawnIds.add(request).add(reply);
    const invocation = findInvocation(run, op);
    if (invocation.time > end.at) continue;
    const steps = [requestStep(run, op), replyStep(run, op)].filter(isMissing);
    if (steps.length < 2) {
      events.push(...steps.map(toUnfoldable));
      continue;
    }
    events.push({
      at: invocation.time,
      series: `${node} ${op.f} ${printEdn(invocation.value)}`,
      content: `${op.type} ${printEdn(op.value)}`,
      isInput: true,
      isRead: isReadOnly(op),
      draw: () => joinRequestAndReply(run, event, steps),
    });
  }
  const firstRequest = Math.min(...[...drawnIds].filter((id) => id !== undefined));
  // An operation may make further calls, such as the commit after a poll. Those before the first are the setup.
  for (const message of run.messages.values()) {
    const { id } = message;
    if (!involvesClient(message) || id < firstRequest || drawnIds.has(id) || citedIds.has(id)) continue;
    if (isSentAfter(run, message, end)) continue;
    const quoted = phrase("step-sends-body", {
      from: message.src,
      to: message.dest,
      body: excerptBody(message),
    });
    events.push({ ...toFoldable(run, message), draw: () => [messageStep(run, message, { phrase: quoted })] });
  }
  return events;
}

/** One step is enough for both, unless the node sent or received anything in between. */
function joinRequestAndReply(run: Run, { op }: OperationEvent, steps: readonly Step[]): readonly Step[] {
  const { request, reply } = exchangeOf(run, op.index);
  const [asked, answered] = steps;
  if (request === undefined || reply === undefined || asked === undefined || answered === undefined)
    return steps;
  const journal = Journal.of(run);
  const from = journal.arrivalPosition(request) + 1;
  const to = journal.sendPosition(reply) - 1;
  const isAtomic =
    reply.src === request.dest &&
    journal.sentBetween(reply.src, from, to).length === 0 &&
    journal.deliveriesBetween(reply.src, from, to).length === 0;
  if (!isAtomic) return steps;
  return [{ ...answered, phrase: phrase("step-and-reply", { step: asked.phrase, reply: answered.phrase }) }];
}

function listServerMessages(run: Run, end: Moment, cited: readonly Step[]): readonly Foldable[] {
  const journal = Journal.of(run);
  const citedIds = new Set(cited.map(({ message }) => message));
  const events: Foldable[] = [];
  for (const message of run.messages.values()) {
    if (involvesClient(message) || isSentAfter(run, message, end) || citedIds.has(message.id)) continue;
    // The step of a service's reply repeats the request.
    const reply = isKvService(message.dest) ? journal.replyTo(message) : undefined;
    const isAnswered = reply !== undefined && !isSentAfter(run, reply, end);
    if (isAnswered && findDisturbance(run, message) === undefined) continue;
    events.push(toFoldable(run, message));
  }
  return events;
}

function toFoldable(run: Run, message: SendEvent): Foldable {
  const call = isKvService(message.src) ? Journal.of(run).requestOf(message) : undefined;
  return {
    at: message.at,
    series: nameSeries(run, message),
    content: `${fingerprintFields(message)} ${call && fingerprintFields(call)}`,
    isInput: false,
    draw: () => [{ ...quotedStep(run, message), ...(call?.source && { source: call.source }) }],
  };
}

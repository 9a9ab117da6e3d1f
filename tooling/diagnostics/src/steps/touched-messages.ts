/**
 * Shows the messages between nodes that faults lost, held back or repeated.
 *
 * The shrinker keeps only faults that a failure needs, so one of the messages that they touched is decisive. The
 * trace cannot tell which, so all that arrived are drawn if they fit. But an outage may touch hundreds. So those
 * of one type on one link form a group, the likeliest groups get a step, and a script's other messages are counted
 * beneath the story.
 */
import {
  type Fault,
  findDisturbance,
  groupBy,
  involvesClient,
  Journal,
  listTouchedMessages,
  type Nanoseconds,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/history";
import { REACTION_NS } from "../evidence/handler-exchanges.ts";
import type { Step } from "../story.ts";
import { excerptBody } from "../wording/body-excerpt.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { MAX_STEPS } from "./arrange.ts";
import { quotedStep } from "./quoted-steps.ts";

const MAX_DRAWN_GROUPS = 3;

/** The time from a story's first step to its last. */
export interface Span {
  readonly from: Nanoseconds;
  readonly to: Nanoseconds;
}

export function isScripted({ kind, startedBy }: Fault): boolean {
  return kind === "links" || startedBy?.isScripted === true;
}

/** Returns one step for each of a few groups that the story lacks, the likeliest to matter first. */
export function drawTouchedMessages(
  run: Run,
  faults: readonly Fault[],
  steps: readonly Step[],
  span: Span,
): readonly Step[] {
  const shown = new Set(steps.map(({ message }) => message));
  const isShown = ({ id }: SendEvent): boolean => shown.has(id);
  const drawn: Example[] = [];
  for (const fault of faults) {
    const touched = listCandidates(run, fault, span);
    const examples: Example[] = [];
    for (const group of groupBy(touched, (message) => identifyGroup(run, message)).values()) {
      if (group.some(isShown)) continue;
      const weighed = group.map((message) => ({ message, weight: weigh(run, message, span) }));
      examples.push(...weighed.sort(compareExamples).slice(0, 1));
    }
    // A fault on links has no step of its own, so a message must stand for it, however harmless that looks.
    const needsStep = "links" in fault && !touched.some(isShown);
    examples.sort(compareExamples);
    drawn.push(...examples.filter(({ weight }, index) => weight > 0 || (needsStep && index === 0)));
  }
  const likeliest = new Set(drawn.sort(compareExamples).map(({ message }) => message));
  return [...likeliest].slice(0, MAX_DRAWN_GROUPS).map((message) => quotedStep(run, message));
}

/** The message that stands for a group. */
interface Example {
  readonly message: SendEvent;
  readonly weight: number;
}

/** Among equals, the latest is the closest to the anomaly. */
function compareExamples(a: Example, b: Example): number {
  return b.weight - a.weight || b.message.id - a.message.id;
}

/** Keeps only the first step of each group. A handler may send the same again and again while a link is stalled. */
export function removeRepeatsOfGroups(run: Run, steps: readonly Step[]): readonly Step[] {
  const groups = groupBy(steps, (step) => {
    const message = step.message === undefined ? undefined : run.messages.get(step.message);
    const isTouched = message !== undefined && findDisturbance(run, message) !== undefined;
    return isTouched ? identifyGroup(run, message) : step;
  });
  return [...groups.values()].flatMap((group) => group.slice(0, 1));
}

/**
 * Returns steps for all late and repeated messages of a script that the story lacks, or none if they do not fit.
 * Messages that never arrived only show an outage, and would bury the story's own steps.
 */
export function drawLateArrivals(
  run: Run,
  faults: readonly Fault[],
  steps: readonly Step[],
  span: Span,
): readonly Step[] {
  const undrawn = listUndrawn(run, faults, steps, span);
  const arrived = undrawn.filter((message) => findReceiptTime(run, message) <= span.to);
  if (steps.length + arrived.length > MAX_STEPS) return [];
  return arrived.map((message) => quotedStep(run, message));
}

function listUndrawn(
  run: Run,
  faults: readonly Fault[],
  steps: readonly Step[],
  span: Span,
): readonly SendEvent[] {
  const shown = new Set(steps.map(({ message }) => message));
  const touched = new Set(faults.filter(isScripted).flatMap((fault) => listCandidates(run, fault, span)));
  return [...touched].filter(({ id }) => !shown.has(id));
}

/** Returns Infinity if the message was never received. */
function findReceiptTime(run: Run, message: SendEvent): Nanoseconds {
  return findDisturbance(run, message)?.receivedAt ?? Number.POSITIVE_INFINITY;
}

/** Counts the messages that a script's faults touched and that have no step, in one line for each kind of harm. */
export function quoteTouchedMessages(
  run: Run,
  faults: readonly Fault[],
  steps: readonly Step[],
  span: Span,
): readonly Phrase[] {
  const undrawn = listUndrawn(run, faults, steps, span);
  const quotes: Phrase[] = [];
  for (const [kind, messages] of groupBy(undrawn, (message) => findDisturbance(run, message)?.kind)) {
    if (kind === undefined) continue;
    const groups = [...groupBy(messages, typeOf)].map(([type, ofType]) => ({
      type,
      count: ofType.length,
      links: [...new Set(ofType.map(({ src, dest }) => `${src}→${dest}`))],
    }));
    // Heartbeats are the most frequent, and the least likely to matter.
    groups.sort((a, b) => a.count - b.count);
    const maxAge = messages.reduce((max, message) => Math.max(max, measureAge(run, message)), 0);
    quotes.push(phrase("detail-touched-messages", { kind, groups, maxAge }));
  }
  return quotes;
}

/** A random fault may have nothing to do with the failure, so only its arrivals during the story count. */
function listCandidates(run: Run, fault: Fault, span: Span): readonly SendEvent[] {
  const isFromScript = isScripted(fault);
  if (!isFromScript && fault.kind !== "straggle") return [];
  return listTouchedMessages(run, fault).filter((message) => {
    const disturbance = involvesClient(message) ? undefined : findDisturbance(run, message);
    if (disturbance === undefined || message.at > span.to) return false;
    const { receivedAt } = disturbance;
    return isFromScript || (receivedAt !== null && span.from <= receivedAt && receivedAt <= span.to);
  });
}

function identifyGroup(run: Run, message: SendEvent): string {
  return `${message.src} ${message.dest} ${typeOf(message)} ${findDisturbance(run, message)?.kind}`;
}

/** Returns 0 if the message was never received. */
function measureAge(run: Run, message: SendEvent): Nanoseconds {
  return (findDisturbance(run, message)?.receivedAt ?? message.at) - message.at;
}

/**
 * Rates how likely a message is to matter, without knowing the protocol. An old message that made its receiver
 * send something is the likeliest. Next is an old one with content. One that had not arrived gets 0: if it
 * carried a write that the story is about, handler-steps.ts shows it.
 */
function weigh(run: Run, message: SendEvent, span: Span): number {
  const receivedAt = findReceiptTime(run, message);
  if (receivedAt > span.to) return 0;
  if (hasProvokedMessage(run, message, receivedAt)) return 2;
  return excerptBody(message).fields.length > 0 ? 1 : 0;
}

/** Whether the receiver's next act after this arrival was to send, and not to receive again. */
function hasProvokedMessage(run: Run, message: SendEvent, receivedAt: Nanoseconds): boolean {
  const journal = Journal.of(run);
  const end = journal.positionAt(receivedAt + REACTION_NS);
  const inputs = journal.deliveriesBetween(message.dest, journal.positionAt(receivedAt), end);
  const index = inputs.findLastIndex((input) => input.message === message);
  const arrival = inputs[index];
  if (arrival === undefined) return false;
  return (
    journal.sentBetween(message.dest, arrival.position, inputs[index + 1]?.position ?? end - 1).length > 0
  );
}

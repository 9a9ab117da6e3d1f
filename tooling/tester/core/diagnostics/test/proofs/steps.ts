/** Verifies the steps of a story: their words, their order, and the nodes that they mark as holders. */

import type { Nanoseconds } from "@gossip-glomers/trace";
import type { StoryStep } from "../../src/finding/story.ts";
import { type Params, type Phrase, type PhraseId, unnest } from "../../src/wording/phrase.ts";
import { CONCURRENCY_WORDING } from "../../src/wording/phrases/concurrency.ts";
import { areClausesTrue } from "./messages.ts";
import {
  carriersTo,
  hadValue,
  hasType,
  isClient,
  isOnLink,
  listCompletions,
  type RawMessage,
  type RawTrace,
  wasDelivered,
} from "./raw-trace.ts";
import { agreesWithMessage } from "./step-values.ts";

/**
 * Phrases about something that did not happen. Add any new phrase of this kind here, unless it describes a
 * reply.
 */
const SILENCE_PHRASES: ReadonlySet<PhraseId> = new Set([
  "step-no-reply",
  "step-no-reply-to-follow-up",
  "step-still-silent",
  "step-gives-up",
]);

/** Returns a line for each false statement in the steps of one story. */
export function verifySteps(steps: readonly StoryStep[], raw: RawTrace): readonly string[] {
  const falseSteps = steps.filter((step) => !isTrueStep(step, raw));
  return [
    ...falseSteps.map(({ sentence }) => `False step: ${sentence}`),
    ...verifyOrder(steps, raw),
    ...verifyHolders(steps, raw),
  ];
}

/** Steps of one instant must be in the order of the trace. */
function verifyOrder(steps: readonly StoryStep[], raw: RawTrace): readonly string[] {
  const problems: string[] = [];
  let latest = { at: Number.NEGATIVE_INFINITY, position: -1 };
  for (const step of steps) {
    const position = findPosition(step, raw) ?? latest.position;
    if (step.at < latest.at || position < latest.position) problems.push(`Out of order: ${step.sentence}`);
    latest = { at: step.at, position };
  }
  return problems;
}

/**
 * Returns a step's position in the trace. A printed line that is not a message appears there as a fault. If
 * several faults are simultaneous, any could match, so use the last.
 */
function findPosition({ message, phrase, node, at }: StoryStep, raw: RawTrace): number | undefined {
  if (phrase.id !== "step-prints") return raw.messages.find(({ id }) => id === message)?.sendPosition;
  return raw.events.findLastIndex(
    (event) => event.kind === "fault" && event.node === node && event.at === at,
  );
}

function isTrueStep(step: StoryStep, raw: RawTrace): boolean {
  const phrase = withoutDeliveryNotes(
    step.phrase.id === "step-repeated" ? unnest(step.phrase.params.step) : step.phrase,
  );
  if (phrase.id === "step-no-reply" && !phrase.params.isLate && wasEverAnswered(step, raw)) return false;
  if (phrase.id === "step-throws") return hasThrown(raw, phrase.params.node, step.at);
  if (step.role === "silence") return canDescribeSilence(phrase);

  const message = raw.messages.find(({ id }) => id === step.message);
  if (message !== undefined && !agreesWithMessage(step.phrase, message)) return false;
  if (message !== undefined && step.to !== undefined) {
    if (wasDelivered(message) !== (step.role === "told") || !areClausesTrue(step.phrase, message, raw))
      return false;
  }
  switch (phrase.id) {
    case "step-rejects":
      return !/_ok$/.test(message?.body.type);
    case "step-sends-without":
      return message !== undefined && omitsValue(message, phrase.params, raw);
    default:
      return true;
  }
}

function hasThrown(raw: RawTrace, node: string, at: Nanoseconds): boolean {
  return raw.events.some(
    (event) => event.kind === "log" && event.node === node && event.at === at && event.thrown !== undefined,
  );
}

function wasEverAnswered({ operation }: StoryStep, raw: RawTrace): boolean {
  const completion = listCompletions(raw).find(({ op }) => op.index === operation);
  const request = raw.messages.find(({ id }) => id === completion?.request);
  if (request === undefined) return false;
  const faults = raw.events.flatMap((event) => (event.kind === "fault" ? event.fault : []));
  return (
    raw.replyTo(request) !== undefined ||
    faults.some(
      (fault) =>
        fault.fault === "late-reply" && fault.client === request.src && fault.request === request.body.msg_id,
    )
  );
}

/**
 * Whether a step with the role `silence` may use this phrase. Concurrency steps have that role too, because
 * no message shows what a goroutine does.
 */
function canDescribeSilence({ id }: Phrase): boolean {
  return SILENCE_PHRASES.has(id) || id in CONCURRENCY_WORDING;
}

/** "n0 sends n1 a gossip without 5", which implies that n0 had 5 by then, and that the message had room for it. */
function omitsValue(message: RawMessage, params: Params["step-sends-without"], raw: RawTrace): boolean {
  const { from, to, type, value } = params;
  if (!isOnLink(message, from, to) || !hasType(message, type)) return false;
  const hasRoom =
    message.values.length === 0 ||
    raw.messages.some((other) => hasType(other, type) && other.values.length > 1);
  return hasRoom && hadValue(raw, from, value, message.sendPosition) && !message.values.includes(value);
}

/** Unwraps a step such as "n0 sends the value to n1, but the message is lost". */
export function withoutDeliveryNotes(phrase: Phrase): Phrase {
  switch (phrase.id) {
    case "step-but-lost":
    case "step-but-late":
    case "step-but-never-arrives":
    case "step-arriving-at":
    case "step-overtaken":
    case "step-with-msg-id":
    case "step-with-outcome":
      return withoutDeliveryNotes(unnest(phrase.params.step));
    default:
      return phrase;
  }
}

/**
 * A diagram marks a node as a holder of the story's value once a step that `gives` it the value has arrived.
 * At each step, the marked nodes must be exactly those that have received the value in the trace.
 */
function verifyHolders(steps: readonly StoryStep[], raw: RawTrace): readonly string[] {
  const write = steps.map(({ phrase }) => phrase).find((phrase) => phrase.id === "step-gives-value");
  const marksHolders = steps.some(({ gives = [] }) => gives.length > 0);
  if (write === undefined || !marksHolders) return [];
  const value = Number(write.params.value.edn);
  const nodes = steps.flatMap(({ node, to }) => [node, to]).filter((node) => node !== undefined);

  const problems: string[] = [];
  for (const node of new Set(nodes)) {
    const receivedAt = findFirstReceiptTime(raw, node, value);
    for (const [index, step] of steps.entries()) {
      // Times cannot order a receipt and a step of the same instant, so the node may be marked or not.
      if (receivedAt === step.at) continue;
      const holdsValue = receivedAt !== undefined && receivedAt < step.at;
      const isMarked = steps.slice(0, index).some((earlier) => hasGivenValue(earlier, node, step.at));
      if (isMarked !== holdsValue) {
        problems.push(`Whether ${node} has ${value} is marked wrongly at: ${step.sentence}`);
      }
    }
  }
  return problems;
}

function hasGivenValue({ at, arrives = at, gives = [] }: StoryStep, node: string, by: Nanoseconds): boolean {
  return gives.includes(node) && arrives <= by;
}

/** A client's request counts from the time it is sent, because its step has no arrival time. */
function findFirstReceiptTime(raw: RawTrace, node: string, value: number): Nanoseconds | undefined {
  const times = carriersTo(raw, node)
    .filter(({ values }) => values.includes(value))
    .map(({ src, sendPosition, arrivalPosition }) =>
      raw.timeAt(isClient(src) ? sendPosition : arrivalPosition),
    );
  return times.length === 0 ? undefined : Math.min(...times);
}

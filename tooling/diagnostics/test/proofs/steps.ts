/** Verifies the steps that state more than that a message was sent. */
import type { StoryStep } from "../../src/story.ts";
import type { Phrase } from "../../src/wording/phrase.ts";
import { carriersTo, hadValue, isClient, isOnLink, NEVER, type RawTrace, toJson } from "./raw-trace.ts";

/** Returns a line for each false statement in the steps of one story. */
export function verifySteps(steps: readonly StoryStep[], raw: RawTrace): readonly string[] {
  const falseSteps = steps.filter((step) => !isTrueStep(step, raw));
  return [...falseSteps.map(({ sentence }) => `False step: ${sentence}`), ...verifyHolders(steps, raw)];
}

function isTrueStep(step: StoryStep, raw: RawTrace): boolean {
  // Each workload has its own phrases for replies, so this looks at the sentence as a reader would.
  if (step.role === "silence" && /^\w+ (answers|confirms)\b/.test(step.sentence)) return false;

  const phrase = withoutDeliveryNotes(step.phrase);
  const message = raw.messages.find(({ id }) => id === step.message);
  if (phrase.id === "step-may-carry-value") {
    const { from, to, type, value, isString } = phrase.params;
    if (message === undefined || !isOnLink(message, from, to) || (message.body.type ?? "") !== type)
      return false;
    return toJson(message.body).includes(`"${value}"`) === isString;
  }
  if (phrase.id === "step-sends-without") {
    const { from, to, type, value } = phrase.params;
    if (message === undefined || !isOnLink(message, from, to) || message.body.type !== type) return false;
    return !message.values.includes(value) && hadValue(raw, from, value, message.sent);
  }
  return true;
}

/** Unwraps a step such as "n0 tells n1, but the message is lost". */
export function withoutDeliveryNotes(phrase: Phrase): Phrase {
  switch (phrase.id) {
    case "step-but-lost":
    case "step-but-late":
    case "step-arriving-at":
    case "step-overtaken":
      return withoutDeliveryNotes(phrase.params.step);
    default:
      return phrase;
  }
}

/** At each step, the nodes that earlier steps marked with `gives` must be those that have the story's value. */
function verifyHolders(steps: readonly StoryStep[], raw: RawTrace): readonly string[] {
  const write = steps.map(({ phrase }) => phrase).find((phrase) => phrase.id === "step-gives-value");
  if (write === undefined || !steps.some(({ gives = [] }) => gives.length > 0)) return [];
  const value = Number(write.params.value.edn);

  const problems: string[] = [];
  for (const node of new Set(steps.flatMap(({ node = "", to = "" }) => [node, to]))) {
    const heldSince = findFirstReceiptTime(raw, node, value);
    let markedSince = Number.POSITIVE_INFINITY;
    for (const { sentence, at, arrives = at, gives = [] } of steps) {
      const isMarked = markedSince <= at;
      if (isMarked ? heldSince > at : heldSince < at)
        problems.push(`Whether ${node} has ${value} is marked wrongly at: ${sentence}`);
      if (gives.includes(node)) markedSince = Math.min(markedSince, arrives);
    }
  }
  return problems;
}

/** A client's request counts from the time it is sent, because its step has no arrival time. */
function findFirstReceiptTime(raw: RawTrace, node: string, value: number): number {
  const times = carriersTo(raw, node, NEVER)
    .filter(({ values }) => values.includes(value))
    .map(({ src, sent, arrived }) => raw.timeAt(isClient(src) ? sent : arrived));
  return Math.min(...times);
}

/** Arrange. */
import type { Step } from "../story.ts";
import { phrase } from "../wording/phrase.ts";

/** Steps in the order in which they happened. Without latency many have the same time; then the ids of messages tell which was first. */
export function sortSteps(steps: readonly Step[]): readonly Step[] {
  const turnOf = ({ message = Number.MAX_VALUE }: Step): number => message;
  return steps.toSorted((one, other) => one.at - other.at || turnOf(one) - turnOf(other));
}

/** Messages stand where they were sent. That misleads if the receiver does something else of the story before one arrives. */
export function annotateLateArrivals(steps: readonly Step[]): readonly Step[] {
  return steps.map((step, place) => {
    const { to, arrives = 0, phrase: sentence } = step;
    const later = to === undefined ? [] : steps.slice(place + 1);
    if (later.some((next) => next.node === to && next.role !== "request" && next.at < arrives))
      return { ...step, phrase: phrase("step-arriving-at", { step: sentence, at: arrives }) };
    const isOvertaken = later.some((next) => next.to === to && (next.arrives ?? arrives) < arrives);
    return isOvertaken ? { ...step, phrase: phrase("step-overtaken", { step: sentence }) } : step;
  });
}

const MOST_STEPS = 12;

/** As many steps as a story has room for, one for each message or operation. What comes first counts most. */
export function selectSteps(steps: readonly Step[]): readonly Step[] {
  const once = new Map<number | string, Step>();
  for (const step of steps) {
    const { message, operation, phrase: sentence } = step;
    // Messages and operations are both counted from 0.
    const identity =
      message ?? (operation === undefined ? JSON.stringify(sentence) : `operation ${operation}`);
    once.set(identity, { ...step, ...once.get(identity) });
  }
  return [...once.values()].slice(0, MOST_STEPS);
}

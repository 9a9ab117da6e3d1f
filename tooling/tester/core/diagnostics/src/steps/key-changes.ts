/**
 * Finds the updates to a service key between the story's steps about that key. Without them, a story could
 * show two successful cas from 10 to 11 in a row, as if the service were broken.
 */
import type { Run } from "@gossip-glomers/trace";
import { findServiceCall, listChangesBefore, type ServiceCall } from "../evidence/service-calls.ts";
import type { Step } from "../finding/story.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { findStepMessage, MAX_STEPS } from "./arrange.ts";
import { quotedStep } from "./quoted-steps.ts";

/** Above this limit, the report shows only a count. Drawing every change would bury the other steps. */
const MAX_DRAWN_CHANGES = 2;

/** Adds all of the changes, or none. */
export function addKeyChanges(run: Run, steps: readonly Step[], key?: string): readonly Step[] {
  const changes = listUndrawnChanges(run, steps);
  if (changes.length > Math.min(MAX_DRAWN_CHANGES, MAX_STEPS - steps.length)) return steps;
  return [...steps, ...changes.map(({ reply }) => quotedStep(run, reply, key))];
}

export function quoteUndrawnChanges(run: Run, steps: readonly Step[]): readonly Phrase[] {
  const changesByKey = Map.groupBy(listUndrawnChanges(run, steps), ({ key }) => key);
  return [...changesByKey].map(([json, { length }]) =>
    phrase("detail-undrawn-changes", { serviceKey: { json }, count: length }),
  );
}

function listUndrawnChanges(run: Run, steps: readonly Step[]): readonly ServiceCall[] {
  const drawn = steps.flatMap((step) => findServiceCall(run, findStepMessage(run, step)) ?? []);
  drawn.sort((a, b) => a.reply.id - b.reply.id);
  return drawn.flatMap((call, index) => {
    const previous = drawn
      .slice(0, index)
      .findLast(({ service, key }) => service === call.service && key === call.key);
    return previous === undefined ? [] : listChangesBefore(call, previous);
  });
}

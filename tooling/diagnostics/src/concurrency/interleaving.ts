/**
 * Finds the preemption that has interleaved the requests of an anomaly.
 *
 * Goroutines are preempted all the time, so a preemption alone says nothing. It is relevant only if the story of
 * the anomaly shows a message whose handler took part in it: the preempted handler, or an *overtaker*, which is a
 * handler that ran during the pause.
 */

import {
  type Nanoseconds,
  type Preemption,
  perRun,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/history";
import type { Story } from "../finding/story.ts";

export interface NodePreemption extends Preemption {
  readonly node: string;
  readonly start: Nanoseconds;
  readonly end: Nanoseconds;
}

/** A preemption during which other handlers ran, and its relation to a story. */
export interface Interleaving {
  readonly preemption: NodePreemption;
  /** Whether the story shows the message that the preempted goroutine was handling. */
  readonly isHandlerShown: boolean;
  /** Whether the story shows the message of an overtaker. */
  readonly isOvertakerShown: boolean;
  /** The first overtaker's message in the story that may have changed the node's state. */
  readonly overtakingUpdate: SendEvent | undefined;
}

/** A handler of these requests may take the lock, but does not invalidate what another goroutine has read. */
const READ_TYPES: ReadonlySet<string> = new Set(["read", "poll", "list_committed_offsets"]);

/** The ways in which an interleaving can be relevant to a story, from the strongest evidence to the weakest. */
const RELEVANCE_TESTS: readonly ((interleaving: Interleaving) => boolean)[] = [
  // The anomaly is between the two handlers, and one of them was between two critical sections.
  (interleaving) => isInGap(interleaving) && showsBothHandlers(interleaving),
  showsBothHandlers,
  // An update in the story ran during a likely check-then-act, perhaps in a background goroutine.
  isUpdateInForwardGap,
  // A handler was between two critical sections, and the story shows only one side.
  (interleaving) => isInGap(interleaving) && isHandler(interleaving) && showsEitherHandler(interleaving),
  // An update in the story ran between two iterations of a background loop.
  (interleaving) => isInGap(interleaving) && interleaving.overtakingUpdate !== undefined,
];

/** Lists the preemptions of all nodes. An event reports a preemption afterwards, so the times are derived. */
export const listPreemptions: (run: Run) => readonly NodePreemption[] = perRun((run) =>
  run.events.flatMap((event) => {
    if (event.kind !== "preempt") return [];
    const { node, at, preemption } = event;
    const start = at - preemption.age;
    return [{ ...preemption, node, start, end: start + preemption.duration }];
  }),
);

/** Returns the earliest of the interleavings that are most relevant to the story, if any is relevant. */
export function findInterleaving(run: Run, story: Story): Interleaving | undefined {
  const shownMessages = collectShownMessages(run, story);
  const interleavings = listPreemptions(run)
    .filter(({ overtakenBy }) => overtakenBy.length > 0)
    .map((preemption) => relateToStory(run, preemption, shownMessages));
  for (const isRelevant of RELEVANCE_TESTS) {
    const interleaving = interleavings.find(isRelevant);
    if (interleaving !== undefined) return interleaving;
  }
  // If lock gaps are unknown, the candidates cannot be ranked, so accept only a unique one.
  const candidates = interleavings.filter((each) => each.preemption.mayBeInGap && each.overtakingUpdate);
  return candidates.length === 1 ? candidates[0] : undefined;
}

function collectShownMessages(run: Run, { steps }: Story): ReadonlySet<number> {
  const messages = new Set<number>();
  for (const { message, operation } of steps) {
    if (message !== undefined) messages.add(message);
    // Add the request too, because it identifies the handler and the story may show only the reply.
    const request = operation === undefined ? undefined : run.operationEvents.get(operation)?.request;
    if (request !== undefined) messages.add(request);
  }
  return messages;
}

function relateToStory(
  run: Run,
  preemption: NodePreemption,
  shownMessages: ReadonlySet<number>,
): Interleaving {
  const { message, overtakenBy } = preemption;
  const shownOvertakers = overtakenBy
    .filter((id) => shownMessages.has(id))
    .flatMap((id) => run.messages.get(id) ?? []);
  return {
    preemption,
    isHandlerShown: message !== null && shownMessages.has(message),
    isOvertakerShown: shownOvertakers.length > 0,
    overtakingUpdate: shownOvertakers.find((overtaker) => !READ_TYPES.has(typeOf(overtaker))),
  };
}

function showsBothHandlers({ isHandlerShown, isOvertakerShown }: Interleaving): boolean {
  return isHandlerShown && isOvertakerShown;
}

function showsEitherHandler({ isHandlerShown, isOvertakerShown }: Interleaving): boolean {
  return isHandlerShown || isOvertakerShown;
}

function isHandler({ preemption }: Interleaving): boolean {
  return preemption.message !== null;
}

function isInGap({ preemption }: Interleaving): boolean {
  return preemption.gap !== null;
}

/**
 * Whether an update of the story ran between an Unlock and a Lock further down in the code. A gap that leads back
 * to an earlier line usually lies between two iterations of a loop, and is harmless.
 */
export function isUpdateInForwardGap({ preemption: { gap }, overtakingUpdate }: Interleaving): boolean {
  if (gap === null || overtakingUpdate === undefined) return false;
  // Compare call sites, because helpers can be declared in any order.
  const from = gap.unlockCaller ?? gap.unlock;
  const to = gap.lockCaller ?? gap.lock;
  if (from.file !== to.file) return false;
  // Two calls can share a line, as in `s.set(s.get() + 1)`.
  const areBothCalls = gap.unlockCaller !== undefined && gap.lockCaller !== undefined;
  return areBothCalls ? from.line <= to.line : from.line < to.line;
}

/**
 * Finds the preemption that caused an anomaly's requests to interleave.
 *
 * Goroutines are preempted all the time, so a preemption alone says nothing. We call the handlers that ran
 * during the pause *overtakers*. A preemption is relevant only if the paused handler or an overtaker was
 * handling a message from the anomaly's story.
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

/** A preemption that let other handlers run. Also records which of the handlers appear in the story. */
export interface Interleaving {
  readonly preemption: NodePreemption;
  /** Whether the story shows the message that the preempted goroutine was handling. */
  readonly isHandlerShown: boolean;
  /** Whether the story shows a message that was handled during the pause. */
  readonly isOvertakerShown: boolean;
  /** The first story message that was handled during the pause and may have changed the node's state. */
  readonly overtakingUpdate: SendEvent | undefined;
}

/**
 * Read-only request types. Their handlers may take the lock, but cannot make another goroutine's data stale.
 */
const READ_TYPES: ReadonlySet<string> = new Set(["read", "poll", "list_committed_offsets"]);

/** The ways in which an interleaving can be relevant to a story, from the strongest evidence to the weakest. */
const RELEVANCE_TESTS: readonly ((interleaving: Interleaving) => boolean)[] = [
  // The pause fell between two critical sections, and the story shows both the paused handler and an
  // overtaker.
  (interleaving) => isInGap(interleaving) && showsBothHandlers(interleaving),
  showsBothHandlers,
  // A goroutine probably paused between checking some state and acting on it, and an update from the story
  // ran in between. This also covers background goroutines.
  isUpdateInForwardGap,
  // A handler paused between two critical sections. The story shows that handler or an overtaker, but not
  // both.
  (interleaving) => isInGap(interleaving) && isHandler(interleaving) && showsEitherHandler(interleaving),
  // An update in the story ran between two iterations of a background loop.
  (interleaving) => isInGap(interleaving) && interleaving.overtakingUpdate !== undefined,
];

/**
 * Lists the preemptions of all nodes. The trace records a preemption after the fact, so its start is computed
 * from `age`.
 */
export const listPreemptions: (run: Run) => readonly NodePreemption[] = perRun((run) =>
  run.events.flatMap((event) => {
    if (event.kind !== "preempt") return [];
    const { node, at, preemption } = event;
    const start = at - preemption.age;
    return [{ ...preemption, node, start, end: start + preemption.duration }];
  }),
);

/** Returns the interleaving that is most relevant to the story, if any. In a tie, the earliest wins. */
export function findInterleaving(run: Run, story: Story): Interleaving | undefined {
  const shownMessages = collectShownMessages(run, story);
  const interleavings = listPreemptions(run)
    .filter(({ overtakenBy }) => overtakenBy.length > 0)
    .map((preemption) => relateToStory(run, preemption, shownMessages));
  for (const isRelevant of RELEVANCE_TESTS) {
    const interleaving = interleavings.find(isRelevant);
    if (interleaving !== undefined) return interleaving;
  }
  // Some preemptions do not record whether they fell between two critical sections. We cannot rank these, so
  // accept one only if it is the sole candidate.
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
 * Whether an update in the story ran while a goroutine was paused between an Unlock and a Lock. The Lock must
 * be further down in the source. A Lock on an earlier line usually just starts the next loop iteration, and
 * is harmless.
 */
export function isUpdateInForwardGap({ preemption: { gap }, overtakingUpdate }: Interleaving): boolean {
  if (gap === null || overtakingUpdate === undefined) return false;
  // If Unlock or Lock is inside a helper, use the line that calls the helper. Helpers can be declared in any
  // order.
  const from = gap.unlockCaller ?? gap.unlock;
  const to = gap.lockCaller ?? gap.lock;
  if (from.file !== to.file) return false;
  // Two calls can share a line, as in `s.set(s.get() + 1)`.
  const areBothCalls = gap.unlockCaller !== undefined && gap.lockCaller !== undefined;
  return areBothCalls ? from.line <= to.line : from.line < to.line;
}

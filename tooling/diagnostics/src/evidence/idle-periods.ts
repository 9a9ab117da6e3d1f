/**
 * Evidence that a node has no working timer: it is silent while it gets no input, and sends only after input.
 *
 * A typical cause is a gossip timer that is checked only in the loop that blocks on stdin. Such a node works
 * while clients keep it busy, and keeps its last values to itself once they stop.
 */
import {
  isBetweenNodes,
  type Journal,
  type Nanoseconds,
  type SendEvent,
  type TracePosition,
} from "@gossip-glomers/history";

/** A message that is sent within this time of an arrival may be a reaction to it. */
export const MAX_REACTION_NS: Nanoseconds = 1e8;

/** A real gossip timer would have fired within this time. */
const MIN_IDLE_NS: Nanoseconds = 1e9;

/** Fewer messages may all follow an arrival by chance. */
const MIN_MESSAGES = 5;

export interface IdlePeriod {
  /** The arrival that ended it. */
  readonly end: TracePosition;
  readonly duration: Nanoseconds;
}

/** Finds the first long time after `since` in which the node neither received nor sent anything. */
export function findIdlePeriod(journal: Journal, node: string, since: TracePosition): IdlePeriod | undefined {
  let previous = since;
  for (const { position } of journal.deliveriesTo(node)) {
    if (position <= since) continue;
    const lastSentAt = journal.sentBetween(node, previous, position).at(-1)?.at ?? 0;
    const duration = journal.timeAt(position) - Math.max(journal.timeAt(previous), lastSentAt);
    if (duration >= MIN_IDLE_NS) return { end: position, duration };
    previous = position;
  }
  return undefined;
}

/** Whether every message that a node sent to a peer closely followed the arrival of some message. */
export function sendsOnlyOnInput(journal: Journal, node: string): boolean {
  const sent = journal.sentBy(node).filter(isBetweenNodes);
  const deliveries = journal.deliveriesTo(node);
  const followsDelivery = (message: SendEvent) => {
    const delivery = deliveries.findLast(({ position }) => position < journal.sendPosition(message));
    return delivery !== undefined && message.at - journal.timeAt(delivery.position) <= MAX_REACTION_NS;
  };
  return sent.length >= MIN_MESSAGES && sent.every(followsDelivery);
}

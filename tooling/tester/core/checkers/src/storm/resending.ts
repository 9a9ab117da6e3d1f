/** Detects a retry loop that ignores acknowledgements. It never ends, so the engine stops the run. */
import { isService, MessageIndex, type Run, type SendEvent, typeOf } from "@gossip-glomers/trace";
import { countRequestsWithSameFields, MIN_REPEATS } from "./endless-exchange.ts";
import { findStorm, type Repetition } from "./storm.ts";

/**
 * Whether the run has a storm in which a node resends one client's request although its peer acknowledges it.
 * Gossip on a short timer can be as heavy, but it sends the node's current state instead.
 */
export function hasResendingStorm(run: Run): boolean {
  const repetition = findStorm(run)?.repetition ?? null;
  if (repetition === null || countRequestsWithSameFields(run, repetition.first) === 0) return false;
  return findIgnoredAcknowledgements(run, repetition) !== undefined;
}

/**
 * Returns the type and number of the acknowledgements that arrived before the last copy, if there were many.
 */
export function findIgnoredAcknowledgements(
  run: Run,
  repetition: Repetition,
): { readonly type: string; readonly count: number } | undefined {
  const messageIndex = MessageIndex.of(run);
  const { first, copies } = repetition;
  const replies = listRepliesToCopies(messageIndex, repetition);
  const [firstReply] = replies;
  // It is normal to retry after an error, and to poll a service.
  if (firstReply === undefined || typeOf(firstReply) === "error" || isService(first.dest)) return undefined;
  const type = typeOf(firstReply);
  const lastSent = messageIndex.sendPosition(copies.at(-1) ?? first);
  const acks = replies.filter(
    (reply) => typeOf(reply) === type && messageIndex.arrivalPosition(reply) < lastSent,
  );
  return acks.length < MIN_REPEATS ? undefined : { type, count: acks.length };
}

export function listRepliesToCopies(
  messageIndex: MessageIndex,
  { copies }: Repetition,
): readonly SendEvent[] {
  return copies
    .flatMap((copy) => messageIndex.replyTo(copy) ?? [])
    .filter((reply) => messageIndex.isReply(reply))
    .sort((a, b) => a.id - b.id);
}

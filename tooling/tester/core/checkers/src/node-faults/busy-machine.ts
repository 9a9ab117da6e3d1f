/**
 * Finds the timeouts and late replies that an overloaded machine may have caused.
 *
 *     c1 → n0   read
 *     (the tester's own timers fire 4 s late)
 *     (c1 times out after 5 s)
 *
 * A node's behaviour cannot prove overload, so we measure the tester's own timers. `lateness` is their
 * longest delay in the run. If it is a large fraction of a client's timeout, the node may have been starved
 * of CPU too. Or the node replied in time, but we read the reply too late.
 */

import {
  findLastExchange,
  findOutcome,
  listCrashes,
  MessageIndex,
  type Nanoseconds,
  type NodeFaultEvent,
  type Operation,
  pairCalls,
  type Run,
} from "@gossip-glomers/trace";
import { findLateRequest } from "./late-reply.ts";
import { isTimeout } from "./timeout.ts";
import { isTypeNeverAnswered } from "./unanswered-types.ts";

/** The longest time that a client waits for a reply. */
export const CLIENT_TIMEOUT_NS: Nanoseconds = 5e9;

/** @param lateness the longest delay of the tester's own timers */
export function findRepliesDelayedByLoad(run: Run, lateness: Nanoseconds): ReadonlySet<NodeFaultEvent> {
  const delayed = run.nodeFaults.filter((event) => {
    if (event.fault.fault === "late-reply" && event.fault.isTimeRough === true) return false;
    const late = findLateRequest(run, event);
    if (late === undefined) return false;
    const timedOutAt = Math.min(late.until, late.request.at + CLIENT_TIMEOUT_NS);
    return event.at - timedOutAt <= lateness;
  });
  return new Set(delayed);
}

/**
 * We blame a stall only if it lasted at least this fraction of the client's wait. A shorter stall leaves the
 * node ample time to reply.
 */
const MIN_STALL_FRACTION = 0.5;

/** Whether a stall of the machine can explain why a client waited for so long. */
export function mayBeDueToStall(wait: Nanoseconds, lateness: Nanoseconds): boolean {
  return lateness > 0 && lateness >= wait * MIN_STALL_FRACTION;
}

interface StallEffects {
  readonly lateReplies: readonly NodeFaultEvent[];
  /** The completions, in history order. */
  readonly timeouts: readonly Operation[];
}

/**
 * Returns the late replies and timeouts that might not recur on an idle machine.
 *
 * @param delayedByLoad the result of `findRepliesDelayedByLoad`
 */
export function findStallEffects(
  run: Run,
  delayedByLoad: ReadonlySet<NodeFaultEvent>,
  lateness: Nanoseconds,
): StallEffects {
  // Skip duplicate replies. A second reply counts as late even on an idle machine.
  const lateReplies = [...delayedByLoad].filter((event) => {
    const request = findLateRequest(run, event)?.request;
    return request === undefined || MessageIndex.of(run).replyTo(request) === undefined;
  });
  if (lateness === 0) return { lateReplies, timeouts: [] };

  const invocations = new Map(
    pairCalls(run.history).map((call) => [call.completion?.index, call.invocation]),
  );
  const timeouts = run.history.filter((op) => {
    const wait = op.time - (invocations.get(op.index) ?? op).time;
    return isTimeout(run, op) && mayBeDueToStall(wait, lateness) && !wouldTimeOutAnyway(run, op);
  });
  return { lateReplies, timeouts };
}

/**
 * Whether the request was lost, the reply was unusable, the request type has no working handler, or the node
 * had exited.
 */
function wouldTimeOutAnyway(run: Run, op: Operation): boolean {
  const { request } = findLastExchange(run, op);
  if (request === undefined) return false;
  const { kind } = findOutcome(run, request);
  if (kind === "request-lost" || kind === "unmatched" || isTypeNeverAnswered(run, request)) return true;
  return listCrashes(run, request.dest).some(({ kind, from }) => kind === "exit" && from <= op.time);
}

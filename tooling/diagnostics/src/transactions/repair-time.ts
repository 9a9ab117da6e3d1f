/**
 * Estimates how long correct nodes may take to repair a write that the network lost.
 *
 * No run proves that a repair would never come, so the estimate is generous. It depends on what the nodes
 * were seen to do anywhere in the run:
 *
 *     the nodes                                         the time that they get after a fault has ended
 *     resend writes, or send anything besides writes    5 s, or more if their timers or backoff are slower
 *     send each write once, and reply to each other     5 s, if the run went on for 12 s after the loss
 *     send each write once, and nothing else            2 s, if the run lasted 12 s
 *
 * In a shorter run, the last two may have a timer that has not fired yet, so their time is unlimited.
 */
import { getOrAdd, perRun, type Run, typeOf } from "@gossip-glomers/checkers";
import type { Nanoseconds } from "@gossip-glomers/history";
import { isBetweenNodes } from "../evidence/journal.ts";
import { findMaxLatency } from "../evidence/latency.ts";
import { ValueFlow } from "../evidence/value-flow.ts";
import type { WrittenValue } from "../evidence/written-values.ts";
import type { QuietPeriod } from "./quiet-periods.ts";
import { listReplicatedWrites } from "./replicated-writes.ts";

/** As long as a client waits for a reply, and several times the usual interval of retries or gossip. */
const MIN_SETTLING_TIME_NS: Nanoseconds = 5e9;

/** The shortest estimate. It lets a receiver notice a gap in the next messages, and ask for the rest. */
export const MIN_REPAIR_TIME_NS: Nanoseconds = 2e9;

/** Few nodes choose a timer slower than 10 s. One that stays silent for this long is taken not to exist. */
const MAX_TIMER_INTERVAL_NS: Nanoseconds = 12e9;

/** A timer with jitter may take longer than it ever did before, and one with backoff does. */
const TIMER_SAFETY_FACTOR = 2;

/** Anti-entropy may need a digest, a request and the data, possibly by way of another node. */
const MAX_REPLICATION_HOPS = 6;

/** The messages between nodes, apart from the first copy of each write. */
interface RepairTraffic {
  readonly hasReplies: boolean;
  /** The longest wait for a retransmission, a digest or a heartbeat. Null if there is no such message. */
  readonly longestInterval: Nanoseconds | null;
}

/** The time that a write gets to reach all nodes while the network is whole. */
export function estimateSettlingTime(run: Run): Nanoseconds {
  return MIN_SETTLING_TIME_NS + estimateTransitTime(run);
}

/**
 * The time from the start of a quiet period by which a write that was lost before it should have arrived.
 *
 * @param firstLostAt when the first message with the write was sent
 */
export function estimateRepairTime(run: Run, period: QuietPeriod, firstLostAt: Nanoseconds): Nanoseconds {
  return estimateTimeToResend(run, period, firstLostAt) + estimateTransitTime(run);
}

function estimateTimeToResend(run: Run, period: QuietPeriod, firstLostAt: Nanoseconds): Nanoseconds {
  const { hasReplies, longestInterval } = surveyRepairTraffic(run);
  if (longestInterval !== null) {
    // With exponential backoff, the first retry after an outage can take as long as the outage did.
    const backoff = Math.max(period.previousOutage, period.start - firstLostAt);
    return Math.max(MIN_SETTLING_TIME_NS, backoff, TIMER_SAFETY_FACTOR * longestInterval);
  }
  // A node that gets acknowledgements can wait for a loss. Any other has to repeat its state from the start.
  const timerStartedAt = hasReplies ? firstLostAt : 0;
  const runEnd = run.history.at(-1)?.time ?? 0;
  const mayHaveUnseenTimer = runEnd - timerStartedAt < MAX_TIMER_INTERVAL_NS;
  if (mayHaveUnseenTimer) return Number.POSITIVE_INFINITY;
  return hasReplies ? MIN_SETTLING_TIME_NS : MIN_REPAIR_TIME_NS;
}

function estimateTransitTime(run: Run): Nanoseconds {
  return MAX_REPLICATION_HOPS * findMaxLatency(run);
}

const surveyRepairTraffic = perRun((run): RepairTraffic => {
  const flow = ValueFlow.of(run);
  const sendTimesByLink = new Map<string, Map<WrittenValue, Nanoseconds>>();
  // Each message type may have a timer of its own: a fast heartbeat says nothing about a slow digest.
  const lastRepairByLinkAndType = new Map<string, Nanoseconds>();
  let hasReplies = false;
  let longestInterval: Nanoseconds | null = null;

  for (const message of run.messages.values()) {
    if (!isBetweenNodes(message)) continue;
    if (flow.journal.requestOf(message) !== undefined) {
      hasReplies = true;
      continue;
    }
    const link = `${message.src} ${message.dest}`;
    const sendTimes = getOrAdd(sendTimesByLink, link, () => new Map<WrittenValue, Nanoseconds>());
    const previousSendAt = recordSend(sendTimes, listReplicatedWrites(flow, message), message.at);
    const isFirstCopy = flow.hasCarrierType(message) && previousSendAt === undefined;
    if (isFirstCopy) continue;

    // The timer started at its previous message, or else when the write was sent or when the run began.
    const timer = `${link} ${typeOf(message)}`;
    const timerStartedAt = Math.max(lastRepairByLinkAndType.get(timer) ?? 0, previousSendAt ?? 0);
    longestInterval = Math.max(longestInterval ?? 0, message.at - timerStartedAt);
    lastRepairByLinkAndType.set(timer, message.at);
  }
  return { hasReplies, longestInterval };
});

/**
 * Updates the values' send times. Returns the oldest of the previous ones, or undefined if all values are
 * new.
 */
function recordSend(
  sendTimes: Map<WrittenValue, Nanoseconds>,
  values: readonly WrittenValue[],
  sentAt: Nanoseconds,
): Nanoseconds | undefined {
  let oldest: Nanoseconds | undefined;
  for (const value of values) {
    const previous = sendTimes.get(value);
    if (previous !== undefined) oldest = Math.min(oldest ?? previous, previous);
    sendTimes.set(value, sentAt);
  }
  return oldest;
}

/**
 * Detects requests that are retried forever because no node ever replies to their type. A retry loop sends
 * only one message per timeout, so the traffic limits in storm.ts miss it.
 *
 *     0.0 s   n0 → n1   gossip   message 5
 *     0.3 s   n0 → n1   gossip   message 6
 *     1.0 s   n0 → n1   gossip   message 5
 *     1.3 s   n0 → n1   gossip   message 6
 *
 * Heartbeats and periodic gossip also repeat, and may have a `msg_id` although they expect no reply. Retries
 * differ in two ways. Each retried request has a separate timer, while periodic messages share one. And
 * retries accumulate, while newer gossip replaces older gossip.
 */

import {
  fingerprintMessage,
  isBetweenNodes,
  MessageIndex,
  maxBy,
  type Nanoseconds,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";

/** We report a link only if it carried at least this many distinct requests. Fewer could match by chance. */
const MIN_RETRIED_REQUESTS = 5;

/** For the same reason, the oldest request must have been sent at least this many times. */
const MIN_COPIES = 5;

/**
 * Each request waits before its first retry. To allow for jitter, these waits may differ by up to this
 * factor.
 */
const MAX_JITTER_FACTOR = 2;

/**
 * If a link is silent for this fraction of the retry interval, we assume that a single timer sends all its
 * messages in bursts.
 */
const MIN_SILENT_SHARE = 3 / 4;

/** The copies of one request, oldest first. */
type Copies = readonly SendEvent[];

/** Requests that were still being resent when the run ended. They all have the same type and link. */
export interface EndlessRetries {
  readonly requestCount: number;
  /** The first two delivered copies of the oldest request. */
  readonly first: SendEvent;
  readonly second: SendEvent;
}

/** @param sample - the last messages between nodes */
export function findEndlessRetries(run: Run, sample: readonly SendEvent[]): EndlessRetries | null {
  // Most runs end without traffic. Skip the message index for those, because it is costly to build.
  if (sample.length === 0) return null;
  const messageIndex = MessageIndex.of(run);
  const finalRequests = sample.filter((message) => messageIndex.isRequest(message));
  for (const [type, requests] of Map.groupBy(finalRequests, typeOf)) {
    const requestsByLink = Map.groupBy(requests, ({ src, dest }) => `${src} ${dest}`);
    const onBusiestLink = maxBy([...requestsByLink.values()], ({ length }) => length)?.[0];
    if (onBusiestLink === undefined || isEverAnswered(run, type)) continue;
    const { src, dest } = onBusiestLink;
    const sent = messageIndex.sentOnLink(src, dest).filter((message) => typeOf(message) === type);
    const retries = examineLink(run, sent);
    if (retries !== null) return retries;
  }
  return null;
}

function isEverAnswered(run: Run, type: string): boolean {
  for (const message of run.messages.values()) {
    if (typeOf(message) !== type || !isBetweenNodes(message)) continue;
    if (MessageIndex.of(run).replyTo(message) !== undefined) return true;
  }
  return false;
}

/** @param sent - all messages of one type on the link */
function examineLink(run: Run, sent: readonly SendEvent[]): EndlessRetries | null {
  const requests = [...Map.groupBy(sent, fingerprintMessage).values()];
  const [oldest = []] = requests;
  if (requests.length < MIN_RETRIED_REQUESTS || oldest.length < MIN_COPIES) return null;
  // Use only delivered copies, since the receiver could not have answered lost ones.
  const [first, second] = oldest.filter(({ id }) => run.deliveries.has(id));
  if (first === undefined || second === undefined) return null;

  const end = run.events.at(-1)?.at ?? 0;
  // A request is still being retried if its last copy is no older than two of the oldest request's intervals.
  const lastTwoIntervalsNs = getTime(oldest, -1) - getTime(oldest, -3);
  const isStillResent = (copies: Copies) => end - getTime(copies, -1) <= lastTwoIntervalsNs;
  // Retries accumulate: new requests must have appeared after the oldest was first retried.
  const firstRetryAt = getTime(oldest, 1);
  const hasNewerRequests = requests.some((copies) => getTime(copies, 0) > firstRetryAt);
  if (!requests.every(isStillResent) || !hasNewerRequests) return null;
  if (!shareTimeout(requests) || comeInBursts(sent, oldest)) return null;
  return { requestCount: requests.length, first, second };
}

/** Whether all requests had about the same delay before their first retry. */
function shareTimeout(requests: readonly Copies[]): boolean {
  const repeated = requests.filter(({ length }) => length > 1);
  const delays = repeated.map((copies) => getTime(copies, 1) - getTime(copies, 0)).sort((a, b) => a - b);
  return (delays.at(-1) ?? 0) <= (delays[0] ?? 0) * MAX_JITTER_FACTOR;
}

/**
 * Whether messages come in bursts. Looks for a long silence during the oldest request's last retry interval.
 */
function comeInBursts(sent: readonly SendEvent[], oldest: Copies): boolean {
  const from = getTime(oldest, -2);
  const until = getTime(oldest, -1);
  let previous = from;
  for (const { at } of sent.filter((message) => from <= message.at && message.at <= until)) {
    if (at - previous >= (until - from) * MIN_SILENT_SHARE) return true;
    previous = at;
  }
  return false;
}

/** Returns when a copy was sent. A negative position counts from the end, so -1 is the last copy. */
function getTime(copies: Copies, position: number): Nanoseconds {
  return copies.at(position)?.at ?? 0;
}

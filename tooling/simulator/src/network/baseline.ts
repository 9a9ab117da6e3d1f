/**
 * Gives a repeated run the random draws of the run that it is compared with, its baseline. The technique is
 * known as common random numbers.
 *
 * Messages draw their latencies and faults in send order. If a fault is removed, nodes send different
 * messages, such as fewer retries, which would shift the draws of all later messages. The rerun could then
 * pass by luck. So it makes the baseline's draws in advance, and gives each to the message sent at the same
 * time on the same link. Other messages get new draws, and so does the second copy of a duplicate.
 */
import { getOrAdd, involvesClient, type Nanoseconds, type TraceEvent } from "@gossip-glomers/history";
import type { Envelope, Route } from "./message.ts";

/** A message of the baseline, with the time at which it was sent. */
export interface BaselineSend extends Omit<Envelope, "body"> {
  readonly at: Nanoseconds;
}

export interface Baseline {
  /** In the order of sending. The baseline must have had the same seed and the same latency. */
  readonly sends: readonly BaselineSend[];
  /** Returns the current time, measured from the same origin as the timestamps in `sends`. */
  readonly now: () => Nanoseconds;
}

/**
 * Lists the messages that made random draws. Skips client messages, which have neither latency nor faults.
 */
export function listBaselineSends(events: Iterable<TraceEvent>): readonly BaselineSend[] {
  const sends: BaselineSend[] = [];
  for (const event of events) {
    if (event.kind !== "send" || involvesClient(event)) continue;
    sends.push({ id: event.id, src: event.src, dest: event.dest, at: event.at });
  }
  return sends;
}

/**
 * Wraps a sampler from which nothing has been drawn yet.
 *
 * @param firstId - the id of the first message that the sampler applies to, which is the same in both runs
 */
export function replayDraws<Draw>(
  sample: (route: Route) => Draw,
  { sends, now }: Baseline,
  firstId: number,
): (route: Route) => Draw {
  const unclaimed = new Map<string, Draw[]>();
  for (const send of sends) {
    if (send.id < firstId) continue;
    getOrAdd(unclaimed, toKey(send, send.at), (): Draw[] => []).push(sample(send));
  }
  return (route) => unclaimed.get(toKey(route, now()))?.shift() ?? sample(route);
}

function toKey({ src, dest }: Route, at: Nanoseconds): string {
  return `${at} ${src} ${dest}`;
}

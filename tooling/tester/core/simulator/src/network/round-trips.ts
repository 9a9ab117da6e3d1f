/**
 * Adds a small delay on a zero-latency network when a node makes many round trips in a row.
 *
 * Suppose a node spins on a lock in lin-kv. Its requests take no time, so the virtual clock never reaches the
 * timer or delayed message that releases the lock.
 *
 * Once a node has received many replies at one instant, we therefore delay its requests until it goes idle.
 * Shorter exchanges stay instantaneous, because scripts rely on their order.
 */
import { involvesClient, isExactRecord, type Nanoseconds } from "@gossip-glomers/trace";
import { milliseconds } from "../vocabulary.ts";
import type { Envelope } from "./message.ts";

const MAX_INSTANT_REPLIES = 1_000;

/**
 * Short enough for a final poll to fetch 10,000 messages from lin-kv, one by one, within the client's 5 s
 * timeout.
 */
const ROUND_TRIP_MS = 0.2;

/**
 * After this many replies, we stop delaying the node's requests. The virtual clock then freezes, and that
 * ends the run before it exhausts memory. No challenge runs long enough to reach this limit.
 */
const MAX_REPLIES = 200_000;

/** A series of back-to-back round trips by one node. */
interface Series {
  replies: number;
  /** A message sent after this time is no longer part of the series. */
  until: Nanoseconds;
}

export class RoundTrips {
  readonly #seriesByNode = new Map<string, Series>();

  /** Notes that a message is being sent, and returns its latency. */
  measureLatencyMs(message: Envelope, now: Nanoseconds): number {
    if (involvesClient(message)) return 0;
    const { src, dest, body } = message;
    const receiver = this.#findSeries(dest, now);
    if (isExactRecord(body) && typeof body.in_reply_to === "number") {
      if (receiver === undefined) this.#seriesByNode.set(dest, { replies: 1, until: now });
      else receiver.replies += 1;
      return 0;
    }
    // Reset the reply count when a node receives a request. This excludes nodes that forward a message in a
    // loop. They also receive many replies, but do not wait for them.
    if (receiver !== undefined && receiver.replies <= MAX_INSTANT_REPLIES) receiver.replies = 0;

    const sender = this.#findSeries(src, now);
    if (sender === undefined || sender.replies <= MAX_INSTANT_REPLIES || sender.replies > MAX_REPLIES)
      return 0;
    sender.until = now + milliseconds(ROUND_TRIP_MS);
    return ROUND_TRIP_MS;
  }

  #findSeries(node: string, now: Nanoseconds): Series | undefined {
    const series = this.#seriesByNode.get(node);
    return series !== undefined && now <= series.until ? series : undefined;
  }
}

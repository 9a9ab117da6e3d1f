/**
 * Lets time pass on a network without latency, while a node waits for one reply after another.
 *
 * A node that spins on a lock in lin-kv would otherwise stop the virtual clock, and the timer or the slow message
 * that releases the lock would never come. So once a node has got many replies at one instant, each of its further
 * requests takes time, until it rests. Shorter exchanges stay instantaneous, because scripts rely on their order.
 */
import { involvesClient, isExactRecord, type Nanoseconds } from "@gossip-glomers/history";
import { milliseconds } from "../vocabulary.ts";
import type { Envelope } from "./message.ts";

const MAX_INSTANT_REPLIES = 1_000;

/** A final poll may fetch each of 10,000 messages from lin-kv, and its client waits for 5 s. */
const ROUND_TRIP_MS = 0.2;

/** A wait of this length outlasts a challenge. It stops the clock again, which ends the run before memory does. */
const MAX_REPLIES = 200_000;

/** A series of replies to one node, with no pause other than that of its round trips. */
interface Wait {
  replies: number;
  /** A later message does not belong to the series. */
  until: Nanoseconds;
}

export class RoundTrips {
  readonly #waits = new Map<string, Wait>();

  /** Notes that a message is being sent, and returns its latency. */
  measureLatencyMs(message: Envelope, now: Nanoseconds): number {
    if (involvesClient(message)) return 0;
    const { src, dest, body } = message;
    const receiver = this.#findWait(dest, now);
    if (isExactRecord(body) && typeof body.in_reply_to === "number") {
      if (receiver === undefined) this.#waits.set(dest, { replies: 1, until: now });
      else receiver.replies += 1;
      return 0;
    }
    // Nodes that pass a message round also get replies, but do not wait for them.
    if (receiver !== undefined && receiver.replies <= MAX_INSTANT_REPLIES) receiver.replies = 0;

    const sender = this.#findWait(src, now);
    if (sender === undefined || sender.replies <= MAX_INSTANT_REPLIES || sender.replies > MAX_REPLIES)
      return 0;
    sender.until = now + milliseconds(ROUND_TRIP_MS);
    return ROUND_TRIP_MS;
  }

  #findWait(node: string, now: Nanoseconds): Wait | undefined {
    const wait = this.#waits.get(node);
    return wait !== undefined && now <= wait.until ? wait : undefined;
  }
}

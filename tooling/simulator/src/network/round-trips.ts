/**
 * Lets time pass on a network without latency, while a node waits for one reply after another.
 *
 * A node that spins on a lock in lin-kv would otherwise freeze the virtual clock, and the timer or delayed
 * message that releases the lock would never arrive. So once a node has received many replies at one instant,
 * each further request takes time, until the node goes idle. Shorter exchanges stay instantaneous, because
 * scripts rely on their order.
 */
import { involvesClient, isExactRecord, type Nanoseconds } from "@gossip-glomers/history";
import { milliseconds } from "../vocabulary.ts";
import type { Envelope } from "./message.ts";

const MAX_INSTANT_REPLIES = 1_000;

/**
 * Short enough for a final poll to fetch 10,000 messages from lin-kv, one by one, within the client's 5 s
 * timeout.
 */
const ROUND_TRIP_MS = 0.2;

/**
 * After this many replies, round trips take no time again. The clock then freezes, and the run ends before it
 * exhausts memory. Reaching the limit takes longer than a whole challenge.
 */
const MAX_REPLIES = 200_000;

/** A series of back-to-back round trips by one node. */
interface Wait {
  replies: number;
  /** The latest time at which a message still belongs to the series. */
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
    // Reset the count when the node receives a request. Nodes that forward a message in a loop also receive
    // many replies, but they are not waiting for those replies.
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

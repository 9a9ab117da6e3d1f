/**
 * Keeps messages in order although their latencies vary.
 *
 * With a constant latency, Maelstrom delivers each receiver's messages in send order (MAELSTROM.md section
 * 5). Nodes may rely on this order even across senders. For example, if n0 sends a write to lin-kv and then
 * notifies n1, a read by n1 sees the write. So each message waits for all earlier messages to the same
 * receiver. A delay caused by a fault, such as a slow node, holds up only the affected link.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";
import type { OutgoingMessage } from "./message.ts";

export class FifoOrder {
  /** The latest arrival time at each receiver, excluding any delay that faults added. */
  readonly #lastByReceiver = new Map<string, Nanoseconds>();
  readonly #lastByLink = new Map<string, Nanoseconds>();

  /**
   * Returns a message's arrival time. If several messages get the same time, the caller must deliver them in
   * the order in which it reserved them.
   *
   * @param dueAt - the time of sending plus the latency
   * @param delay - the extra delay of faults
   */
  reserveArrival({ src, dest }: OutgoingMessage, dueAt: Nanoseconds, delay: Nanoseconds): Nanoseconds {
    const dequeuedAt = Math.max(dueAt, this.#lastByReceiver.get(dest) ?? 0);
    this.#lastByReceiver.set(dest, dequeuedAt);
    const link = `${src} ${dest}`;
    const arrival = Math.max(dequeuedAt + delay, this.#lastByLink.get(link) ?? 0);
    this.#lastByLink.set(link, arrival);
    return arrival;
  }
}

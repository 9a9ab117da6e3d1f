/**
 * One receiver's message queue, drained like Maelstrom's receiver thread (MAELSTROM.md section 5).
 *
 * That thread first dequeues the message with the earliest deadline, then decides whether to drop it, then
 * sleeps until the deadline and delivers it. This order has three surprising effects, which we reproduce:
 *
 * - Partitions apply at dequeue time, usually before the latency has elapsed. A message dequeued just before
 *   a partition arrives during it.
 * - Head-of-line blocking: while the thread sleeps, messages with earlier deadlines wait. If A is sent at 0
 *   and due at 100, and B is sent at 10 and due at 20, both arrive at 100, A first.
 * - A message can be dropped long after it was sent, because it first waits for those ahead of it.
 *
 * Invariant: `#deliveryTimer` is set from dequeuing a message until its delivery has returned, and hence
 * whenever the queue is not empty.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";
import type { Clock, Scheduled } from "../clock/clock.ts";
import { type Deadline, DeadlineHeap } from "../clock/deadline-heap.ts";
import type { Envelope } from "./message.ts";

export interface QueuedMessage extends Deadline {
  readonly message: Envelope;
}

/** Callbacks for a dequeued message. */
export interface MailboxHandler {
  /** Decides whether to drop the message. Called once, at dequeue time. */
  shouldDrop(message: Envelope): boolean;
  deliver(message: Envelope): void;
}

export class Mailbox {
  readonly #clock: Clock;
  readonly #handler: MailboxHandler;
  readonly #queue = new DeadlineHeap<QueuedMessage>();
  #deliveryTimer: Scheduled | null = null;
  /** The message that has been dequeued and waits for its deadline. */
  #inFlight: QueuedMessage | null = null;

  constructor(clock: Clock, handler: MailboxHandler) {
    this.#clock = clock;
    this.#handler = handler;
  }

  get hasDueMessage(): boolean {
    const next = this.#inFlight ?? this.#queue.peek();
    return next !== undefined && next.at <= this.#clock.now();
  }

  /** The number of messages that have not been dequeued. */
  get size(): number {
    return this.#queue.size;
  }

  /** Enqueues a message. Equal deadlines are ordered by message id. */
  enqueue(message: Envelope, deadline: Nanoseconds): void {
    this.#queue.push({ at: deadline, sequence: message.id, message });
    if (this.#deliveryTimer === null) this.#dequeueNext();
  }

  /** Removes all undelivered messages, and returns them in delivery order. */
  close(): readonly QueuedMessage[] {
    this.#deliveryTimer?.cancel();
    this.#deliveryTimer = null;
    const undelivered = this.#inFlight === null ? [] : [this.#inFlight];
    this.#inFlight = null;
    for (let queued = this.#queue.pop(); queued !== undefined; queued = this.#queue.pop()) {
      undelivered.push(queued);
    }
    return undelivered;
  }

  #dequeueNext(): void {
    for (let queued = this.#queue.pop(); queued !== undefined; queued = this.#queue.pop()) {
      const { at, message } = queued;
      if (this.#handler.shouldDrop(message)) continue;
      this.#inFlight = queued;
      this.#deliveryTimer = this.#clock.schedule(at, () => this.#deliverBacklog(message));
      return;
    }
  }

  /**
   * In real time, also delivers the messages that are overdue. One turn of the event loop can read many
   * messages from the nodes. If it delivered only one, the queue would grow for as long as we are busy.
   */
  #deliverBacklog(first: Envelope): void {
    const now = this.#clock.now();
    this.#deliver(first);
    while (this.#clock.isRealTime && this.#inFlight !== null && this.#inFlight.at < now) {
      this.#deliveryTimer?.cancel();
      this.#deliver(this.#inFlight.message);
    }
  }

  #deliver(message: Envelope): void {
    this.#inFlight = null;
    // Keep `#deliveryTimer` set during delivery, because the receiver may send itself a message. Without the
    // timer, `enqueue` would dequeue immediately, and two messages would end up in flight.
    try {
      this.#handler.deliver(message);
    } finally {
      if (this.#deliveryTimer !== null) {
        this.#deliveryTimer = null;
        this.#dequeueNext();
      }
    }
  }
}

/**
 * Tracks forwarding loops for the limit on message storms. Counting hops would take a fifth of a
 * message-heavy run's time, and the counts are needed only during a long burst. The tracker therefore buffers
 * recent events, and counts hops on demand. It misses the hops of older events, but at worst this delays
 * detecting a loop.
 */
import { HopCounter } from "@gossip-glomers/diagnostics";
import type { SendEvent, TraceEvent } from "@gossip-glomers/history";

/**
 * The size of the event buffer. A few events per message of the latest burst are enough to see a growing loop
 * build its next burst. With a larger buffer, events in ordinary runs would outlive V8's young generation,
 * and cost time and memory.
 */
const KEPT_EVENTS = { min: 250, perMessageInBurst: 8, max: 5_000 };

export class LoopTracker {
  readonly #nodeCount: number;
  readonly #isSenderResuming: (message: SendEvent) => boolean;
  /**
   * The messages sent just after a preemption ended. This is recorded at send time, because the host
   * remembers only its latest preemptions.
   */
  readonly #sentOnResuming = new WeakSet<SendEvent>();
  readonly #loopingRequestsInFlight = new Set<number>();
  #postponed: TraceEvent[] = [];
  #keptEvents = KEPT_EVENTS.min;
  #hops: HopCounter | null = null;
  #hasConcurrentLoops = false;

  constructor(nodeCount: number, isSenderResuming: (message: SendEvent) => boolean) {
    this.#nodeCount = nodeCount;
    this.#isSenderResuming = isSenderResuming;
  }

  /** Whether several looping requests have been in flight at once. */
  get hasConcurrentLoops(): boolean {
    return this.#hasConcurrentLoops;
  }

  noteBurstLength(messages: number): void {
    const needed = Math.min(messages * KEPT_EVENTS.perMessageInBurst, KEPT_EVENTS.max);
    this.#keptEvents = Math.max(this.#keptEvents, needed);
  }

  /** Takes every event in order. */
  record(event: TraceEvent): void {
    if (event.kind !== "send" && event.kind !== "recv" && event.kind !== "drop") return;
    if (event.kind === "send" && this.#isSenderResuming(event)) this.#sentOnResuming.add(event);
    this.#postponed.push(event);
    if (this.#postponed.length < 2 * this.#keptEvents) return;
    this.#postponed = this.#postponed.slice(-this.#keptEvents);
    this.#hops = null;
    this.#loopingRequestsInFlight.clear();
  }

  /**
   * Counts the hops in the buffered events. Returns whether the last event sends a looping request or a reply
   * to such a request.
   */
  catchUp(): boolean {
    this.#hops ??= new HopCounter(this.#nodeCount, (message) => this.#sentOnResuming.has(message));
    let isLooping = false;
    for (const event of this.#postponed.splice(0)) {
      if (event.kind === "recv" || event.kind === "drop") this.#loopingRequestsInFlight.delete(event.id);
      const hop = this.#hops.record(event);
      if (hop?.request === event) this.#loopingRequestsInFlight.add(hop.request.id);
      if (this.#loopingRequestsInFlight.size > 1) this.#hasConcurrentLoops = true;
      isLooping = hop !== undefined;
    }
    return isLooping;
  }
}

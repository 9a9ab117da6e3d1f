/**
 * Tracks forwarding loops, to help detect message storms. Counting every hop would take a fifth of the time
 * in a message-heavy run, yet we need the counts only during a long burst. The tracker therefore buffers
 * recent events, and counts hops on demand. Older events go uncounted, so at worst we detect a loop later.
 */
import { HopCounter } from "@gossip-glomers/checkers";
import type { SendEvent, TraceEvent } from "@gossip-glomers/trace";

/**
 * The size of the event buffer. We keep a few events for each message in the latest burst. That is enough to
 * follow a growing loop into its next burst. A larger buffer would cost ordinary runs time and memory,
 * because events would outlive V8's young generation.
 */
const KEPT_EVENTS = { min: 250, perMessageInBurst: 8, max: 5_000 };

export class LoopTracker {
  readonly #nodeCount: number;
  readonly #isSenderResuming: (message: SendEvent) => boolean;
  /**
   * The messages that a node sent just after resuming from a preemption. We must mark them at send time,
   * because the host forgets older preemptions.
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

  /** Whether a reply triggered the request. Call it right after `catchUp`. */
  isRetry(request: SendEvent): boolean {
    return this.#hops?.isRetry(request) === true;
  }

  noteBurstLength(messages: number): void {
    const needed = Math.min(messages * KEPT_EVENTS.perMessageInBurst, KEPT_EVENTS.max);
    this.#keptEvents = Math.max(this.#keptEvents, needed);
  }

  /** Call this for every event, in order. */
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
   * Counts the hops in the buffered events. Returns true if the last event sends a request in a forwarding
   * loop, or a reply to such a request.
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

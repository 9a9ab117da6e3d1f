/**
 * Tracks forwarding loops for the storm limit. Counting hops takes a fifth of the time in a run with many
 * messages, and the limit needs the counts only during a long burst. So events are buffered until then, and
 * the oldest are dropped. Dropping events undercounts hops, which at worst delays the detection of a loop.
 */
import { HopCounter } from "@gossip-glomers/diagnostics";
import type { SendEvent, TraceEvent } from "@gossip-glomers/history";

/**
 * A growing loop builds up its next burst within a few times as many events as its latest one had. Keeping more than
 * that would make the events of ordinary runs outlive V8's young generation, which costs time and memory.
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

  /** Counts the postponed events. Returns whether the last one sends a looping request, or the reply to one. */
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

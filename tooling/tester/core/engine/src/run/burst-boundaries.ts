/**
 * Decides where one burst of messages ends and the next begins, in virtual time. At zero latency, a burst
 * happens at one instant. On a fast network, its messages are at most one hop apart. Gaps that the simulator
 * itself creates, through jitter or by preempting a thread, do not end a burst.
 */
import type { SimulationConfig } from "@gossip-glomers/simulator";
import { type Nanoseconds, NS_PER_MS, type SendEvent } from "@gossip-glomers/trace";
import { DEFAULT_HOP_MS, MAX_FAST_LATENCY_MS } from "../options/test-options.ts";
import type { Burst } from "./burst.ts";
import { isReply } from "./message-bodies.ts";

export const HOP_NS: Nanoseconds = DEFAULT_HOP_MS * NS_PER_MS;

/**
 * `--jitter` spreads the messages of one instant over about this long. Limiting the duration, and not the
 * gaps, keeps the periodic gossip of staggered nodes from forming one endless burst.
 */
const JITTERED_INSTANT_NS: Nanoseconds = 5e6;

export class BurstBoundaries {
  /** Reports when each node was last preempted. Set it once the simulation exists. */
  host: Pick<SimulationConfig["host"], "latestPreemptions"> | undefined;
  readonly #hasJitter: boolean;
  /** The longest gap within a burst. */
  readonly #maxGap: Nanoseconds;

  constructor({ latencyMs, hasJitter }: { readonly latencyMs: number; readonly hasJitter: boolean }) {
    this.#hasJitter = hasJitter;
    // Allow gaps within a burst only on a fast network. On a slow one, a large cluster's periodic gossip
    // could look like a burst.
    const isFastNetwork = latencyMs > 0 && latencyMs <= MAX_FAST_LATENCY_MS;
    this.#maxGap = isFastNetwork ? HOP_NS : 0;
  }

  /** Whether the gap before a message ends the current burst. */
  startsNewBurst(message: SendEvent, { start, lastSentAt }: Burst): boolean {
    if (this.#hasJitter && message.at - start <= JITTERED_INSTANT_NS) return false;
    const gap = message.at - lastSentAt;
    if (gap <= this.#maxGap) return false;
    // A reply may always follow a gap of up to one hop. This applies even at zero latency, because round
    // trips start to take time once a node has waited long.
    if (gap <= HOP_NS && isReply(message)) return false;
    return !this.#followsPreemption(message, lastSentAt);
  }

  /** Whether the message's sender has just resumed after a preemption. */
  isSenderResuming({ src, at }: SendEvent): boolean {
    const resumedAt = this.host?.latestPreemptions?.get(src)?.to;
    return resumedAt !== undefined && at >= resumedAt && at <= resumedAt + HOP_NS;
  }

  /**
   * Whether a preemption explains the gap before a message. If such a gap ended the burst, every preemption
   * would interrupt a two-node loop, and we would never detect the loop.
   *
   * For a request, only a preemption of its own sender counts. In a large cluster some node is always
   * preempted, so periodic gossip would otherwise look like one endless burst.
   */
  #followsPreemption(message: SendEvent, lastSentAt: Nanoseconds): boolean {
    if (this.#maxGap === 0) return false;
    for (const [node, { from, to }] of this.host?.latestPreemptions ?? []) {
      const coversGap = from <= lastSentAt + HOP_NS && message.at <= to + HOP_NS;
      const hasSenderResumed = node === message.src && message.at >= to;
      if (coversGap && (hasSenderResumed || isReply(message))) return true;
    }
    return false;
  }
}

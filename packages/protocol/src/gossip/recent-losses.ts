/**
 * Tells whether the network is losing packets, from the gaps in the peers' sequence numbers.
 *
 * On a network with varying latency, most gaps are packets that were overtaken. So a gap stops counting as a loss
 * when it is filled. The time that this took becomes the *reordering window*, for which later gaps do not count
 * either. On a network that keeps the order, the window is 0, and a gap counts at once.
 */

/**
 * After seeing a loss on any link, a node sends redundant packets on all links for this long. A value is late
 * if any node misses it, so a hub cannot wait until each link has lost a packet.
 */
const LOSSY_FOR_MS = 2_000;

export class RecentLosses {
  /** When each missing packet was first missed, oldest first. */
  readonly #missedAt = new Map<string, number>();
  #reorderingWindowMs = 0;

  recordMissing(peerId: string, seq: number, now: number): void {
    this.#missedAt.set(namePacket(peerId, seq), now);
  }

  recordArrived(peerId: string, seq: number, now: number): void {
    const packet = namePacket(peerId, seq);
    const missedAt = this.#missedAt.get(packet);
    if (missedAt === undefined) return;
    this.#missedAt.delete(packet);
    this.#reorderingWindowMs = now - missedAt;
  }

  /** Whether some packet has recently outlasted the reordering window, and is still missing. */
  isLossy(now: number): boolean {
    for (const [packet, missedAt] of this.#missedAt) {
      const overdueMs = now - missedAt - this.#reorderingWindowMs;
      if (overdueMs < LOSSY_FOR_MS) return overdueMs >= 0;
      this.#missedAt.delete(packet);
    }
    return false;
  }
}

function namePacket(peerId: string, seq: number): string {
  return `${peerId} ${seq}`;
}

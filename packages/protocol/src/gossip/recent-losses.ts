/**
 * Tells whether the network is losing packets, from the gaps in the peers' sequence numbers. Redundant
 * packets (`link.ts`) cost bytes, so a node sends them only while it sees losses.
 *
 * When latency varies, most gaps come from reordering. So a packet no longer counts as lost once it arrives.
 * The time for which it was missing becomes the *reordering window*. A later gap counts as a loss only after
 * it has stayed open for that long. If the network never reorders packets, the window is 0, and every gap
 * counts immediately.
 */

/**
 * After seeing a loss on any link, a node sends redundant packets on all links for this long. A hub cannot
 * wait for a loss on each link, because a value counts as late if even one node misses it.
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

  /**
   * Whether a missing packet became overdue recently. A packet is overdue once the reordering window has
   * passed.
   */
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

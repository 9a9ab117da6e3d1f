/**
 * Hub failover: an eventual leader by rank, with a timeout as the failure detector.
 *
 * Gossip flows through a hub, so that a round costs O(n) messages instead of O(n²). Nodes are ranked by their
 * position in the list of all nodes, and each starts by following the first. Two rules change a node's hub:
 *
 * 1. If its hub does not acknowledge a message in time, the node becomes a hub itself.
 * 2. If it receives a message from a node that outranks its hub, it follows that node.
 *
 * A new hub gossips with everyone, so by rule 2 each side of a partition settles on its highest-ranked node,
 * and all nodes return to the first one when the partition heals. Nobody is elected. Each node only holds a
 * hint of who leads, and the hints agree once the network is stable, as with the failure detector Ω (Chandra,
 * Hadzilacos and Toueg 1996).
 *
 * Invariant: a node's hub is itself or a node that outranks it, so following hubs never leads in a cycle.
 *
 * In a partial partition, the only link between two hubs may join two of their followers:
 *
 *     n0 ── n2 ── n3 ── n1      n2 follows n0, and n3 follows n1
 *
 * So a node that does not follow the first node also gossips with its other peers in turn, at most one per
 * round. Connected nodes therefore converge: either both ends of a working link follow the first node, which
 * relays between them, or one of them uses the link.
 *
 * "In time" follows the measured round trip to the hub. A false suspicion ends with a new measurement and is
 * therefore not repeated, which is what makes a timeout an eventually accurate failure detector.
 *
 * There may be several hubs at a time, and that is safe. A hub only relays entries and decides nothing, so a
 * false suspicion costs messages, never data. This is why no terms, votes or quorums are needed.
 */
import type { Node } from "../node/node.ts";
import { type Peer, PROBE_INTERVAL_MS } from "./peer.ts";
import { isBehind, type VersionVector } from "./version-vector.ts";

/**
 * After this long without a message from a peer, a node sends it a heartbeat. Otherwise, with nothing to
 * send, a follower would never notice that it is cut off, nor a hub that a follower has restarted and is
 * empty.
 */
const HEARTBEAT_AFTER_MS = 10_000;

/** How long a hub collects entries, and so holds back its acknowledgements. */
export interface BatchDelays {
  readonly firstNodeMs: number;
  /** The delay of any other hub. */
  readonly substituteMs: number;
}

export class HubFailover {
  readonly #node: Node;
  readonly #batchDelays: BatchDelays;
  #hubId: string;
  /** Counts the changes of `#hubId`. A timeout that began before the latest change is void. */
  #changeCount = 0;

  constructor(node: Node, batchDelays: BatchDelays) {
    this.#node = node;
    this.#batchDelays = batchDelays;
    this.#hubId = node.nodeIds[0] ?? node.id;
  }

  /** The node that this node follows, which is itself if it is a hub. */
  get hubId(): string {
    return this.#hubId;
  }

  get isHub(): boolean {
    return this.#hubId === this.#node.id;
  }

  /** The batch delay of this node's hub. */
  get batchDelayMs(): number {
    return this.#hasFailedOver ? this.#batchDelays.substituteMs : this.#batchDelays.firstNodeMs;
  }

  /** Whether this node outranks a peer, which may therefore follow it even while it follows another node. */
  mayBeHubOf(peerId: string): boolean {
    const { id, nodeIds } = this.#node;
    return nodeIds.indexOf(id) < nodeIds.indexOf(peerId);
  }

  /** Applies rule 2 to the sender of a message, and returns whether that changed the hub. */
  recordReceived(senderId: string): boolean {
    const { nodeIds } = this.#node;
    const outranksHub = nodeIds.indexOf(senderId) < nodeIds.indexOf(this.#hubId);
    if (outranksHub) this.#follow(senderId);
    return outranksHub;
  }

  /** Whether to push to a peer even if it seems to have everything, to find out whether that is still so. */
  isHeartbeatDue(peer: Peer, now: number): boolean {
    // A substitute hub that hears from a higher-ranked node steps down without notifying its followers, so
    // they must keep probing it. The first node never steps down.
    return now - peer.lastReceivedAt >= (this.#hasFailedOver ? PROBE_INTERVAL_MS : HEARTBEAT_AFTER_MS);
  }

  /**
   * Chooses the peer to gossip with in this round, besides the hub. Peers take turns, because pushing to all
   * would cost n² messages. A takeover is sent to all of them, so a short partition costs nothing extra.
   */
  chooseExtraPeer(peers: readonly Peer[], now: number): Peer | undefined {
    if (!this.#hasFailedOver) return undefined;
    const neglectedPeers = peers.filter((peer) => now - peer.lastSentAt >= HEARTBEAT_AFTER_MS);
    return neglectedPeers.toSorted((a, b) => a.lastSentAt - b.lastSentAt)[0];
  }

  /**
   * Applies rule 1: takes over unless `hub` acknowledges `sentVersion` in time. Calls `repeatPush` halfway
   * through the wait. Resolves to whether it has taken over.
   */
  async takeOverUnlessAcked(
    hub: Peer,
    sentVersion: VersionVector,
    sentAt: number,
    repeatPush: () => void,
  ): Promise<boolean> {
    const changeCount = this.#changeCount;
    let waitedMs = 0;
    while (waitedMs < this.#getTimeoutMs(hub)) {
      // Wait in at least two steps. After a pause of this process, a single timer would fire at once, and
      // blame the hub for an acknowledgement that has arrived but has not been read yet.
      const timeoutMs = this.#getTimeoutMs(hub);
      const stepEndMs = Math.min(waitedMs + timeoutMs / 2, timeoutMs);
      const hadBeenHeard = hub.hasBeenHeard;
      await this.#node.sleep(stepEndMs - waitedMs);

      // Require an ack, not just any message. In a one-way partition, we hear the hub but it does not hear
      // us.
      const isAcked = hub.lastReceivedAt >= sentAt && !isBehind(hub.reportedVersion, sentVersion);
      // Also require an RTT sample, or the next wait would use the initial timeout again.
      if ((isAcked && hub.rtt.hasSample) || changeCount !== this.#changeCount) return false;
      // The hub's first message restarts the wait. Otherwise a new cluster on a slow network would begin with
      // every node taking over, at a cost of n² messages, before any round trip has been measured.
      const silenceMs = this.#node.runtime.now() - hub.lastReceivedAt;
      waitedMs = hub.hasBeenHeard === hadBeenHeard ? stepEndMs : Math.min(silenceMs, stepEndMs);
      if (waitedMs < this.#getTimeoutMs(hub)) repeatPush();
    }
    this.#follow(this.#node.id);
    return true;
  }

  get #hasFailedOver(): boolean {
    return this.#hubId !== this.#node.nodeIds[0];
  }

  /** Leaves time to repeat a lost push once. */
  #getTimeoutMs(hub: Peer): number {
    return 2 * hub.rtt.timeoutMs + this.batchDelayMs;
  }

  #follow(hubId: string): void {
    this.#hubId = hubId;
    this.#changeCount += 1;
  }
}

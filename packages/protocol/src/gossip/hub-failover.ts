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
 * "In time" follows the measured round trip to the hub, and doubles after a takeover. A false suspicion is
 * therefore not repeated, which is what makes a timeout an eventually accurate failure detector.
 *
 * There may be several hubs at a time, and that is safe. A hub only relays entries and decides nothing, so a
 * false suspicion costs messages, never data. This is why no terms, votes or quorums are needed.
 */
import type { Node } from "../node/node.ts";
import type { Peer } from "./peer.ts";
import { isBehind, type VersionVector } from "./version-vector.ts";

/** On a fast network, this leaves time to resend a lost push, and for a busy hub to get its turn. */
const MIN_HUB_TIMEOUT_MS = 1_000;

/**
 * Replaces `MIN_HUB_TIMEOUT_MS` until the first round trip to the first node has been measured. Without it, a
 * new cluster on a slow network would begin with every node taking over, at a cost of n² messages. It is also
 * how long a cluster that starts in a partition waits for its second hub.
 */
const STARTUP_HUB_TIMEOUT_MS = 2_500;

/**
 * After this long without a message from a peer, a node sends it a heartbeat. Otherwise, with nothing to
 * send, a follower would never notice that it is cut off, nor a hub that a follower has restarted and is
 * empty.
 */
const HEARTBEAT_AFTER_MS = 10_000;

/**
 * Replaces `HEARTBEAT_AFTER_MS` while the hub is a substitute for the first node. A substitute that hears
 * from a higher-ranked node steps down and stops pushing, without notifying its followers. They notice only
 * through their own heartbeats, so these must be frequent. The first node never steps down.
 */
const FAILOVER_HEARTBEAT_AFTER_MS = 1_000;

export class HubFailover {
  readonly #node: Node;
  readonly #batchDelayMs: number;
  #hubId: string;
  /** Counts the changes of `#hubId`. A timeout that began before the latest change is void. */
  #changeCount = 0;

  /** @param batchDelayMs how long a healthy hub holds back its acknowledgements */
  constructor(node: Node, batchDelayMs: number) {
    this.#node = node;
    this.#batchDelayMs = batchDelayMs;
    this.#hubId = node.nodeIds[0] ?? node.id;
  }

  /** The node that this node follows, which is itself if it is a hub. */
  get hubId(): string {
    return this.#hubId;
  }

  get isHub(): boolean {
    return this.#hubId === this.#node.id;
  }

  /** Whether this node outranks a peer, which may therefore follow it even while it follows another node. */
  mayBeHubOf(peerId: string): boolean {
    const { id, nodeIds } = this.#node;
    return nodeIds.indexOf(id) < nodeIds.indexOf(peerId);
  }

  /** Applies rule 2 to the sender of a message. */
  recordReceived(senderId: string): void {
    const { nodeIds } = this.#node;
    const outranksHub = nodeIds.indexOf(senderId) < nodeIds.indexOf(this.#hubId);
    if (outranksHub) this.#follow(senderId);
  }

  /** Whether to push to a peer even if it seems to have everything, to find out whether that is still so. */
  isHeartbeatDue(peer: Peer, now: number): boolean {
    const hasFailedOver = this.#hubId !== this.#node.nodeIds[0];
    return now - peer.lastReceivedAt >= (hasFailedOver ? FAILOVER_HEARTBEAT_AFTER_MS : HEARTBEAT_AFTER_MS);
  }

  /** Applies rule 1 to a message just sent: takes over unless `hub` acknowledges `sentVersion` in time. */
  expectAck(hub: Peer, sentVersion: VersionVector, sentAt: number, onTakeOver: () => void): void {
    const changeCount = this.#changeCount;
    this.#afterTimeout(hub, 0, (waitedMs) => {
      if (changeCount !== this.#changeCount) return;
      // Any message is not enough. In a one-way partition, we hear the hub but it does not hear us.
      const isAcked = hub.lastReceivedAt >= sentAt && !isBehind(hub.reportedVersion, sentVersion);
      if (isAcked) return;
      hub.rtt.backOff(waitedMs);
      this.#follow(this.#node.id);
      onTakeOver();
    });
  }

  #getMinTimeoutMs(hub: Peer): number {
    const isStartup = hub.id === this.#node.nodeIds[0] && !hub.rtt.hasSample;
    if (!isStartup) return MIN_HUB_TIMEOUT_MS;
    // The hub's first message has come one way. Its acknowledgement has to go both ways.
    return hub.hasBeenHeard ? 2 * STARTUP_HUB_TIMEOUT_MS : STARTUP_HUB_TIMEOUT_MS;
  }

  #follow(hubId: string): void {
    this.#hubId = hubId;
    this.#changeCount += 1;
  }

  /**
   * Waits in at least two steps. If this process is paused during the first, a single timer would fire as
   * soon as it resumes, and blame the hub for an acknowledgement that has arrived but has not been read yet.
   * Each step computes the timeout anew, because the first sample of a slow link may have arrived meanwhile.
   */
  #afterTimeout(hub: Peer, waitedMs: number, callback: (waitedMs: number) => void): void {
    const timeoutMs = Math.max(this.#getMinTimeoutMs(hub), hub.rtt.timeoutMs + this.#batchDelayMs);
    if (waitedMs >= timeoutMs) {
      callback(waitedMs);
      return;
    }
    const stepEndMs = Math.min(waitedMs + timeoutMs / 2, timeoutMs);
    this.#node.after(stepEndMs - waitedMs, () => this.#afterTimeout(hub, stepEndMs, callback));
  }
}

/**
 * A multi-writer, eventually consistent log, replicated by anti-entropy gossip through a hub.
 *
 * Any node appends to its own replica without waiting for the others. In each round, it sends the hub the
 * entries that the hub is missing, and the hub sends every node the entries that it is missing. Replicas that
 * are equal exchange only heartbeats. This is not consensus: entries are delivered in causal order, and
 * concurrent ones in any order.
 *
 * Each mechanism has its own file, with its invariant. Read them in this order:
 *
 * 1. `clock.ts`           timestamps that respect causality
 * 2. `version-vector.ts`  a summary of what a replica holds
 * 3. `anti-entropy.ts`    computing and merging the difference between two replicas
 * 4. `peer.ts`            acknowledgements, resending and round-trip times
 * 5. `hub-failover.ts`    replacing a hub that is unreachable
 * 6. `watermark.ts`       the prefix of the log that is final, for logs with offsets
 * 7. `modes.ts`           how a node resumes writing after a restart, with and without offsets
 *
 * This file connects them to a node, and decides when to send and to whom. There is one kind of message, with
 * the sender's version vector and a delta. A *push* asks for an acknowledgement. An *ack* does not, but it
 * carries a delta all the same, and a push also serves as an ack. Messages are sent in a *flush*:
 *
 * | trigger                          | a follower flushes    | a hub flushes                           |
 * |----------------------------------|-----------------------|-----------------------------------------|
 * | a round begins                   | immediately           | after the batch delay                   |
 * | `append`, if `batchDelayMs` set  | immediately           | after the batch delay                   |
 * | gossip brings something new      | no: the ack waits     | after the batch delay                   |
 * | the hub times out                | becomes a hub, and flushes immediately                          |
 *
 * A flush sends each peer at most one message:
 *
 * | role     | recipient      | a push, if it is behind or a heartbeat is due | otherwise            |
 * |----------|----------------|-----------------------------------------------|----------------------|
 * | follower | its hub        | always, and the hub's timeout starts          | an ack, if owed      |
 * | follower | any other peer | only with `fullMesh`, and not in backoff      | an ack, if owed      |
 * | hub      | every peer     | not in backoff                                | an ack, if owed      |
 *
 * A push without anything new is a retransmission, and waits until the previous push has timed out.
 *
 * An ack does not wait for the next round if its receiver may have started the hub's timeout. That is the
 * case when a hub gets a push that causes no flush, such as a heartbeat. It is also the case in a partial
 * partition, where a node that cannot reach the hub may follow a follower.
 */
import { message } from "../definition.ts";
import type { Json } from "../message.ts";
import type { Node } from "../node/node.ts";
import type { Delta, Replica, StateMachine } from "./anti-entropy.ts";
import { HubFailover } from "./hub-failover.ts";
import { createOffsetMode, createWallClockMode } from "./modes.ts";
import { Peer, type Timestamps } from "./peer.ts";
import { isBehind } from "./version-vector.ts";
import type { Watermark } from "./watermark.ts";

/** All nodes must use the same options. */
export interface ReplicatedLogOptions {
  /**
   * The time between gossip rounds. Rounds start at multiples of it on the wall clock, so the hub receives
   * all nodes' messages at about the same time and can answer them in one batch.
   */
  readonly intervalMs: number;
  /**
   * If set, a node sends its new entries to the hub immediately instead of in the next round, and the hub
   * collects entries for this long before it forwards them. This lowers latency and costs more messages.
   */
  readonly batchDelayMs?: number | undefined;
  /**
   * Selects the offset mode instead of the wall-clock mode: timestamps are small integers that can serve as
   * offsets, and the log maintains a `watermark`. Append only after `start()` has resolved.
   */
  readonly useOffsets?: boolean | undefined;
  /** Makes each node gossip with all others, not only with the hub. `countAcks` needs this. */
  readonly fullMesh?: boolean | undefined;
}

interface Gossip<T> extends Delta<T>, Timestamps {
  /** The name of `wantsAck` on the wire. It is true in a push. If acks set it, the exchange would not end. */
  readonly wantsAnswer: boolean;
}

/** Without `batchDelayMs`, the hub waits this fraction of a round for all nodes' messages to arrive. */
const DEFAULT_BATCH_DELAY_IN_ROUNDS = 1 / 8;

/** A timer may fire slightly early. Within this fraction of a round, the round counts as started. */
const TIMER_TOLERANCE_IN_ROUNDS = 0.05;

/**
 * How long a starting node waits for silent peers before it appends. No estimate can help here, since a node
 * that has never had a reply cannot tell a slow link from a cut one. In a partition, clients wait this long.
 */
const RECOVERY_TIME_LIMIT_MS = 1_000;

/**
 * The same with `fullMesh`, whose users wait for `countAcks`. That never counts an entry from before the end
 * of recovery, so giving up early would gain nothing. The limit leaves time for a reply to the client.
 */
const FULL_MESH_RECOVERY_TIME_LIMIT_MS = 3_000;

export class ReplicatedLog<T extends Json> {
  readonly #gossip = message<Gossip<T>>("gossip");
  readonly #node: Node;
  readonly #options: ReplicatedLogOptions;
  readonly #replica: Replica<T>;
  readonly #peers: readonly Peer[];
  readonly #failover: HubFailover;
  /** Undefined in wall-clock mode. */
  readonly #watermark: Watermark<T> | undefined;
  readonly #batchDelayMs: number;
  #started: Promise<void> | undefined;
  #isFlushScheduled = false;

  /**
   * Create the log in `node.onInit`, when the node knows its peers.
   * @throws {RangeError} if `intervalMs` is not a positive number
   */
  constructor(node: Node, options: ReplicatedLogOptions, stateMachine: StateMachine<T>) {
    if (!(options.intervalMs > 0)) {
      throw new RangeError(`ReplicatedLog: intervalMs must be a positive number, not ${options.intervalMs}`);
    }
    this.#node = node;
    this.#options = options;
    this.#batchDelayMs = options.batchDelayMs ?? options.intervalMs * DEFAULT_BATCH_DELAY_IN_ROUNDS;
    const createMode = options.useOffsets ? createOffsetMode : createWallClockMode;
    this.#peers = node.peers.map((id) => new Peer(id, options.intervalMs, node.runtime.now()));
    const { replica, watermark } = createMode(node, stateMachine);
    this.#replica = replica;
    this.#watermark = watermark;
    this.#failover = new HubFailover(node, this.#batchDelayMs);
    node.on(this.#gossip, (gossip, { src }) => this.#receive(src, gossip));
  }

  /**
   * Starts gossiping, unless it has started already. Call it in every client request, and not earlier.
   *
   * The constructor cannot do this. During `init`, other nodes may not be running yet, and Maelstrom stops
   * reading from a node that sends to one of them. The first request or gossip shows that all are running.
   *
   * With `useOffsets`, it resolves once the node has asked its peers which offsets it used before a restart.
   */
  start(): Promise<void> {
    this.#started ??= this.#startOnce();
    return this.#started;
  }

  /** Appends an entry, applies it locally, and returns its timestamp. It is replicated in the background. */
  append(value: T): number {
    void this.start();
    const timestamp = this.#replica.append(value);
    if (this.#options.batchDelayMs !== undefined) this.#scheduleFlush();
    return timestamp;
  }

  /** With `useOffsets`: this node has all entries up to this timestamp, and no more will be added there. */
  get watermark(): number {
    return this.#watermark?.timestamp ?? 0;
  }

  /**
   * Counts the peers that have acknowledged the entry that this node appended at `timestamp`. With
   * `useOffsets`, the count stays 0 for an entry that was appended before all peers had replied to recovery.
   */
  countAcks(timestamp: number): number {
    // A peer's vector would cover a reused offset because of the old entry, without having the new one.
    if (this.#watermark?.mayBeReused(timestamp)) return 0;
    const { writer } = this.#replica;
    return this.#peers.filter((peer) => (peer.reportedVersion[writer] ?? 0) >= timestamp).length;
  }

  async #startOnce(): Promise<void> {
    this.#scheduleNextRound();
    const timeLimitMs = this.#options.fullMesh ? FULL_MESH_RECOVERY_TIME_LIMIT_MS : RECOVERY_TIME_LIMIT_MS;
    await this.#watermark?.recover(this.#peers, timeLimitMs);
  }

  #receive(senderId: string, gossip: Gossip<T>): void {
    const sender = this.#peers.find((peer) => peer.id === senderId);
    if (sender === undefined) return;
    void this.start();
    const { known: senderVersion, wantsAnswer: wantsAck } = gossip;
    const now = this.#node.runtime.now();
    sender.recordReceived(senderVersion, wantsAck, now);
    sender.readTimestamps(gossip);
    this.#failover.recordReceived(senderId);
    const hasAdvanced = this.#replica.merge(gossip);
    if (hasAdvanced) this.#watermark?.advance();
    if (hasAdvanced && this.#failover.isHub) this.#scheduleFlush();
    if (wantsAck && this.#isAckUrgent(sender)) this.#sendDelta(sender, { wantsAck: false }, now);
  }

  /**
   * Our next round may come after the timeout of a peer that follows us. It would then take over, hear from
   * us, follow us again, and so on.
   */
  #isAckUrgent(peer: Peer): boolean {
    if (!this.#failover.mayBeHubOf(peer.id)) return false;
    if (this.#failover.isHub) return !this.#isFlushScheduled;
    // In a full mesh, every peer pushes to us, whichever node it follows.
    return this.#options.fullMesh !== true;
  }

  #scheduleNextRound(): void {
    const { intervalMs } = this.#options;
    const wallTime = this.#node.runtime.wallTime();
    const currentRound = Math.floor(wallTime / intervalMs + TIMER_TOLERANCE_IN_ROUNDS);
    const nextRoundAt = (currentRound + 1) * intervalMs;
    this.#node.after(nextRoundAt - wallTime, () => {
      this.#scheduleNextRound();
      this.#scheduleFlush();
    });
  }

  /** Schedules a flush, unless one is pending: immediately on a follower, after the batch delay on a hub. */
  #scheduleFlush(): void {
    if (this.#isFlushScheduled) return;
    this.#isFlushScheduled = true;
    this.#node.after(this.#failover.isHub ? this.#batchDelayMs : 0, () => {
      this.#isFlushScheduled = false;
      this.#flush();
    });
  }

  /** Sends each peer a push, an ack or nothing, as in the second table above. */
  #flush(): void {
    const { version } = this.#replica;
    const now = this.#node.runtime.now();
    for (const peer of this.#peers) {
      const needsPush = this.#failover.isHeartbeatDue(peer, now) || isBehind(peer.presumedVersion, version);
      if (needsPush && this.#mayPushTo(peer, now) && !peer.isPushInFlight(version, now)) {
        this.#sendDelta(peer, { wantsAck: true }, now);
        const isOurHub = peer.id === this.#failover.hubId;
        if (isOurHub) this.#failover.expectAck(peer, version, now, () => this.#takeOverFrom(peer));
      } else if (peer.isOwedAck) {
        this.#sendDelta(peer, { wantsAck: false }, now);
      }
    }
  }

  #mayPushTo(peer: Peer, now: number): boolean {
    // Pushes to the hub need no backoff: a silent hub is replaced, and holding them back would add latency.
    if (peer.id === this.#failover.hubId) return true;
    const pushesToAll = this.#failover.isHub || this.#options.fullMesh === true;
    return pushesToAll && !peer.isBackingOff(now);
  }

  #sendDelta(peer: Peer, { wantsAck }: { readonly wantsAck: boolean }, now: number): void {
    const delta = this.#replica.computeDelta(peer.presumedVersion);
    this.#node.send(peer.id, this.#gossip, { ...delta, ...peer.takeTimestamps(now), wantsAnswer: wantsAck });
    peer.recordSent(delta.known, wantsAck, now);
  }

  #takeOverFrom(formerHub: Peer): void {
    for (const peer of this.#peers) {
      // A follower rarely hears from the other followers, so their vectors here are stale. Presume that they
      // have what the hub had. Sending the whole log to everyone could keep nodes so busy that they miss
      // their own timeouts and become hubs too.
      peer.presumeVersion(formerHub.presumedVersion);
      // All followers tend to take over at once. If each pushed every batch to every peer until the best of
      // them is known, a failover would cost n² messages several times over.
      peer.presumeUnreachable();
    }
    this.#flush();
  }
}

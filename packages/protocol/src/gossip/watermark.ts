/**
 * The low watermark: the timestamp up to which the log is final.
 *
 * Entries arrive out of timestamp order, so a reader who has seen timestamp 4 might never look back for a 3
 * that is still on its way. But the version vector says, for each node, up to which timestamp nothing more
 * will come. The minimum over all nodes is the watermark. This is the stability test of Lamport's replicated
 * state machine (1978): an entry's position is settled once every node has been heard from beyond it.
 *
 * Invariant: the replica has every entry at or below its watermark, and no node will ever write another one
 * there. All nodes therefore agree on the entries, and their order, up to the lower of their watermarks.
 *
 * An idle node would hold the watermark back, so each node gives up its unused timestamps whenever it sees a
 * greater one, like a skip in Mencius (Mao et al. 2008). An unreachable node does hold it back: during a
 * partition, appends succeed but the watermark stalls.
 *
 * A skip is a promise, and it must survive a restart. Nodes have no disk, so a starting node recovers its own
 * version from its peers before it writes or skips. Recovery misses an offset, and the invariant can break,
 * in two cases: a peer that knows the offset does not reply in time, or gossip from before the crash is
 * still in flight. The node may then issue that offset again, and replicas keep the entry that came first.
 */
import { message } from "../definition.ts";
import { isRpcError } from "../error/rpc-error.ts";
import type { Json } from "../message.ts";
import type { Node } from "../node/node.ts";
import type { Timer } from "../runtime.ts";
import type { Delta, Replica } from "./anti-entropy.ts";
import type { Peer } from "./peer.ts";
import { isBehind, type VersionVector } from "./version-vector.ts";

/** Asks a peer for a delta. The field name is the wire format. */
interface CatchUpRequest {
  /** The requester's version vector. */
  readonly known: VersionVector;
}

/**
 * A request for a delta stays open this long, although it is repeated sooner. A late reply is as good as any.
 */
const LATE_REPLY_WINDOW_MS = 30_000;

/** Requires every replica to write under its node's ID, also after a restart. */
export class Watermark<T extends Json> {
  readonly #catchUp = message<CatchUpRequest, Delta<T>>("catch_up");
  readonly #node: Node;
  readonly #replica: Replica<T>;
  /** Set once all peers have replied to recovery, or its time is up. */
  #maySkip = false;
  /** Our own version when the last peer had replied to recovery, or Infinity until then. */
  #recoveredUpTo = Number.POSITIVE_INFINITY;

  constructor(node: Node, replica: Replica<T>) {
    this.#node = node;
    this.#replica = replica;
    node.on(this.#catchUp, ({ known }) => replica.computeDelta(known));
  }

  get timestamp(): number {
    const { version } = this.#replica;
    return Math.min(...this.#node.nodeIds.map((nodeId) => version[nodeId] ?? 0));
  }

  /**
   * Learns from all peers which timestamps this node used or skipped before it restarted, if it did.
   *
   * After `timeLimitMs` it resolves anyway, and keeps asking silent peers in the background. A first start
   * looks the same as a restart, so waiting for them would make a new cluster unavailable during a partition.
   */
  async recover(peers: readonly Peer[], timeLimitMs: number): Promise<void> {
    const silentPeers = new Set(peers);
    await new Promise<void>((resolve) => {
      const timeLimit = this.#node.after(timeLimitMs, resolve);
      const finish = (): void => {
        timeLimit.cancel();
        resolve();
      };
      this.#catchUpWithAll(silentPeers).then(finish, finish);
    });
    if (silentPeers.size > 0) {
      const names = [...silentPeers].map(({ id }) => id).join(", ");
      this.#node.log.warn(`Could not catch up with ${names}. If this node restarted, it may reuse offsets.`);
    }
    this.#maySkip = true;
    this.advance();
  }

  /** Whether this node issued `timestamp` before all peers had said which ones it had used before. */
  mayBeReused(timestamp: number): boolean {
    return timestamp <= this.#recoveredUpTo;
  }

  /**
   * Lets the watermark pass the timestamps that this node has seen. Does nothing before recovery: our own
   * version would then cover entries that we wrote before the restart, and peers would never send them back.
   */
  advance(): void {
    if (this.#maySkip) this.#replica.skipUnusedTimestamps();
  }

  /** Removes each peer from the set once we have all that it has. Rejects only if this node shuts down. */
  async #catchUpWithAll(silentPeers: Set<Peer>): Promise<void> {
    const catchUps = [...silentPeers].map(async (peer) => {
      await this.#catchUpWith(peer);
      silentPeers.delete(peer);
    });
    await Promise.all(catchUps);
    this.#recoveredUpTo = this.#replica.version[this.#replica.writer] ?? 0;
  }

  async #catchUpWith(peer: Peer): Promise<void> {
    for (;;) {
      const delta = await this.#pullDelta(peer);
      this.#replica.merge(delta);
      this.advance();
      if (!isBehind(this.#replica.version, delta.known)) return;
    }
  }

  /** Asks a peer for a delta, again after each timeout, and resolves to the first reply to any request. */
  async #pullDelta(peer: Peer): Promise<Delta<T>> {
    const { runtime } = this.#node;
    const requests = new AbortController();
    let retry: Timer | undefined;
    try {
      return await new Promise<Delta<T>>((resolve, reject) => {
        const sendRequest = (): void => {
          const sentAt = runtime.now();
          const { timeoutMs } = peer.rtt;
          retry = this.#node.after(timeoutMs, () => {
            peer.rtt.backOff(timeoutMs);
            sendRequest();
          });
          const options = { timeoutMs: LATE_REPLY_WINDOW_MS, signal: requests.signal };
          this.#node.rpc(peer.id, this.#catchUp, { known: this.#replica.version }, options).then(
            (delta) => {
              peer.rtt.addSample(runtime.now() - sentAt);
              resolve(delta);
            },
            (error) => {
              if (isNodeClosed(error)) reject(error);
            },
          );
        };
        sendRequest();
      });
    } finally {
      retry?.cancel();
      requests.abort();
    }
  }
}

/** Whether a request failed because this node has stopped or its input has ended, so no reply can arrive. */
function isNodeClosed(error: unknown): boolean {
  return isRpcError(error) && error.noReply !== undefined && error.noReply.reason !== "timeout";
}

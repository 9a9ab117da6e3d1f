/**
 * Tracks one peer: the version vector that it has reported, the acknowledgements outstanding in each
 * direction, and the round-trip time to it.
 *
 * There is no separate acknowledgement message. Every gossip message conveys its sender's version vector,
 * which acknowledges all the entries that it covers, like a cumulative ACK in TCP.
 *
 * Such an acknowledgement may have waited for a round. So round trips are measured with timestamps, as in TCP
 * (RFC 7323). Each message has the time of its sending. The next message in the other direction echoes that
 * time, plus however long the peer has held it:
 *
 *     n1 sends at 100        { sentAt: 100 }
 *     n0 holds it for 300    { echo: 400 }
 *     n1 receives at 600     the round trip is 600 − 400 = 200
 *
 * A node only ever subtracts readings of its own clock, so the clocks need not agree.
 */
import { RttEstimator, type RttEstimatorOptions } from "../rtt-estimator.ts";
import type { Link } from "./link.ts";
import { isBehind, type VersionVector } from "./version-vector.ts";

/**
 * The timeout of a push, after which it is repeated. It needs no backoff, because echoed timestamps measure
 * even a link that is slower than the timeout. A round trip beyond the ceiling has outlasted a client's
 * request, and is more likely to be a paused process than a link.
 */
const TIMEOUTS: RttEstimatorOptions = { initialMs: 1_250, minMs: 500, maxMs: 5_000 };

/** The minimum time between pushes to a silent peer. Most of them are lost. */
export const PROBE_INTERVAL_MS = 1_000;

/** The fields of a gossip message that measure round trips. Their names are the wire format. */
export interface Timestamps {
  /** By the sender's monotonic clock. */
  readonly sentAt: number;
  /** By the receiver's monotonic clock. Absent if the sender has received nothing since its last message. */
  readonly echo?: number;
}

/** The fields of a gossip message that describe its sender, once `link.ts` has restored the vector. */
export interface Header extends Timestamps {
  /** The sender's version vector. */
  readonly known: VersionVector;
  /** True in a push. If acks set it too, the exchange would not end. */
  readonly wantsAnswer: boolean;
}

export class Peer {
  readonly id: string;
  readonly rtt: RttEstimator = new RttEstimator(TIMEOUTS);
  readonly link: Link;
  readonly #roundIntervalMs: number;
  #reportedVersion: VersionVector = {};
  #presumedVersion: VersionVector = {};
  #lastReceivedAt: number;
  #lastSentAt = Number.NEGATIVE_INFINITY;
  /** The `sentAt` of the peer's latest message, until we have echoed it. */
  #timestampToEcho: number | undefined;
  /** Whether the peer has pushed, and we have not sent it anything since. */
  #isOwedAck = false;
  /** Our version vector at our latest push, and the time of that push. */
  #pushedVersion: VersionVector = {};
  #lastPushAt = Number.NEGATIVE_INFINITY;
  /** When we sent the oldest push since the peer's latest message, if there is one. */
  #unackedSince: number | undefined;

  constructor(id: string, roundIntervalMs: number, now: number, link: Link) {
    this.id = id;
    this.link = link;
    this.#roundIntervalMs = roundIntervalMs;
    this.#lastReceivedAt = now;
  }

  /** The newest version vector that the peer has sent. */
  get reportedVersion(): VersionVector {
    return this.#reportedVersion;
  }

  /**
   * The version vector that full packets for this peer are computed against: the reported one, or a guess from
   * `presumeVersion`. A wrong guess costs one round trip: the peer rejects the delta, and asks for a resync.
   *
   * Sending does not advance it. After a rewind, one packet therefore repeats the entries that are still
   * unacknowledged, and makes up for any number of lost packets.
   */
  get presumedVersion(): VersionVector {
    return this.#presumedVersion;
  }

  /** When the peer's latest message arrived. Before the first one, it is when this node was initialised. */
  get lastReceivedAt(): number {
    return this.#lastReceivedAt;
  }

  /** When we sent the peer our latest message, or -Infinity before the first one. */
  get lastSentAt(): number {
    return this.#lastSentAt;
  }

  /** Whether any message has arrived. Every vector names at least its sender. */
  get hasBeenHeard(): boolean {
    return Object.keys(this.#reportedVersion).length > 0;
  }

  /** Whether we owe the peer an acknowledgement. */
  get isOwedAck(): boolean {
    return this.#isOwedAck;
  }

  recordReceived({ known: version, wantsAnswer: wantsAck, sentAt, echo }: Header, now: number): void {
    // Ignore a vector with nothing new, which may have arrived out of order and would undo an ack. Any other
    // vector replaces the old one. That includes a restarted peer's smaller vector, because it names a new
    // writer.
    if (isBehind(this.#reportedVersion, version)) this.#reportedVersion = version;
    this.#presumedVersion = this.#reportedVersion;
    this.#lastReceivedAt = now;
    this.#unackedSince = undefined;
    if (wantsAck) this.#isOwedAck = true;
    this.#timestampToEcho = sentAt;
    // An echo from before our restart usually gives a negative sample, which the estimator ignores.
    if (echo !== undefined) this.rtt.addSample(now - echo);
  }

  recordSent(version: VersionVector, wantsAck: boolean, now: number): void {
    this.#lastSentAt = now;
    this.#isOwedAck = false;
    if (!wantsAck) return;
    this.#pushedVersion = version;
    this.#lastPushAt = now;
    this.#unackedSince ??= now;
  }

  /**
   * Returns the timestamps for a message that is sent now. Echoing once keeps a delay from counting twice.
   */
  takeTimestamps(now: number): Timestamps {
    const sentAt = Math.floor(now);
    const received = this.#timestampToEcho;
    this.#timestampToEcho = undefined;
    if (received === undefined) return { sentAt };
    const heldMs = now - this.#lastReceivedAt;
    return { sentAt, echo: Math.floor(received + heldMs) };
  }

  /** Guesses that the peer has reached `version`, until its next message says otherwise. */
  presumeVersion(version: VersionVector): void {
    if (isBehind(this.#presumedVersion, version)) this.#presumedVersion = version;
  }

  /** Limits pushes to the rate of probes, until the peer's next message. */
  presumeUnreachable(): void {
    this.#unackedSince = Number.NEGATIVE_INFINITY;
  }

  /** Counts the time until the next probe from `now`. */
  deferProbe(now: number): void {
    this.#lastPushAt = now;
  }

  /** Whether a push of `version` would only repeat the previous one, which has not timed out yet. */
  isPushInFlight(version: VersionVector, now: number): boolean {
    const hasNews = isBehind(this.#pushedVersion, version);
    return !hasNews && now - this.#lastPushAt < this.rtt.timeoutMs;
  }

  /** Whether our earlier messages seem lost: the peer is silent, or a push of `version` has timed out. */
  isLossSuspected(version: VersionVector, now: number): boolean {
    if (this.isUnreachable(now)) return true;
    // A push with new entries is not a retransmission. The previous push's ack may take a round.
    if (isBehind(this.#pushedVersion, version)) return false;
    const hasTimedOut = now - this.#lastPushAt >= this.rtt.timeoutMs;
    return hasTimedOut && isBehind(this.#reportedVersion, this.#pushedVersion);
  }

  /** Whether a message that arrives now with this `ack` shows that our latest one is lost. */
  hasMissedLatest(ack: number | undefined, now: number): boolean {
    const wasDue = now - this.#lastSentAt >= this.rtt.timeoutMs;
    return wasDue && ack !== this.link.latestSeq;
  }

  /** Whether the peer has been silent for a while, and no push is under way that would show why. */
  isIdle(now: number): boolean {
    return this.#unackedSince === undefined && now - this.#lastReceivedAt >= this.#probeIntervalMs;
  }

  /** Whether to hold back a push, because the peer is presumed unreachable and was probed recently. */
  isBackingOff(now: number): boolean {
    return this.isUnreachable(now) && now - this.#lastPushAt < this.#probeIntervalMs;
  }

  /** Whether the peer has been silent for too long after a push, or ever since `presumeUnreachable`. */
  isUnreachable(now: number): boolean {
    if (this.#unackedSince === undefined) return false;
    // A reachable peer acknowledges in its next round at the latest.
    return now - this.#unackedSince > this.#roundIntervalMs + this.#probeIntervalMs;
  }

  get #probeIntervalMs(): number {
    return Math.max(PROBE_INTERVAL_MS, this.rtt.timeoutMs);
  }
}

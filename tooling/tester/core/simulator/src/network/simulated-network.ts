/**
 * A simulation of Maelstrom's network (MAELSTROM.md sections 4.2, 4.3 and 5). Each address has a `Mailbox`.
 *
 * The trace gets a `send` event for each accepted message, a `recv` event for each delivery and, unlike
 * Maelstrom's journal, a `drop` event for each loss. A duplicated message has one `send` and two `recv`
 * events. A message that a fault delays enters the receiver's mailbox late, so that others can overtake it.
 * On a FIFO network, messages wait outside the mailbox until their turn, except for those of clients.
 */
import {
  type CrashPoint,
  createSendEvent,
  type DropReason,
  involvesClient,
  type LinkFault,
  type Nanoseconds,
  NS_PER_MS,
  type SourceLocation,
  type TraceSink,
} from "@gossip-glomers/trace";
import type { Clock, Scheduled } from "../clock/clock.ts";
import type { Jitter } from "../random/jitter.ts";
import type { Random } from "../random/random.ts";
import { milliseconds } from "../vocabulary.ts";
import { type NetworkBaseline, replayDraws } from "./baseline.ts";
import { FifoOrder } from "./fifo-order.ts";
import { Mailbox, type QueuedMessage } from "./mailbox.ts";
import {
  createDelaySampler,
  createLatencySampler,
  type Delays,
  type Envelope,
  type Impairment,
  type Latency,
  type LatencySampler,
  type MessageScheduler,
  type OutgoingMessage,
  type Route,
} from "./message.ts";
import type { PinMatcher } from "./pinned-network.ts";
import { RoundTrips } from "./round-trips.ts";

/** After `calm()`, the latency gradually drops to this cap. The cap is far below any election timeout. */
const CALM_LATENCY_MS = 10;

/** Maelstrom's main branch queues this many messages for a killed node (MAELSTROM.md section 2). */
const MAX_BACKLOG_MESSAGES = 10;

/** The fault that blocks a link. Partitions and one-way faults start and heal independently. */
type BlockCause = Extract<DropReason, "partition" | "one-way">;

const BLOCK_CAUSES: readonly BlockCause[] = ["partition", "one-way"];

/** Sees each message before and after it is sent. Returns false if the sender has been halted. */
type SendWatcher = (when: CrashPoint["when"], message: Envelope) => boolean;

/**
 * Intercepts each message when it is due. The gate must call `deliver` exactly once, either immediately or
 * later.
 */
type DeliveryGate = (message: Envelope, deliver: () => void) => void;

/** The source or destination of a message is not attached to the network. */
export class UnknownAddressError extends Error {
  override readonly name: string = "UnknownAddressError";
  readonly address: string;
  readonly role: "source" | "destination";
  /** Whether the address was attached earlier, as for a closed client or a killed node. */
  readonly isGone: boolean;

  constructor(address: string, role: "source" | "destination", isGone: boolean) {
    super(
      `no node, client or service has the ${role} ${JSON.stringify(address)}${isGone ? " any more" : ""}`,
    );
    this.address = address;
    this.role = role;
    this.isGone = isGone;
  }
}

export interface SimulatedNetworkOptions {
  readonly clock: Clock;
  readonly latency: Latency;
  /** The stream for latencies and impairments. No other component may draw from it. */
  readonly random: Random;
  readonly trace: TraceSink;
  readonly scheduler?: MessageScheduler;
  /** Whether each link delivers its messages in send order. */
  readonly isFifo?: boolean;
  /** Adds processing time to the latency of messages among nodes and services. */
  readonly jitter?: Jitter | undefined;
  /**
   * The original run, if this is a modified rerun. A message that occurs in both runs gets the same latency
   * and faults.
   */
  readonly baseline?: NetworkBaseline;
  /** Like `baseline`, but tolerates shifts in send times. Used while shrinking a run. */
  readonly pins?: PinMatcher;
}

export class SimulatedNetwork {
  readonly #clock: Clock;
  readonly #trace: TraceSink;
  readonly #sampleLatency: LatencySampler;
  readonly #sampleDuplicateLatency: LatencySampler;
  readonly #random: Random;
  readonly #scheduler: MessageScheduler | undefined;
  readonly #baseline: NetworkBaseline | undefined;
  readonly #pins: PinMatcher | undefined;
  readonly #jitter: Jitter | undefined;
  readonly #fifoOrder: FifoOrder | null;
  /**
   * Slows down long series of round trips, so that the clock advances on a zero-latency network. Null if
   * there is latency.
   */
  readonly #roundTrips: RoundTrips | null;
  readonly #mailboxes = new Map<string, Mailbox>();
  /** Addresses that were detached. */
  readonly #detached = new Set<string>();
  /** Addresses of killed nodes that will restart. */
  readonly #down = new Set<string>();
  /** For each node that `takeDown` keeps messages for, those messages and their deadlines. */
  readonly #backlogs = new Map<string, Omit<QueuedMessage, "sequence">[]>();
  /** For each node that has not started yet, the messages that wait for it. */
  readonly #heldMessages = new Map<string, { readonly message: Envelope; readonly latencyMs: number }[]>();
  /** For each cause, maps a receiver to the sources whose messages it drops. */
  readonly #blockedLinks: { readonly [cause in BlockCause]: Map<string, Set<string>> } = {
    partition: new Map(),
    "one-way": new Map(),
  };
  /**
   * Randomly decides whether to drop, duplicate or delay a message. Null while the network is not impaired.
   */
  #sampleDelays: ((message: OutgoingMessage) => Delays) | null = null;
  /**
   * Keeps scripted link faults separate from random delays (stragglers.ts), because they start and end
   * independently. `#linkFaults` is the combined list.
   */
  readonly #linkFaultsByCause = new Map<"links" | "straggle", readonly LinkFault[]>();
  #linkFaults: readonly LinkFault[] = [];
  #sendWatcher: SendWatcher | null = null;
  #gate: DeliveryGate | null = null;
  /** The timers of messages that a fault delays, and that have not entered a mailbox yet. */
  readonly #delayTimers = new Set<Scheduled>();
  readonly #meanLatencyMs: number;
  #calmSince: Nanoseconds | null = null;
  #delaysEndAt: Nanoseconds = 0;
  #nextId = 0;

  constructor(options: SimulatedNetworkOptions) {
    this.#clock = options.clock;
    this.#trace = options.trace;
    this.#random = options.random;
    this.#scheduler = options.scheduler;
    this.#meanLatencyMs = options.latency.mean;
    this.#fifoOrder = options.isFifo === true ? new FifoOrder() : null;
    this.#roundTrips = options.latency.mean === 0 ? new RoundTrips() : null;
    this.#baseline = options.baseline;
    this.#jitter = options.jitter;
    this.#pins = options.pins;
    this.#sampleLatency = this.#followBaseline(createLatencySampler(options.latency, options.random));
    // Duplicates use a separate stream, so that they do not shift the latencies of other messages.
    this.#sampleDuplicateLatency = createLatencySampler(
      options.latency,
      options.random.split("second latency"),
    );
  }

  /** Registers `address`. Its messages are passed to `receive`, one at a time. */
  attach(address: string, receive: (message: Envelope) => void): void {
    this.#detached.delete(address);
    this.#down.delete(address);
    const deliver = (message: Envelope): void => {
      this.#trace.write({ kind: "recv", at: this.#clock.now(), id: message.id });
      receive(message);
    };
    const deliverIfAttached = (message: Envelope): void => {
      if (this.#mailboxes.get(address) === mailbox) deliver(message);
      else this.#enqueue(message, 0);
    };
    const mailbox = new Mailbox(this.#clock, {
      shouldDrop: (message) => this.#dropIfBlocked(message),
      deliver: (message) => {
        if (this.#gate === null) deliver(message);
        else this.#gate(message, () => deliverIfAttached(message));
      },
    });
    this.#mailboxes.set(address, mailbox);
  }

  /** Accepts messages for a node that has not started yet, and holds them until `releaseMessages`. */
  holdMessages(address: string): void {
    this.#heldMessages.set(address, []);
  }

  /** Delivers the held messages as if they had just been sent. The address must be attached by now. */
  releaseMessages(address: string): void {
    const held = this.#heldMessages.get(address) ?? [];
    this.#heldMessages.delete(address);
    for (const { message, latencyMs } of held) this.#enqueue(message, latencyMs);
  }

  /** Unregisters `address` and discards its undelivered messages. Sending to or from it is then an error. */
  detach(address: string): void {
    const mailbox = this.#mailboxes.get(address);
    if (mailbox === undefined) return;
    mailbox.close();
    this.#mailboxes.delete(address);
    this.#detached.add(address);
  }

  /**
   * Marks a killed node as down. Its address stays valid, but messages that arrive before the restart are
   * dropped. Messages that arrive after the restart reach the new process.
   *
   * @param keepsBacklog - queues the first few messages for `deliverBacklog` instead, as Maelstrom does
   */
  takeDown(address: string, keepsBacklog = false): void {
    const mailbox = this.#mailboxes.get(address);
    if (mailbox === undefined) return;
    this.#mailboxes.delete(address);
    this.#down.add(address);
    const undelivered = mailbox.close();
    if (keepsBacklog) {
      // Maelstrom writes the message that it has already dequeued to the dead process.
      const [dequeued, ...queued] = undelivered;
      if (dequeued !== undefined) this.#drop(dequeued.message, "down");
      this.#backlogs.set(address, queued);
      return;
    }
    for (const { message, at } of undelivered) {
      if (at > this.#clock.now()) this.#enqueueAt(at, message, 0);
      else this.#drop(message, "down");
    }
  }

  /** Gives a restarted node the messages that were kept for it, earliest first, while its queue has room. */
  deliverBacklog(address: string): void {
    const backlog = this.#backlogs.get(address) ?? [];
    this.#backlogs.delete(address);
    const room = MAX_BACKLOG_MESSAGES - (this.#mailboxes.get(address)?.size ?? 0);
    for (const [index, { message, at }] of backlog.toSorted((a, b) => a.at - b.at).entries()) {
      if (index < room) this.#enqueue(message, Math.max(0, at - this.#clock.now()) / NS_PER_MS);
      else this.#drop(message, "down");
    }
  }

  /**
   * Detaches all addresses and discards all messages in flight, without trace events. In real time, the clock
   * keeps running after the run ends, so the messages would otherwise still be delivered.
   */
  close(): void {
    for (const address of [...this.#mailboxes.keys()]) this.detach(address);
    for (const timer of this.#delayTimers) timer.cancel();
    this.#delayTimers.clear();
  }

  isAttached(address: string): boolean {
    return this.#mailboxes.has(address);
  }

  /** Whether a message to `address` is due now. Ignores a message that is already being delivered. */
  hasDueMessage(address: string): boolean {
    return this.#mailboxes.get(address)?.hasDueMessage === true;
  }

  /** Whether a fault currently drops every message on this route. */
  isRouteDown({ src, dest }: Route): boolean {
    if (this.#down.has(dest) || this.#findBlockCause(src, dest) !== undefined) return true;
    return this.#linkFaults.some(([from, to, , copies]) => from === src && to === dest && copies === 0);
  }

  /**
   * Sends a message and returns its id.
   * @param source - the line that sent it, for the trace
   * @param writer - the node that wrote it, also only for the trace
   * @throws {UnknownAddressError} if an address is unknown; the id is consumed anyway
   */
  send(outgoing: OutgoingMessage, source?: SourceLocation, writer?: string): number {
    const { src, dest, keepsKeyOrder } = outgoing;
    // Maelstrom assigns the id before it checks the addresses. Doing the same keeps ids comparable.
    const id = this.#nextId++;
    if (!this.#mailboxes.has(src)) throw new UnknownAddressError(src, "source", this.#detached.has(src));
    if (!this.#mailboxes.has(dest) && !this.#down.has(dest) && !this.#heldMessages.has(dest)) {
      throw new UnknownAddressError(dest, "destination", this.#detached.has(dest));
    }

    const body = outgoing.body ?? {};
    const message: Envelope = keepsKeyOrder
      ? { id, src, dest, body, keepsKeyOrder }
      : { id, src, dest, body };
    if (this.#sendWatcher?.("before", message) === false) return id;
    this.#trace.write(createSendEvent(this.#clock.now(), message, source, writer));
    this.#pins?.match(message);
    const waitMs = this.#roundTrips?.measureLatencyMs(message, this.#clock.now()) ?? 0;
    const latencyMs = this.#capLatency(this.#sampleLatency(message)) + waitMs + this.#getJitterMs(message);
    if (this.#scheduler !== undefined && !involvesClient(message)) {
      this.#scheduler.hold(message, (delays) => this.#transmit(message, latencyMs, delays));
    } else if (!this.#mayDelayMessages) {
      this.#enqueue(message, latencyMs);
    } else {
      this.#transmit(message, latencyMs, this.#computeDelays(message));
    }
    this.#sendWatcher?.("after", message);
    return id;
  }

  watchSends(watcher: SendWatcher | null): void {
    this.#sendWatcher = watcher;
  }

  gateDeliveries(gate: DeliveryGate): void {
    this.#gate = gate;
  }

  /** Makes `dest` drop messages from `sources`, in addition to the links that are already blocked. */
  block(dest: string, sources: Iterable<string>, cause: BlockCause = "partition"): void {
    const blockedLinks = this.#blockedLinks[cause];
    const blocked = blockedLinks.getOrInsertComputed(dest, () => new Set<string>());
    for (const source of sources) blocked.add(source);
  }

  /** Unblocks all links that were blocked for `cause`. */
  heal(cause: BlockCause = "partition"): void {
    this.#blockedLinks[cause].clear();
  }

  /** Applies `impairment` to messages sent from now on. Null ends the impairment. */
  impair(impairment: Impairment | null, nodes: ReadonlySet<string>): void {
    const random = this.#random.split("impairment");
    this.#sampleDelays = impairment && this.#followBaseline(createDelaySampler(impairment, random, nodes));
  }

  /**
   * Replaces all link faults registered under `cause`. The new faults apply to messages sent from now on, in
   * addition to any impairment.
   */
  setLinkFaults(faults: readonly LinkFault[], cause: "links" | "straggle" = "links"): void {
    this.#linkFaultsByCause.set(cause, faults);
    this.#linkFaults = [...this.#linkFaultsByCause.values()].flat();
  }

  /**
   * Lowers the latency for the rest of the run. High latency could prevent even a correct cluster from
   * electing a leader.
   */
  calm(): void {
    this.#calmSince = this.#clock.now();
  }

  /** The number of messages sent so far. */
  get sentCount(): number {
    return this.#nextId;
  }

  /** The time by which all messages that a fault has delayed so far are due. It may be in the past. */
  get delaysEndAt(): Nanoseconds {
    return this.#delaysEndAt;
  }

  get #mayDelayMessages(): boolean {
    const hasFaults = this.#sampleDelays !== null || this.#linkFaults.length > 0;
    return hasFaults || this.#fifoOrder !== null || this.#pins !== undefined;
  }

  #followBaseline<Draw>(sample: (route: Route) => Draw): (route: Route) => Draw {
    if (this.#pins !== undefined) return this.#pins.replayDraws(sample, this.#nextId);
    return this.#baseline === undefined ? sample : replayDraws(sample, this.#baseline, this.#nextId);
  }

  /**
   * After `calm`, lowers the latency gradually. A sudden drop would reorder messages on a link with constant
   * latency.
   */
  #capLatency(latencyMs: number): number {
    if (this.#calmSince === null) return latencyMs;
    const elapsedMs = (this.#clock.now() - this.#calmSince) / NS_PER_MS;
    return Math.min(latencyMs, Math.max(CALM_LATENCY_MS, this.#meanLatencyMs - elapsedMs / 2));
  }

  #getJitterMs(route: Route): number {
    if (this.#jitter === undefined || involvesClient(route)) return 0;
    return this.#jitter.getHopDelayMs(route.src, route.dest);
  }

  #computeDelays(message: Envelope): Delays {
    let delays = this.#pins?.findDelays(message) ?? this.#sampleDelays?.(message) ?? [0];
    for (const [src, dest, delayMs, copies] of this.#linkFaults) {
      if (src !== message.src || dest !== message.dest) continue;
      delays = delays.flatMap((delay) => applyLinkFault(delay, delayMs, copies));
    }
    return delays;
  }

  #transmit(message: Envelope, latencyMs: number, delays: Delays): void {
    if (delays.length === 0) this.#drop(message, "loss");
    for (const [copy, delay] of delays.entries()) {
      const copyLatencyMs = copy === 0 ? latencyMs : this.#sampleDuplicateLatency(message);
      if (this.#fifoOrder !== null && !involvesClient(message)) {
        const dueAt = this.#clock.now() + milliseconds(copyLatencyMs);
        this.#enqueueAt(this.#fifoOrder.reserveArrival(message, dueAt, milliseconds(delay)), message, 0);
      } else if (delay === 0) {
        this.#enqueue(message, copyLatencyMs);
      } else {
        this.#enqueueAt(this.#clock.now() + milliseconds(delay), message, copyLatencyMs);
      }
    }
  }

  #enqueueAt(at: Nanoseconds, message: Envelope, latencyMs: number): void {
    const timer = this.#clock.schedule(at, () => {
      this.#delayTimers.delete(timer);
      this.#enqueue(message, latencyMs);
    });
    this.#delayTimers.add(timer);
    this.#delaysEndAt = Math.max(this.#delaysEndAt, at + milliseconds(latencyMs));
  }

  /** Enqueues a message, unless its receiver went down or detached while the message was delayed. */
  #enqueue(message: Envelope, latencyMs: number): void {
    const mailbox = this.#mailboxes.get(message.dest);
    const at = this.#clock.now() + milliseconds(latencyMs);
    if (mailbox !== undefined) mailbox.enqueue(message, at);
    else if (this.#down.has(message.dest)) this.#keepOrDrop(message, at);
    else this.#heldMessages.get(message.dest)?.push({ message, latencyMs });
  }

  #keepOrDrop(message: Envelope, at: Nanoseconds): void {
    const backlog = this.#backlogs.get(message.dest);
    if (backlog !== undefined && backlog.length < MAX_BACKLOG_MESSAGES) backlog.push({ message, at });
    else this.#drop(message, "down");
  }

  #dropIfBlocked(message: Envelope): boolean {
    const cause = this.#findBlockCause(message.src, message.dest);
    if (cause !== undefined) this.#drop(message, cause);
    return cause !== undefined;
  }

  /** If both causes apply, returns the first. */
  #findBlockCause(src: string, dest: string): BlockCause | undefined {
    for (const cause of BLOCK_CAUSES) {
      if (this.#blockedLinks[cause].get(dest)?.has(src) === true) return cause;
    }
    return undefined;
  }

  #drop({ id }: Envelope, reason: DropReason): void {
    this.#trace.write({ kind: "drop", at: this.#clock.now(), id, reason });
  }
}

/** Adds `extraMs` only to the last copy. If a message is duplicated, the first copy still arrives on time. */
function applyLinkFault(delay: number, extraMs: number, copies: number): Delays {
  return Array.from({ length: copies }, (_, copy) => (copy === copies - 1 ? delay + extraMs : delay));
}

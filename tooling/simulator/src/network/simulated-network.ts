/**
 * Maelstrom's network (MAELSTROM.md sections 4.2, 4.3 and 5). `mailbox.ts` empties its queues.
 *
 * The trace has a `send` for each accepted message, a `recv` when it is delivered and, unlike Maelstrom's journal, a
 * `drop` when it is lost. A message that an impairment holds back enters its receiver's queue later, so that others can
 * overtake it. One that is delivered twice has one `send` and two `recv`.
 */
import type { DropReason, TraceSink } from "@gossip-glomers/history";
import type { Clock } from "../clock/clock.ts";
import type { Random } from "../random/random.ts";
import { Mailbox } from "./mailbox.ts";
import {
  type Delays,
  type DrawLatency,
  delaysUnder,
  type Envelope,
  type Impairment,
  isClient,
  type Latency,
  type LinkHarm,
  latencyOf,
  type MessageScheduler,
  type Outgoing,
} from "./message.ts";

const NS_PER_MS = 1_000_000;

/** Who cut a link: partitions, which are the default, and one-way cuts come and go without regard to each other. */
type CutCause = Extract<DropReason, "partition" | "one-way">;

const CUT_CAUSES: readonly CutCause[] = ["partition", "one-way"];

/** Nobody has an address from which or to which a message was sent. */
export class UnknownAddressError extends Error {
  override readonly name: string = "UnknownAddressError";
  readonly address: string;
  readonly role: "source" | "destination";
  /** Whether somebody had the address before: a client that was closed, a node that was killed. */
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
  /** The stream that latencies are drawn from; the network's alone. */
  readonly random: Random;
  readonly trace: TraceSink;
  readonly scheduler?: MessageScheduler;
}

export class SimulatedNetwork {
  readonly #clock: Clock;
  readonly #trace: TraceSink;
  readonly #drawLatency: DrawLatency;
  readonly #drawSecondLatency: DrawLatency;
  readonly #random: Random;
  readonly #scheduler: MessageScheduler | undefined;
  readonly #mailboxes = new Map<string, Mailbox>();
  readonly #gone = new Set<string>();
  readonly #down = new Set<string>();
  /** By cause: receiver → the sources that it does not hear. */
  readonly #cuts: { readonly [cause in CutCause]: Map<string, Set<string>> } = {
    partition: new Map(),
    "one-way": new Map(),
  };
  /** Draws what becomes of a message; null while the network does its work well. */
  #drawDelays: ((message: Outgoing) => Delays) | null = null;
  #linkHarms: readonly LinkHarm[] = [];
  #nextId = 0;

  constructor(options: SimulatedNetworkOptions) {
    this.#clock = options.clock;
    this.#trace = options.trace;
    this.#random = options.random;
    this.#scheduler = options.scheduler;
    this.#drawLatency = latencyOf(options.latency, options.random);
    // Copies draw elsewhere, so that all other latencies are those of a network without duplicates.
    this.#drawSecondLatency = latencyOf(options.latency, options.random.split("second latency"));
  }

  /** `receive` gets each message to `address`, one at a time. */
  attach(address: string, receive: (message: Envelope) => void): void {
    this.#gone.delete(address);
    this.#down.delete(address);
    const mailbox = new Mailbox(this.#clock, {
      isLost: (message) => this.#isLost(message),
      deliver: (message) => {
        this.#trace.write({ kind: "recv", at: this.#clock.now(), id: message.id });
        receive(message);
      },
    });
    this.#mailboxes.set(address, mailbox);
  }

  /** Forgets `address`: what is under way to it is lost, and sending to or from it is an error from now on. */
  detach(address: string): void {
    const mailbox = this.#mailboxes.get(address);
    if (mailbox === undefined) return;
    mailbox.close();
    this.#mailboxes.delete(address);
    this.#gone.add(address);
  }

  /** Keeps the address of a killed node that will restart. Until then, messages to it are dropped. */
  takeDown(address: string): void {
    const mailbox = this.#mailboxes.get(address);
    if (mailbox === undefined) return;
    mailbox.close((message) => this.#drop(message, "down"));
    this.#mailboxes.delete(address);
    this.#down.add(address);
  }

  isAttached(address: string): boolean {
    return this.#mailboxes.has(address);
  }

  /** Sends a message and returns its id. @throws {UnknownAddressError} an address is unknown; that also uses up an id */
  send(outgoing: Outgoing): number {
    const { src, dest } = outgoing;
    // Counted before the addresses are checked, as Maelstrom does, so that ids mean the same in both.
    const id = this.#nextId++;
    if (!this.#mailboxes.has(src)) throw new UnknownAddressError(src, "source", this.#gone.has(src));
    if (!this.#mailboxes.has(dest) && !this.#down.has(dest))
      throw new UnknownAddressError(dest, "destination", this.#gone.has(dest));

    const message: Envelope = { id, src, dest, body: outgoing.body ?? {} };
    this.#trace.write({ kind: "send", at: this.#clock.now(), id, src, dest, body: message.body });
    const latency = this.#drawLatency(message);
    if (this.#scheduler !== undefined && !isClient(src) && !isClient(dest))
      this.#scheduler.hold(message, (delays) => this.#transmit(message, latency, delays));
    else if (this.#drawDelays === null && this.#linkHarms.length === 0) this.#queue(message, latency);
    else this.#transmit(message, latency, this.#delaysOf(message));
    return id;
  }

  /** Makes `dest` drop what comes from `sources`, from now on, in addition to what it drops already. */
  cut(dest: string, sources: Iterable<string>, cause: CutCause = "partition"): void {
    const cuts = this.#cuts[cause];
    const unheard = cuts.get(dest) ?? new Set<string>();
    for (const source of sources) unheard.add(source);
    cuts.set(dest, unheard);
  }

  /** Ends every cut of this cause. */
  heal(cause: CutCause = "partition"): void {
    this.#cuts[cause].clear();
  }

  /** From now on, loses, repeats and delays messages as `impairment` says. Null ends that. */
  impair(impairment: Impairment | null, nodes: ReadonlySet<string>): void {
    this.#drawDelays =
      impairment === null ? null : delaysUnder(impairment, this.#random.split("impairment"), nodes);
  }

  /** Harms what is sent over these links from now on, and no others; beside any impairment. */
  harmLinks(harms: readonly LinkHarm[]): void {
    this.#linkHarms = harms;
  }

  #delaysOf(message: Envelope): Delays {
    let delays = this.#drawDelays?.(message) ?? [0];
    for (const [src, dest, delayMs, copies] of this.#linkHarms) {
      if (src !== message.src || dest !== message.dest) continue;
      delays = delays.flatMap((delay) => Array.from({ length: copies }, () => delay + delayMs));
    }
    return delays;
  }

  #transmit(message: Envelope, latency: number, delays: Delays): void {
    if (delays.length === 0) this.#drop(message, "loss");
    for (const [copy, delay] of delays.entries()) {
      const ownLatency = copy === 0 ? latency : this.#drawSecondLatency(message);
      if (delay === 0) this.#queue(message, ownLatency);
      else
        this.#clock.schedule(this.#clock.now() + Math.round(delay * NS_PER_MS), () =>
          this.#queue(message, ownLatency),
        );
    }
  }

  /** Its receiver may have gone while the message was held back. */
  #queue(message: Envelope, latency: number): void {
    const mailbox = this.#mailboxes.get(message.dest);
    if (mailbox !== undefined) mailbox.put(message, this.#clock.now() + latency * NS_PER_MS);
    else if (this.#down.has(message.dest)) this.#drop(message, "down");
  }

  #isLost(message: Envelope): boolean {
    const { src, dest } = message;
    // The first that applies is told; which one it is does not matter to the message.
    for (const cause of CUT_CAUSES) {
      if (this.#cuts[cause].get(dest)?.has(src) !== true) continue;
      this.#drop(message, cause);
      return true;
    }
    return false;
  }

  #drop({ id }: Envelope, reason: DropReason): void {
    this.#trace.write({ kind: "drop", at: this.#clock.now(), id, reason });
  }
}

/**
 * Replays the network behaviour of an earlier run, by matching each message to a counterpart in that run. The
 * shrinker can then remove operations without affecting the remaining messages.
 *
 * A message's counterpart has the same link and type, and was sent at the closest time. Each recorded message
 * is used once. So in an unchanged run, every message is its own counterpart.
 */
import {
  involvesClient,
  isExactRecord,
  type Nanoseconds,
  NS_PER_MS,
  type SendEvent,
} from "@gossip-glomers/trace";
import { milliseconds } from "../vocabulary.ts";
import type { BaselineSend } from "./baseline.ts";
import type { Delays, Envelope, Route } from "./message.ts";

/** The maximum difference in send time between a message and its counterpart. */
export const PIN_REACH_NS: Nanoseconds = milliseconds(50);

/** Time differences below this threshold are only tie-breakers between simultaneous deliveries. */
const TIE_BREAK_NS = 1_000;

/** A message of the earlier run. */
export interface Pin extends BaselineSend {
  readonly type: string;
  /** The transit time of each copy. Only used if arrivals are pinned. */
  readonly delays?: Delays;
}

export type PinnedNetwork =
  /**
   * Each message reuses its counterpart's random latency and faults. A message without a counterpart draws
   * new values. Both runs must use the same seed and network options.
   */
  | { readonly kind: "draws"; readonly pins: readonly Pin[] }
  /**
   * Each message reuses its counterpart's transit time. A message without a counterpart takes
   * `defaultDelayMs`. These delays replace the settings for random faults and slow nodes. The network's own
   * latency must be 0.
   */
  | { readonly kind: "arrivals"; readonly pins: readonly Pin[]; readonly defaultDelayMs: number };

export function createPin({ id, src, dest, at, body }: SendEvent): Pin {
  return { id, src, dest, at, type: readType(body) };
}

export class PinMatcher {
  readonly #network: PinnedNetwork;
  readonly #now: () => Nanoseconds;
  /** The recorded messages not matched yet, grouped by link and type, in send order. */
  readonly #unused: ReadonlyMap<string, Pin[]>;
  #current: Pin | undefined;

  /** @param now - returns the current time, measured from the same origin as `Pin.at` */
  constructor(network: PinnedNetwork, now: () => Nanoseconds) {
    this.#network = network;
    this.#now = now;
    this.#unused = Map.groupBy(network.pins, (pin) => toKey(pin, pin.type));
  }

  /** Finds the counterpart of the message that is being sent. Call this before sampling its latency or delays. */
  match(message: Envelope): void {
    const now = this.#now();
    const pins = this.#unused.get(toKey(message, readType(message.body))) ?? [];
    while (pins[0] !== undefined && pins[0].at < now - PIN_REACH_NS) pins.shift();
    let closest: Pin | undefined;
    for (const pin of pins) {
      if (pin.at > now + PIN_REACH_NS) break;
      if (closest === undefined || Math.abs(pin.at - now) < Math.abs(closest.at - now)) closest = pin;
    }
    if (closest !== undefined) pins.splice(pins.indexOf(closest), 1);
    this.#current = closest;
  }

  /**
   * Repeats the earlier run's random draws in advance. The returned sampler gives each message the value
   * drawn for its counterpart.
   *
   * @param sample - a sampler from which nothing has been drawn yet
   * @param firstId - the id of the first message that the sampler applies to, which is the same in both runs
   */
  replayDraws<Draw>(sample: (route: Route) => Draw, firstId: number): (route: Route) => Draw {
    if (this.#network.kind !== "draws") return sample;
    const draws = new Map<Pin | undefined, Draw>();
    for (const pin of this.#network.pins) {
      if (pin.id >= firstId) draws.set(pin, sample(pin));
    }
    return (route) => draws.get(this.#current) ?? sample(route);
  }

  /** Returns the delays of the message that is being sent, or null if its arrival is not pinned. */
  findDelays(route: Route): Delays | null {
    if (this.#network.kind !== "arrivals" || involvesClient(route)) return null;
    if (this.#current?.delays === undefined) return [this.#network.defaultDelayMs];
    // The send time may differ from the counterpart's by a few nanoseconds. Compensate, so that the arrival
    // time and the delivery order stay the same.
    const offset = this.#now() - this.#current.at;
    const correctionMs = Math.abs(offset) < TIE_BREAK_NS ? offset / NS_PER_MS : 0;
    return this.#current.delays.map((delayMs) => Math.max(0, delayMs - correctionMs));
  }
}

function readType(body: Envelope["body"]): string {
  return isExactRecord(body) && typeof body.type === "string" ? body.type : "";
}

function toKey({ src, dest }: Route, type: string): string {
  return `${src} ${dest} ${type}`;
}

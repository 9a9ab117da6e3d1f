/** The nodes' wall clocks in virtual time. All hosts share this code, so clock skew is implemented once. */
import { type ClockSkew, type Nanoseconds, NS_PER_MS } from "@gossip-glomers/trace";
import type { Random } from "../random/random.ts";
import { DEFAULT_START_DATE } from "../vocabulary.ts";

const DAY_MS = 86_400_000;

/** A Unix time in two parts, because nanoseconds since 1970 would exceed the precision of a number. */
type WallTime = readonly [wholeMs: number, remainder: Nanoseconds];

/** One node's clock, until its skew next changes. It is plain data, so it can be sent to another thread. */
export interface WallClock {
  readonly startMs: number;
  readonly skew?: ClockSkew & { readonly since: Nanoseconds };
}

export class WallClocks {
  readonly #correctClock: WallClock;
  readonly #skewedClocks = new Map<string, WallClock>();
  #isRead = false;

  /**
   * Starts the clocks at a random time of day. A node's behaviour may depend on the time, so always starting
   * at midnight would test only one case.
   * @param startDate - a day in UTC, as `YYYY-MM-DD`
   */
  constructor(random: Random, startDate: string = DEFAULT_START_DATE) {
    this.#correctClock = { startMs: Date.parse(startDate) + random.split("time of day").integer(DAY_MS) };
  }

  /** Whether a node has read its clock, so that the run may depend on the date. */
  get isRead(): boolean {
    return this.#isRead;
  }

  /**
   * Records that a node read its clock. `get` cannot do this, because hosts also call it, for example for
   * file timestamps.
   */
  noteReading(): void {
    this.#isRead = true;
  }

  /** All clocks agree unless they are skewed. */
  get(node: string): WallClock {
    return this.#skewedClocks.get(node) ?? this.#correctClock;
  }

  /** @param skew - null makes the clock jump back to the correct time */
  skew(node: string, skew: ClockSkew | null, since: Nanoseconds): void {
    if (skew === null) this.#skewedClocks.delete(node);
    else this.#skewedClocks.set(node, { ...this.#correctClock, skew: { ...skew, since } });
  }
}

/** Converts the run time `at` to the time that a clock shows. */
export function toWallTime(clock: WallClock, at: Nanoseconds): WallTime {
  const shown = at + computeError(clock, at);
  const wholeMs = Math.floor(shown / NS_PER_MS);
  return [clock.startMs + wholeMs, shown - wholeMs * NS_PER_MS];
}

function computeError({ skew }: WallClock, at: Nanoseconds): Nanoseconds {
  if (skew === undefined) return 0;
  const drift = (Math.max(0, at - skew.since) * skew.driftPercent) / 100;
  return Math.round(skew.offsetMs * NS_PER_MS + drift);
}

export function toUnixMs([wholeMs, remainder]: WallTime): number {
  return wholeMs + remainder / NS_PER_MS;
}

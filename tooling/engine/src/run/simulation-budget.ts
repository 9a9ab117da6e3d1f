/**
 * Ends a run that real time would finish sooner. Waiting is free in virtual time, but one thread handles
 * every message of every node. And since nodes take no time there, slow replies never hold the clients back.
 *
 * Moving to real time restarts the run, so the budget applies only to the remaining traffic. That is
 * projected in two ways. Both underestimate, because moving is costly:
 *
 * - The average rate so far continues until the clients stop.
 * - Traffic that client requests do not explain, such as endless resends, continues until the recovery ends.
 *   Clients send at a constant rate, so this is any growth since the first second, and anything sent after
 *   they stop.
 *
 * The budget is a count rather than a duration, so a given program and seed use the same clock on every
 * machine.
 */
import {
  involvesClient,
  measureJson,
  type Nanoseconds,
  type SendEvent,
  type TraceEvent,
} from "@gossip-glomers/history";
import { seconds } from "@gossip-glomers/simulator";

/** The most that a run of 20 s and its recovery may send: all messages, and the size of their bodies as JSON. */
export interface SimulationBudget {
  readonly messages: number;
  readonly megabytes: number;
  /** The most timer wake-ups per second, across all nodes. Set for guests whose timers are costly too. */
  readonly timersPerSecond?: number;
}

/** The run length that gets the full budget. A shorter run gets a proportional share. */
const BUDGET_SECONDS = 30;

/**
 * The recovery time assumed when scaling the budget to a run's length. It is always Maelstrom's, although an
 * extra test recovers for only a second in real time. This favours keeping extra tests in virtual time, where
 * preemptions find races.
 */
const REAL_RECOVERY_SECONDS = 10;

/** The number of projections during the main phase. They continue at the same interval afterwards. */
const PROJECTIONS_PER_LOAD = 20;

/**
 * A traffic rate is assumed to continue once it has held for this long. The backlog after a healed partition
 * drains sooner.
 */
const STEADY_SECONDS = 3;

const BYTES_PER_MEGABYTE = 2 ** 20;

interface RunLength {
  readonly timeLimitSeconds: number;
  readonly recoverySeconds: number;
  /** The number of messages between servers at which the run ends anyway, having missed its challenge's limit. */
  readonly maxMessages?: number | undefined;
  /** Returns how often nodes have been woken so far. */
  readonly countSteps?: (() => number) | undefined;
}

type Measure = "messages" | "bytes";

/** The traffic sent in one period, and the number of messages that the network dropped. */
type Traffic = Record<Measure | "drops", number>;

export class BudgetMeter {
  readonly #budget: SimulationBudget;
  readonly #length: RunLength;
  readonly #intervalNs: Nanoseconds;
  readonly #total = createTraffic();
  readonly #trafficBySecond = new Map<number, Traffic>();
  #endedIntervals = 0;
  #serverMessages = 0;

  constructor(budget: SimulationBudget, length: RunLength) {
    const share = Math.min(1, (length.timeLimitSeconds + REAL_RECOVERY_SECONDS) / BUDGET_SECONDS);
    this.#budget = {
      ...budget,
      messages: Math.round(budget.messages * share),
      megabytes: Math.round(budget.megabytes * share),
    };
    this.#length = length;
    this.#intervalNs = seconds(length.timeLimitSeconds) / PROJECTIONS_PER_LOAD;
  }

  /**
   * Returns an explanation if this event ends an interval and the run is projected to exceed its budget.
   * Otherwise returns null.
   */
  record(event: TraceEvent): string | null {
    if (event.kind === "drop") this.#getTrafficAt(event.at).drops += 1;
    if (event.kind !== "send") return null;
    const endedIntervals = Math.floor(event.at / this.#intervalNs);
    const now = (endedIntervals * this.#intervalNs) / seconds(1);
    const excess = endedIntervals > this.#endedIntervals ? this.#findExcess(now) : null;
    this.#endedIntervals = endedIntervals;
    this.#count(event);
    return excess;
  }

  #count(event: SendEvent): void {
    const bytes = measureJson(event.body);
    for (const traffic of [this.#total, this.#getTrafficAt(event.at)]) {
      traffic.messages += 1;
      traffic.bytes += bytes;
    }
    if (!involvesClient(event)) this.#serverMessages += 1;
  }

  #getTrafficAt(at: Nanoseconds): Traffic {
    const second = Math.floor(at / seconds(1));
    const traffic = this.#trafficBySecond.get(second) ?? createTraffic();
    this.#trafficBySecond.set(second, traffic);
    return traffic;
  }

  /** @param now - in seconds, here and below */
  #findExcess(now: number): string | null {
    const { timeLimitSeconds } = this.#length;
    if (now >= timeLimitSeconds) return this.#checkTraffic(now);
    // Do not move in the second half of the main phase. If the traffic stops with the clients, most of the
    // work is already done.
    if (now > timeLimitSeconds / 2) return null;
    return this.#checkTraffic(now) ?? this.#checkTimers(now);
  }

  #checkTraffic(now: number): string | null {
    const { maxMessages } = this.#length;
    const messages = this.#projectRest("messages", now);
    // Skip this check if the challenge limits messages. That limit is below every budget, so the run would
    // fail in real time too.
    if (maxMessages === undefined && messages > this.#budget.messages)
      return describeExcess(messages, this.#budget.messages, "messages");
    const messagesUntilEnd = (maxMessages ?? Number.POSITIVE_INFINITY) - this.#serverMessages;
    const reachedShare = messages > messagesUntilEnd ? messagesUntilEnd / messages : 1;
    const megabytes = (this.#projectRest("bytes", now) * reachedShare) / BYTES_PER_MEGABYTE;
    return megabytes > this.#budget.megabytes
      ? describeExcess(megabytes, this.#budget.megabytes, "MB")
      : null;
  }

  #projectRest(measure: Measure, now: number): number {
    const { timeLimitSeconds, recoverySeconds } = this.#length;
    const untilEndOfLoad = (this.#total[measure] / now) * (timeLimitSeconds - now);
    const untilEndOfRun = this.#findLastingRate(measure, now) * (timeLimitSeconds + recoverySeconds - now);
    return Math.max(0, untilEndOfLoad, untilEndOfRun);
  }

  /** Returns the traffic per second that client requests do not explain. */
  #findLastingRate(measure: Measure, now: number): number {
    const { timeLimitSeconds } = this.#length;
    const firstSecond = Math.floor(now) - STEADY_SECONDS;
    const rates = Array.from({ length: STEADY_SECONDS }, (_, index) =>
      this.#countDelivered(measure, firstSecond + index),
    );
    const steadyRate = Math.min(...rates);
    if (firstSecond >= timeLimitSeconds) return steadyRate;
    if (now >= timeLimitSeconds) return 0;
    const initialRate = this.#trafficBySecond.get(0)?.[measure] ?? 0;
    return Math.max(0, steadyRate - initialRate);
  }

  /** Leaves out dropped messages: retries pile up during a partition too, but they end when it heals. */
  #countDelivered(measure: Measure, second: number): number {
    const traffic = this.#trafficBySecond.get(second);
    if (traffic === undefined || traffic.drops >= traffic.messages) return 0;
    return traffic[measure] * (1 - traffic.drops / traffic.messages);
  }

  /**
   * Limits the rate of timers rather than their total, because they keep firing during recovery, however
   * short the main phase is.
   */
  #checkTimers(now: number): string | null {
    const { timersPerSecond: limit = Number.POSITIVE_INFINITY } = this.#budget;
    // Each message accounts for at most one step.
    const timers = (this.#length.countSteps?.() ?? 0) - this.#total.messages;
    const rate = timers / now;
    if (rate <= limit) return null;
    return `Beyond one step for each message, the nodes take ${format(rate)} steps a second, and virtual time is faster only up to ${format(limit)}.`;
  }
}

function createTraffic(): Traffic {
  return { messages: 0, bytes: 0, drops: 0 };
}

function format(amount: number): string {
  return Math.ceil(amount).toLocaleString("en-US");
}

function describeExcess(projected: number, budget: number, unit: string): string {
  return `At this rate the run sends another ${format(projected)} ${unit}, and virtual time is faster only up to ${format(budget)} ${unit}.`;
}

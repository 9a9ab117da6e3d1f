/**
 * Ends a run that real time would finish sooner. Waiting is free in virtual time, but one thread handles every
 * message of every node. And since nodes take no time there, slow replies never hold the clients back.
 *
 * A run in real time starts from the beginning, so the budget is compared with the traffic that is still to come.
 * That is projected in two ways, and each errs on the low side, because a run that moves loses much:
 *
 * - The average rate so far lasts until the load ends.
 * - Traffic that the load does not explain, such as endless resends, lasts until the recovery ends. The load is
 *   even, so it explains neither what has been added since its first second, nor what is sent after its end.
 *
 * The budget is a count and no time, so a program and a seed get the same clock on every machine.
 */
import {
  involvesClient,
  type Nanoseconds,
  printExactJson,
  type SendEvent,
  type TraceEvent,
} from "@gossip-glomers/history";
import { seconds } from "@gossip-glomers/simulator";

/** The most that a run of 20 s and its recovery may send: all messages, and the size of their bodies as JSON. */
export interface SimulationBudget {
  readonly messages: number;
  readonly megabytes: number;
  /** For guests whose timers are costly too: how often they may wake the nodes, all together. */
  readonly timersPerSecond?: number;
}

/** The time that the whole budget stands for. A run that takes less in real time gets its share. */
const BUDGET_SECONDS = 30;

/**
 * A run's share counts Maelstrom's recovery, whichever it has itself. In real time a hard run recovers for only a
 * second, but the rest is the price of the preemptions that it would lose, which find races.
 */
const REAL_RECOVERY_SECONDS = 10;

/** A projection is made this often during the load, and at the same pace afterwards. */
const PROJECTIONS_PER_LOAD = 20;

/** A rate counts as lasting once it has held for this long. The backlog of a healed partition is gone sooner. */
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

/** The messages of a period, and how many the network has dropped in it. */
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

  /** Returns a sentence if this event ends an interval, and the run is heading past its budget. Otherwise null. */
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
    const bytes = printExactJson(event.body).length;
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
    // Late in the load, most of the cost is spent if the traffic ends with the load after all.
    if (now > timeLimitSeconds / 2) return null;
    return this.#checkTraffic(now) ?? this.#checkTimers(now);
  }

  #checkTraffic(now: number): string | null {
    const { maxMessages } = this.#length;
    const messages = this.#projectRest("messages", now);
    // A challenge's limit is below every budget, so too many messages fail the run on either clock.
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

  /** Returns the traffic per second that the load does not explain. */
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

  /** Timers go on while the nodes recover, however short the load is. So their rate counts, and not their total. */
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

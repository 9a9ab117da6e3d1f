/**
 * Stops a virtual-time run if it would finish sooner in real time. Virtual time skips waits, but a single
 * thread handles all nodes' messages. Handlers also take no virtual time, so slow nodes never throttle the
 * clients.
 *
 * Switching to real time restarts the run, so the budget applies only to the remaining traffic. We estimate
 * that traffic in two ways. Both estimates are deliberately low, because switching is costly:
 *
 * - Assume that the average rate so far continues until the clients stop.
 * - Assume that background traffic, such as endless resends, continues until the recovery ends.
 *
 * Clients send at a constant rate, so any growth since the first second counts as background traffic. So does
 * anything sent after the clients stop.
 *
 * The budget limits traffic rather than elapsed time, so a given program and seed use the same clock on every
 * machine.
 */

import { seconds } from "@gossip-glomers/simulator";
import {
  involvesClient,
  measureJson,
  type Nanoseconds,
  type SendEvent,
  type TraceEvent,
} from "@gossip-glomers/trace";

/**
 * The traffic limits for a 20 s run plus its recovery: the total message count, and the total JSON size of
 * the bodies.
 */
export interface SimulationBudget {
  readonly messages: number;
  readonly megabytes: number;
  /**
   * The maximum timer wake-ups per second, across all nodes. Set only for runtimes where timers are expensive
   * to simulate. A runtime may count the work of a spinning thread as wake-ups too.
   */
  readonly timersPerSecond?: number;
}

/** A run in virtual time ends when its nodes have printed this much, because the trace is kept in memory. */
export const MAX_MEGABYTES_PER_RUN = 256;

/** The run length that gets the full budget. A shorter run gets a proportional share. */
const BUDGET_SECONDS = 30;

/**
 * To scale the budget to a run's length, we assume Maelstrom's recovery time. Extra tests recover for only
 * one second in real time, so their budget is generous. This helps keep them in virtual time, where
 * preemptions can expose races.
 */
const REAL_RECOVERY_SECONDS = 10;

/**
 * How many times we estimate the remaining traffic during the main phase. Later estimates use the same
 * interval.
 */
const PROJECTIONS_PER_MAIN_PHASE = 20;

/**
 * If a traffic rate lasts this long, we assume that it will continue. The burst after a healed partition is
 * shorter, so it does not count.
 */
const STEADY_SECONDS = 3;

const BYTES_PER_MEGABYTE = 2 ** 20;

interface RunLength {
  readonly timeLimitSeconds: number;
  readonly recoverySeconds: number;
  /**
   * After this many messages between servers, the run has exceeded the challenge's limit and stops anyway.
   */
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
  /** Describes the first thread that virtual time slowed down, which may explain excess wake-ups. */
  #slowedThread: string | null = null;

  constructor(budget: SimulationBudget, length: RunLength) {
    const share = Math.min(1, (length.timeLimitSeconds + REAL_RECOVERY_SECONDS) / BUDGET_SECONDS);
    this.#budget = {
      ...budget,
      messages: Math.round(budget.messages * share),
      megabytes: Math.round(budget.megabytes * share),
    };
    this.#length = length;
    this.#intervalNs = seconds(length.timeLimitSeconds) / PROJECTIONS_PER_MAIN_PHASE;
  }

  /**
   * Returns an explanation if this event ends an interval and the run is projected to exceed its budget.
   * Otherwise returns null.
   */
  record(event: TraceEvent): string | null {
    if (event.kind === "drop") this.#getTrafficAt(event.at).drops += 1;
    if (event.kind === "fault" && event.fault.fault === "unsupported")
      this.#slowedThread ??= `${event.node} ${event.fault.action}.`;
    if (event.kind !== "send") return null;
    const endedIntervals = Math.floor(event.at / this.#intervalNs);
    const now = (endedIntervals * this.#intervalNs) / seconds(1);
    const excess = endedIntervals > this.#endedIntervals ? this.#findExcess(now) : null;
    this.#endedIntervals = endedIntervals;
    this.#count(event);
    return excess;
  }

  /**
   * Projects how many more messages the run would send in real time, if the last full second's rate
   * continued. Returns null if that rate would not exceed the budget, so that the run stays in virtual time.
   */
  projectRealTimeMessages(at: Nanoseconds): number | null {
    const { timeLimitSeconds, recoverySeconds, maxMessages } = this.#length;
    // A run with its own message limit never switches to real time because of its message count.
    if (maxMessages !== undefined) return null;
    const now = at / seconds(1);
    const rate = this.#countDelivered("messages", Math.floor(now) - 1);
    const restInVirtualTime = rate * (timeLimitSeconds + recoverySeconds - now);
    if (restInVirtualTime <= this.#budget.messages) return null;
    // An extra test may recover for much longer in virtual time than any run does in real time.
    const realRecoverySeconds = Math.min(recoverySeconds, REAL_RECOVERY_SECONDS);
    return rate * (timeLimitSeconds + realRecoverySeconds - now);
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
    return this.#trafficBySecond.getOrInsertComputed(second, createTraffic);
  }

  /** @param now - the virtual time in seconds. The methods below use the same unit. */
  #findExcess(now: number): string | null {
    const { timeLimitSeconds } = this.#length;
    if (now >= timeLimitSeconds) return this.#checkTraffic(now);
    // Do not switch to real time in the second half of the main phase. Most of the work is already done,
    // assuming that the traffic stops when the clients do.
    if (now > timeLimitSeconds / 2) return null;
    return this.#checkTraffic(now) ?? this.#checkTimers(now);
  }

  #checkTraffic(now: number): string | null {
    const { maxMessages } = this.#length;
    const messages = this.#projectRest("messages", now);
    // Skip the message budget if the challenge has its own message limit. That limit is always lower, so an
    // over-budget run would fail in real time too.
    if (maxMessages === undefined && messages > this.#budget.messages)
      return describeExcess(messages, this.#budget.messages, "messages");
    const messagesUntilEnd = (maxMessages ?? Number.POSITIVE_INFINITY) - this.#serverMessages;
    // The challenge's message limit may end the run early. Count only the bytes sent before then.
    const reachedShare = messages > messagesUntilEnd ? messagesUntilEnd / messages : 1;
    const megabytes = (this.#projectRest("bytes", now) * reachedShare) / BYTES_PER_MEGABYTE;
    if (megabytes > this.#budget.megabytes) return describeExcess(megabytes, this.#budget.megabytes, "MB");
    // Do not wait for the run to reach the output limit, where its trace takes the most memory.
    const totalMegabytes = this.#total.bytes / BYTES_PER_MEGABYTE + megabytes;
    if (totalMegabytes <= MAX_MEGABYTES_PER_RUN) return null;
    return `At this rate the run sends ${formatAmount(totalMegabytes)} MB, and virtual time can hold only ${MAX_MEGABYTES_PER_RUN} MB.`;
  }

  /** Returns the larger of the two estimates of the remaining traffic. */
  #projectRest(measure: Measure, now: number): number {
    const { timeLimitSeconds, recoverySeconds } = this.#length;
    const untilEndOfMainPhase = (this.#total[measure] / now) * (timeLimitSeconds - now);
    const untilEndOfRun =
      this.#estimateBackgroundRate(measure, now) * (timeLimitSeconds + recoverySeconds - now);
    return Math.max(0, untilEndOfMainPhase, untilEndOfRun);
  }

  /** Estimates the background traffic per second, meaning traffic not caused by client requests. */
  #estimateBackgroundRate(measure: Measure, now: number): number {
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

  /**
   * Counts one second's traffic, excluding dropped messages. Retries pile up during a partition, but stop
   * when it heals, so they are not background traffic.
   */
  #countDelivered(measure: Measure, second: number): number {
    const traffic = this.#trafficBySecond.get(second);
    if (traffic === undefined || traffic.drops >= traffic.messages) return 0;
    return traffic[measure] * (1 - traffic.drops / traffic.messages);
  }

  /**
   * Checks the timer wake-ups per second. We limit the rate instead of the total, because timers keep firing
   * during recovery even after a very short main phase.
   */
  #checkTimers(now: number): string | null {
    const { timersPerSecond: limit = Number.POSITIVE_INFINITY } = this.#budget;
    // Estimate the timer wake-ups by subtracting messages, since each message wakes a node at most once.
    const timers = (this.#length.countSteps?.() ?? 0) - this.#total.messages;
    const rate = timers / now;
    if (rate <= limit) return null;
    const excess = `Beyond one step for each message, the nodes take ${formatAmount(rate)} steps a second, and virtual time is faster only up to ${formatAmount(limit)}.`;
    return this.#slowedThread === null ? excess : `${this.#slowedThread} ${excess}`;
  }
}

function createTraffic(): Traffic {
  return { messages: 0, bytes: 0, drops: 0 };
}

function formatAmount(amount: number): string {
  return Math.ceil(amount).toLocaleString("en-US");
}

function describeExcess(projected: number, budget: number, unit: string): string {
  return `At this rate the run sends another ${formatAmount(projected)} ${unit}, and virtual time is faster only up to ${formatAmount(budget)} ${unit}.`;
}

/**
 * Ends a run that real time would finish sooner. Waiting is free in virtual time, but one thread handles every
 * message of every node. And since nodes take no time there, slow replies never hold the clients back.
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

/** The most that one run may send: all messages, and the size of their bodies as JSON. */
export interface SimulationBudget {
  readonly messages: number;
  readonly megabytes: number;
  /** For guests whose timers are costly too: how often they may wake the nodes, all together. */
  readonly timersPerSecond?: number;
}

/** The main phase is divided into this many equal intervals, and a projection is made at the end of each. */
const INTERVALS = 20;

/** Past the middle of a run, starting again in real time would save little. */
const LAST_PROJECTED_INTERVAL = INTERVALS / 2;

const BYTES_PER_MEGABYTE = 2 ** 20;

interface RunLength {
  readonly timeLimitSeconds: number;
  /** The number of messages between servers at which the run ends anyway. */
  readonly maxMessages?: number | undefined;
  /** Returns how often nodes have been woken so far. */
  readonly countSteps?: (() => number) | undefined;
}

export class BudgetMeter {
  readonly #budget: SimulationBudget;
  readonly #intervalNs: Nanoseconds;
  readonly #maxServerMessages: number;
  readonly #countSteps: () => number;
  #endedIntervals = 0;
  #messages = 0;
  #serverMessages = 0;
  #bytes = 0;

  constructor(budget: SimulationBudget, { timeLimitSeconds, maxMessages, countSteps }: RunLength) {
    this.#countSteps = countSteps ?? (() => 0);
    this.#budget = budget;
    this.#intervalNs = seconds(timeLimitSeconds) / INTERVALS;
    this.#maxServerMessages = maxMessages ?? Number.POSITIVE_INFINITY;
  }

  /** Returns a sentence if this event ends an interval, and the run is heading past its budget. Otherwise null. */
  record(event: TraceEvent): string | null {
    if (event.kind !== "send") return null;
    const endedIntervals = Math.floor(event.at / this.#intervalNs);
    if (endedIntervals > LAST_PROJECTED_INTERVAL) return null;
    const excess = endedIntervals > this.#endedIntervals ? this.#project(endedIntervals) : null;
    this.#endedIntervals = endedIntervals;
    this.#count(event);
    return excess;
  }

  #count(event: SendEvent): void {
    this.#messages += 1;
    if (!involvesClient(event)) this.#serverMessages += 1;
    this.#bytes += printExactJson(event.body).length;
  }

  /** Assumes that the run goes on at its average rate so far. */
  #project(endedIntervals: number): string | null {
    const factor = Math.min(INTERVALS / endedIntervals, this.#maxServerMessages / this.#serverMessages);
    const messages = this.#messages * factor;
    if (messages > this.#budget.messages) return describeExcess(messages, this.#budget.messages, "messages");
    const megabytes = (this.#bytes * factor) / BYTES_PER_MEGABYTE;
    if (megabytes > this.#budget.megabytes) return describeExcess(megabytes, this.#budget.megabytes, "MB");
    return this.#checkTimers(endedIntervals);
  }

  /** Timers go on while the nodes recover, however short the load is. So their rate counts, and not their total. */
  #checkTimers(endedIntervals: number): string | null {
    const { timersPerSecond: limit = Number.POSITIVE_INFINITY } = this.#budget;
    // Each message accounts for at most one step.
    const timers = this.#countSteps() - this.#messages;
    const rate = timers / ((endedIntervals * this.#intervalNs) / seconds(1));
    if (rate <= limit) return null;
    return `Timers wake the nodes ${format(rate)} times a second, and virtual time is faster only up to ${format(limit)}.`;
  }
}

function format(amount: number): string {
  return Math.ceil(amount).toLocaleString("en-US");
}

function describeExcess(projected: number, budget: number, unit: string): string {
  return `At this rate the run sends ${format(projected)} ${unit}, and virtual time is faster only up to ${format(budget)} ${unit}.`;
}

/** The monitors that stop a run early: after a storm, too many events or messages, or an exceeded budget. */
import { hasResendingStorm } from "@gossip-glomers/checkers";
import { runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import { MessageCounter } from "./message-counter.ts";
import { RunMonitor } from "./run-monitor.ts";
import { BudgetMeter, type SimulationBudget } from "./simulation-budget.ts";
import type { RunConfig } from "./simulation-config.ts";
import { StormLimit } from "./storm-limit.ts";

/**
 * Returns the events so far. This may be slow, so it is called only to explain a crash or to look for a
 * storm.
 */
export type ListEvents = () => readonly TraceEvent[];

/** Passes each event to all of a run's monitors, and stops the run as soon as any of them does. */
export class Monitors extends RunMonitor {
  readonly storm: StormLimit | undefined;
  readonly #all: RunMonitor[] = [];

  constructor(config: RunConfig, listEvents: ListEvents) {
    super();
    const { options, limitsStorms, maxEvents, maxMessages, budget } = config;
    if (limitsStorms === true) {
      this.storm = new StormLimit({
        nodeCount: options.nodes.length,
        latencyMs: options.latencyMs,
        isRealTime: options.subject.kind === "bin",
        hasJitter: options.jitter === true,
      });
      this.#add(this.storm);
    }
    if (maxEvents !== undefined) this.#add(new EventLimit(maxEvents));
    if (maxMessages !== undefined) this.#add(new MessageLimit(maxMessages));
    if (budget !== undefined) this.#add(new BudgetLimit(budget, config, this.storm, listEvents));
  }

  get isEmpty(): boolean {
    return this.#all.length === 0;
  }

  write(event: TraceEvent): void {
    for (const monitor of this.#all) monitor.write(event);
  }

  #add(monitor: RunMonitor): void {
    this.#all.push(monitor);
    monitor.signal.addEventListener("abort", () => {
      if (monitor.stopReason !== null) this.stopRun(monitor.stopReason);
    });
  }
}

class EventLimit extends RunMonitor {
  readonly #maxEvents: number;
  #events = 0;

  constructor(maxEvents: number) {
    super();
    this.#maxEvents = maxEvents;
  }

  write(): void {
    this.#events += 1;
    if (this.#events <= this.#maxEvents) return;
    this.stopRun({ kind: "limit", text: `stopped at ${this.#maxEvents} events` });
  }
}

class MessageLimit extends RunMonitor {
  readonly #maxMessages: number;
  readonly #counter = new MessageCounter();

  constructor(maxMessages: number) {
    super();
    this.#maxMessages = maxMessages;
  }

  write(event: TraceEvent): void {
    this.#counter.write(event);
    if (this.#counter.messages <= this.#maxMessages) return;
    this.stopRun({ kind: "limit", text: `stopped at ${this.#maxMessages} messages` });
  }
}

/**
 * Stops a run that would finish sooner in real time. A message storm stays in virtual time even if it exceeds
 * the budget: it is a bug in the nodes, and virtual time finds it sooner and explains it better.
 */
class BudgetLimit extends RunMonitor {
  readonly #meter: BudgetMeter;
  readonly #storm: StormLimit | undefined;
  readonly #interruption: AbortSignal | undefined;
  readonly #isResending: () => boolean;

  constructor(
    budget: SimulationBudget,
    config: RunConfig,
    storm: StormLimit | undefined,
    listEvents: ListEvents,
  ) {
    super();
    const { maxMessages, countSteps, runUntimed = (work) => work() } = config;
    const { timeLimitSeconds, recoverySeconds } = config.options;
    this.#meter = new BudgetMeter(budget, { timeLimitSeconds, recoverySeconds, maxMessages, countSteps });
    this.#storm = storm;
    this.#interruption = config.signal;
    this.#isResending = () => runUntimed(() => hasResendingStorm(runOfEvents(listEvents())));
  }

  write(event: TraceEvent): void {
    const excess = this.#meter.record(event);
    if (event.kind !== "send") return;
    this.#storm?.limitResending(() => this.#meter.projectRealTimeMessages(event.at), this.#isResending);
    if (excess === null || this.#storm?.isStormRising || this.#interruption?.aborted) return;
    this.stopRun({ kind: "budget", text: excess });
  }
}

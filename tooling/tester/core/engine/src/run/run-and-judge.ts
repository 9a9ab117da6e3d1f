/**
 * Runs one workload, from starting the nodes to the verdict. The command line, `simulate` and the playground
 * all use it.
 *
 * A run needs options, a seed, and an environment: a clock, and a host for the nodes. Everything that happens
 * becomes an event, and the checkers see only the events. In virtual time, the same options and seed give the
 * same events, in Node and in a browser.
 */

import {
  hasResendingStorm,
  mayBeSlowStart,
  type RunError,
  type SearchMonitor,
} from "@gossip-glomers/checkers";
import { addLoggedErrors, explainCrash, identifyCrash } from "@gossip-glomers/diagnostics";
import { type FatalMistake, runSimulation, SetupError } from "@gossip-glomers/simulator";
import { DEFAULT_START_DATE } from "@gossip-glomers/simulator/vocabulary";
import { type DatumRecord, keyword, type Run, runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import { checkInvariants } from "../invariants/check-invariants.ts";
import { buildTestCommand } from "../options/command-line.ts";
import { findRealTimeNeed, type RealTimeNeed } from "../options/parsers.ts";
import { buildTraceHeader } from "../options/write-options.ts";
import { WorkloadError } from "../workloads/define/workload-error.ts";
import { hasExcusedDelay, judgeRun } from "./judge-run.ts";
import { MessageCounter } from "./message-counter.ts";
import type { RunOutcome, RunResult } from "./outcome.ts";
import { readRecordedChecks } from "./recorded-checks.ts";
import { detectSharedState } from "./shared-state.ts";
import { BudgetMeter } from "./simulation-budget.ts";
import { buildSimulationConfig, getWorkload, type RunConfig } from "./simulation-config.ts";
import { decideStatus, hasFailed } from "./status.ts";
import { StormLimit } from "./storm-limit.ts";
import { describeSuspension } from "./suspension.ts";
import { findUnsupportedCall } from "./unsupported-calls.ts";
import { maySendWallTime } from "./wall-clock-day.ts";

interface Crash {
  readonly reason: string;
  readonly briefReason?: string;
  readonly signature?: string;
  readonly isNodesFault: boolean;
  readonly hasSetupFailed?: boolean;
  readonly realTimeNeed?: RealTimeNeed | undefined;
  readonly isStorm?: boolean;
  readonly hasExceededLimit?: boolean;
}

/** The output of a simulation. It can be judged in another thread. */
export interface Recording {
  readonly events: readonly TraceEvent[];
  /** Why the run crashed. Null if the run completed or was interrupted. */
  readonly crash: Crash | null;
  /** Why the storm limit stopped the run, or null. The text completes the sentence "the run was …". */
  readonly stopReason: string | null;
  readonly fatalMistake?: FatalMistake | undefined;
  readonly hasDelayedMessages?: boolean;
  /** See `RunResult`. */
  readonly wallClockDay?: string | undefined;
}

type JudgeConfig = Omit<RunConfig, "environment">;

/** @throws {WorkloadError} if the workload's own code is at fault, in which case there is no verdict */
export async function runAndJudge(config: RunConfig): Promise<RunOutcome> {
  return judgeRecording(config, await recordRun(config));
}

export async function recordRun(config: RunConfig): Promise<Recording> {
  const events: TraceEvent[] = [];
  const write = (event: TraceEvent): void => {
    events.push(event);
    config.trace?.write(event);
  };
  const end = await streamRun({ ...config, trace: { write } }, () => events);
  return { events, ...end };
}

/**
 * Simulates a run, and streams its events to `config.trace` without keeping them.
 *
 * @param listEvents - returns the events so far. It is called only to explain a crash or to look for a storm.
 */
export async function streamRun(
  config: RunConfig,
  listEvents: () => readonly TraceEvent[],
): Promise<Omit<Recording, "events">> {
  const { nodes, latencyMs, subject, timeLimitSeconds, recoverySeconds } = config.options;
  const stormLimit = new StormLimit({
    nodeCount: nodes.length,
    latencyMs,
    isRealTime: subject.kind === "bin",
    hasJitter: config.options.jitter === true,
  });
  // These signals are combined only if a limit is set. The playground sets no limit, so it still works in
  // browsers without `AbortSignal.any`.
  const signals = [stormLimit.signal, config.signal].filter((each) => each !== undefined);
  const { limitsStorms = false, maxMessages, maxEvents, budget, countSteps } = config;
  const counter = new MessageCounter();
  const meter =
    budget && new BudgetMeter(budget, { timeLimitSeconds, recoverySeconds, maxMessages, countSteps });
  let overBudget: Crash | null = null;
  const hasLimit =
    limitsStorms || maxMessages !== undefined || maxEvents !== undefined || budget !== undefined;
  let eventCount = 0;
  const limited = hasLimit ? { ...config, signal: AbortSignal.any(signals) } : config;
  const { runUntimed = (work) => work() } = config;
  const isResending = (): boolean => runUntimed(() => hasResendingStorm(runOfEvents(listEvents())));
  const write = (event: TraceEvent): void => {
    if (limitsStorms) stormLimit.write(event);
    if (eventCount++ === maxEvents) stormLimit.stop(`stopped at ${maxEvents} events`);
    if (maxMessages !== undefined) {
      counter.write(event);
      if (counter.messages > maxMessages) stormLimit.stop(`stopped at ${maxMessages} messages`);
    }
    const excess = meter?.record(event) ?? null;
    if (meter !== undefined && event.kind === "send") {
      stormLimit.limitResending(() => meter.projectRealTimeMessages(event.at), isResending);
    }
    // Stay in virtual time if a message storm exceeds the budget. A storm is a bug in the nodes, and virtual
    // time finds it sooner and explains it better.
    if (excess !== null && !stormLimit.isStormRising && limited.signal?.aborted !== true) {
      overBudget = { reason: excess, ...blameVirtualTime({ cause: "budget", reason: excess }) };
      stormLimit.stop(excess);
    }
    config.trace?.write(event);
  };
  const simulation = buildSimulationConfig(limited, { write });
  // Attaching the storm limit lets it delay messages. In real time, attach it only if a message storm would
  // fail the run. Other runs must behave as on Maelstrom, where a node can pass despite a storm.
  const mayDelayMessages = subject.kind !== "bin" || config.endsAtFatalMistake === true;
  if (limitsStorms && mayDelayMessages) stormLimit.attach(simulation);
  const findWallClockDay = (): string | undefined =>
    simulation.host.hasReadWallClock === true ? (config.options.startDate ?? DEFAULT_START_DATE) : undefined;
  try {
    // The history is not needed: the checkers rebuild it from the events.
    const { fatalMistake } = await runSimulation(simulation);
    const { hasDelayedMessages } = stormLimit;
    if (fatalMistake !== undefined || hasDelayedMessages)
      return {
        crash: null,
        stopReason: null,
        fatalMistake,
        hasDelayedMessages,
        wallClockDay: findWallClockDay(),
      };
  } catch (error) {
    if (error instanceof WorkloadError) throw error;
    // The abort probably caused this error, so the run counts as interrupted.
    if (limited.signal?.aborted !== true) {
      config.onCrash?.();
      const realTimeNeed = stormLimit.isStormRising ? undefined : findRealTimeNeed(error);
      // Skip the events of an over-budget run, which explain nothing and may not fit in memory.
      const run = runOfEvents(realTimeNeed?.cause === "budget" ? [] : listEvents());
      const runError = toRunError(error);
      const mutesNodes = config.options.maelstromCompat;
      return {
        crash: {
          reason: explainCrash(runError, run, { mutesNodes }),
          briefReason: explainCrash(runError, run, { isBrief: true, mutesNodes }),
          signature: identifyCrash(runError, run),
          isNodesFault: !mayBeSlowStart(runError, run),
          hasSetupFailed: error instanceof SetupError,
          ...(stormLimit.isStormRising ? { isStorm: true } : { realTimeNeed }),
        },
        stopReason: null,
        wallClockDay: findWallClockDay(),
      };
    }
  } finally {
    stormLimit.close();
  }
  if (overBudget !== null) return { crash: overBudget, stopReason: null };
  return { crash: null, stopReason: stormLimit.stopReason, wallClockDay: findWallClockDay() };
}

function toRunError(thrown: unknown): RunError {
  if (!(thrown instanceof Error)) return { name: "error", message: String(thrown) };
  const { name, message } = thrown;
  return thrown instanceof SetupError ? { name, message, setupFailure: thrown.failure } : { name, message };
}

function blameVirtualTime(realTimeNeed: RealTimeNeed): Omit<Crash, "reason"> {
  return { isNodesFault: false, realTimeNeed };
}

export async function judgeRecording(
  given: JudgeConfig,
  { events: recorded, crash, stopReason, fatalMistake, hasDelayedMessages, wallClockDay }: Recording,
): Promise<RunOutcome> {
  // Give no verdict if the nodes share variables. Such nodes could pass in this simulation, but would fail as
  // separate processes.
  const shared = given.mayShareState === true ? detectSharedState(recorded, given.options.nodes) : null;
  if (shared !== null) return createCrashedOutcome(recorded, shared);
  const config = stopReason === null ? given : { ...given, signal: AbortSignal.abort(stopReason) };
  // A setup that timed out during a suspension is no crash. `judgeRun` gives such a run no verdict.
  if (crash !== null && (crash.isNodesFault || describeSuspension(config.machineLoad?.()) === null)) {
    const run = runOfEvents(recorded);
    const day = wallClockDay && maySendWallTime(run) ? wallClockDay : undefined;
    if (crash.hasSetupFailed !== true) {
      const completed = completeCrash(crash, run);
      return createCrashedOutcome(recorded, completed.reason, { ...completed, wallClockDay: day });
    }
    const call = findUnsupportedCall(run, "setup");
    if (call === null) return createCrashedOutcome(recorded, crash.reason, { ...crash, wallClockDay: day });
    const reason = `${call.explanation}\n${crash.briefReason ?? crash.reason}`;
    return createCrashedOutcome(recorded, reason, { ...blameVirtualTime(call.need), hasSetupFailed: true });
  }
  const closingEvents = listClosingEvents(config, recorded);
  for (const event of closingEvents) config.trace?.write(event);
  const events = closingEvents.length === 0 ? recorded : [...recorded, ...closingEvents];
  // An interrupted run gets no verdict, so a long search would be wasted.
  const monitor = { aborted: () => config.signal?.aborted === true, ...(await config.beforeJudging?.()) };
  const judged = judgeEvents(config, events, monitor, { fatalMistake, wallClockDay });
  const isFailure = hasFailed(judged.status) || stopReason !== null;
  const call = isFailure ? findUnsupportedCall(judged.run, "run") : null;
  if (call !== null) return createCrashedOutcome(events, call.explanation, blameVirtualTime(call.need));
  return {
    kind: "judged",
    events,
    results: judged.results,
    judged,
    ...(hasDelayedMessages && { hasDelayedMessages }),
  };
}

/**
 * Adds the nodes' logged errors to the crash reason, because the watchdog cannot read the logs. Skip this
 * after a setup failure: that reason already quotes the errors.
 */
function completeCrash(crash: Crash, run: Run): Crash {
  const { reason, briefReason = reason } = crash;
  return { ...crash, reason: addLoggedErrors(reason, run), briefReason: addLoggedErrors(briefReason, run) };
}

/**
 * Records invariant violations and CPU load as events, so that checking the stored run gives the same
 * verdict.
 */
function listClosingEvents(config: JudgeConfig, recorded: readonly TraceEvent[]): readonly TraceEvent[] {
  const load = config.machineLoad?.() ?? null;
  const events: TraceEvent[] = config.invariants ? checkInvariants(recorded, config.invariants) : [];
  if (load !== null) events.push({ ...load, kind: "load", at: recorded.at(-1)?.at ?? 0 });
  return events;
}

function judgeEvents(
  config: JudgeConfig,
  events: readonly TraceEvent[],
  monitor: SearchMonitor,
  { fatalMistake, wallClockDay }: Pick<Recording, "fatalMistake" | "wallClockDay">,
): RunResult {
  const { options, seed, signal, omitsCostlyWarnings = false } = config;
  const header = buildTraceHeader(options, seed);
  const run = runOfEvents(events);
  const isCutShort = signal?.aborted === true || fatalMistake !== undefined;
  const verdict = judgeRun(run, getWorkload(config), {
    ...readRecordedChecks(header),
    header,
    monitor,
    isCutShort,
    hasDrawnFaults: options.hasDrawnFaults === true,
    omitsCostlyWarnings,
  });
  const interrupted = signal?.aborted === true ? describeAbortReason(signal) : null;
  const valid = interrupted === null ? verdict.valid : "unknown";
  const results = fatalMistake === undefined ? verdict.datum : markEndedEarly(verdict.datum, fatalMistake);
  const status = decideStatus(valid, run);
  return {
    header,
    status,
    valid,
    results: interrupted === null ? results : markInterrupted(results, interrupted),
    listAnomalies: verdict.listAnomalies,
    // Lazy, because explaining takes longer than judging, and most callers skip it for a valid run.
    get findings() {
      return verdict.findings;
    },
    run,
    countServerBytes: verdict.verdict.countServerBytes,
    machineLoad: run.machineLoad,
    wallClockDay: wallClockDay && hasFailed(status) && !maySendWallTime(run) ? undefined : wallClockDay,
    duration: events.at(-1)?.at ?? 0,
    figuresEnd: verdict.verdict.figuresEnd,
    interrupted,
    ...(verdict.wasSuspended && { wasSuspended: true }),
    ...(!verdict.wasSuspended && hasExcusedDelay(run, verdict.verdict) && { hasExcusedDelay: true }),
    ...(fatalMistake !== undefined && { fatalMistake }),
    workloadFile: options.workloadFile,
    again: config.again ?? buildTestCommand(options, seed),
  };
}

export function createCrashedOutcome(
  events: readonly TraceEvent[],
  reason: string,
  cause: Omit<Crash, "reason"> & Pick<Recording, "wallClockDay"> = { isNodesFault: false },
): RunOutcome {
  return {
    kind: "crashed",
    events,
    reason,
    ...cause,
    results: { error: reason, "valid?": keyword("unknown") },
  };
}

/** An interrupted run keeps the checkers' results, but its verdict is unknown. */
function markInterrupted(datum: DatumRecord, interrupted: string): DatumRecord {
  const { "valid?": _, ...parts } = datum;
  return { ...parts, interrupted, "valid?": keyword("unknown") };
}

/** Marks the run as incomplete, so that `check` does not report values in flight as lost. */
function markEndedEarly(datum: DatumRecord, fatalMistake: FatalMistake): DatumRecord {
  const { "valid?": valid, ...parts } = datum;
  return { ...parts, "ended-early": fatalMistake, "valid?": valid };
}

function describeAbortReason({ reason }: AbortSignal): string {
  return reason instanceof Error ? reason.message : String(reason);
}

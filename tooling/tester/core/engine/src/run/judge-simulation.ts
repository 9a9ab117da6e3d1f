/**
 * Judges a live run. `judgeRun` calls the checkers. This file handles what only a live run needs: crashes,
 * interruptions, the user's invariants and the machine's load.
 */
import type { SearchMonitor } from "@gossip-glomers/checkers";
import type { FatalMistake } from "@gossip-glomers/simulator";
import { type DatumRecord, runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import { checkInvariants } from "../invariants/check-invariants.ts";
import { buildTestCommand } from "../options/command-line.ts";
import { buildTraceHeader } from "../options/write-options.ts";
import { blameVirtualTime, concludeCrash, createCrashedOutcome, qualifyRealTimeAdvice } from "./crash.ts";
import { dropInterruptedExits } from "./interrupted-exits.ts";
import { hasDelayFromLoad, judgeRun } from "./judge-run.ts";
import type { RunOutcome, RunResult } from "./outcome.ts";
import { readRecordedChecks } from "./recorded-checks.ts";
import { detectSharedState } from "./shared-state.ts";
import { getWorkload, type RunConfig } from "./simulation-config.ts";
import type { RunEnding, SimulationOutput, StopReason } from "./simulation-output.ts";
import { concludeRun, hasFailed, type NoVerdictReason } from "./status.ts";
import { findUnsupportedCall } from "./unsupported-calls.ts";
import { maySendWallTime } from "./wall-clock-day.ts";

type JudgeConfig = Omit<RunConfig, "environment">;

type InterruptionReason = Extract<NoVerdictReason, { kind: "interruption" }>;

/** Returns the checkers' verdict on a simulation, or explains why there is no verdict. */
export async function judgeSimulation(config: JudgeConfig, output: SimulationOutput): Promise<RunOutcome> {
  const { options, signal } = config;
  const { events: recorded, stopReason, hasDelayedMessages } = output;
  // Give no verdict if the nodes share variables. Such nodes could pass in this simulation, but would fail as
  // separate processes.
  const sharedState = config.mayShareState === true ? detectSharedState(recorded, options.nodes) : null;
  if (sharedState !== null) return createCrashedOutcome(recorded, sharedState);
  if (stopReason?.kind === "crash" || stopReason?.kind === "budget")
    return qualifyRealTimeAdvice(concludeCrash(output, stopReason), options);

  const closingEvents = listClosingEvents(config, recorded);
  for (const event of closingEvents) config.trace?.write(event);
  const events = closingEvents.length === 0 ? recorded : [...recorded, ...closingEvents];
  const monitor = {
    // An interrupted run gets no verdict, so a long search would be wasted.
    aborted: () => findInterruption(stopReason, signal) !== null,
    ...(await config.beforeJudging?.()),
  };
  const judged = buildResult(config, events, monitor, output);

  const isFailure = hasFailed(judged.status) || readMonitorStop(stopReason) !== null;
  const call = isFailure ? findUnsupportedCall(judged.run, "run") : null;
  if (call !== null) {
    const crashed = createCrashedOutcome(events, call.explanation, blameVirtualTime(call.need));
    return qualifyRealTimeAdvice(crashed, options);
  }
  return {
    kind: "judged",
    events,
    results: judged.results,
    judged,
    ...(hasDelayedMessages && { hasDelayedMessages }),
  };
}

/** Returns why a monitor or the caller interrupted the run, or null if neither did. */
function findInterruption(
  stopReason: StopReason | null,
  signal: AbortSignal | undefined,
): InterruptionReason | null {
  const text = readMonitorStop(stopReason) ?? readAbortReason(signal);
  return text === null ? null : { kind: "interruption", text };
}

function readMonitorStop(stopReason: StopReason | null): string | null {
  return stopReason !== null && "text" in stopReason ? stopReason.text : null;
}

function readAbortReason(signal: AbortSignal | undefined): string | null {
  if (signal?.aborted !== true) return null;
  const { reason } = signal;
  return reason instanceof Error ? reason.message : String(reason);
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

function buildResult(
  config: JudgeConfig,
  events: readonly TraceEvent[],
  monitor: SearchMonitor,
  { stopReason, wallClockDay }: RunEnding,
): RunResult {
  const fatalMistake = stopReason?.kind === "ended early" ? stopReason.mistake : undefined;
  const { options, seed, signal, omitsCostlyWarnings = false } = config;
  const header = buildTraceHeader(options, seed);
  const isInterrupted = findInterruption(stopReason, signal) !== null;
  const run = runOfEvents(isInterrupted ? dropInterruptedExits(events) : events);
  const isCutShort = isInterrupted || fatalMistake !== undefined;
  const judged = judgeRun(run, getWorkload(config), {
    ...readRecordedChecks(header),
    header,
    monitor,
    isCutShort,
    hasDrawnFaults: options.hasDrawnFaults === true,
    omitsCostlyWarnings,
  });
  // Check again, because the caller may have interrupted the checkers.
  const interruption = findInterruption(stopReason, signal);
  const datum = fatalMistake === undefined ? judged.datum : markEndedEarly(judged.datum, fatalMistake);
  const { valid, status, results } = concludeRun(run, { valid: judged.valid, results: datum }, interruption);
  return {
    header,
    status,
    valid,
    results,
    listAnomalies: judged.listAnomalies,
    // Lazy, because explaining takes longer than judging, and most callers skip it for a valid run.
    get findings() {
      return judged.findings;
    },
    run,
    countServerBytes: judged.verdict.countServerBytes,
    machineLoad: run.machineLoad,
    wallClockDay: wallClockDay && hasFailed(status) && !maySendWallTime(run) ? undefined : wallClockDay,
    duration: events.at(-1)?.at ?? 0,
    figuresEnd: judged.verdict.figuresEnd,
    interrupted: interruption?.text ?? null,
    ...(judged.wasSuspended && { wasSuspended: true }),
    ...(!judged.wasSuspended && hasDelayFromLoad(run, judged.verdict) && { hasDelayFromLoad: true }),
    ...(fatalMistake !== undefined && { fatalMistake }),
    workloadFile: options.workloadFile,
    again: config.again ?? buildTestCommand(options, seed),
  };
}

/** Marks the run as incomplete, so that `check` does not report values in flight as lost. */
function markEndedEarly(datum: DatumRecord, fatalMistake: FatalMistake): DatumRecord {
  const { "valid?": valid, ...parts } = datum;
  return { ...parts, "ended-early": fatalMistake, "valid?": valid };
}

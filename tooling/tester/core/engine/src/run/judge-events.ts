/** Judges a live run that did not crash. It adds to `judgeRun` what only a live run has, such as an interruption. */
import type { SearchMonitor } from "@gossip-glomers/checkers";
import type { FatalMistake } from "@gossip-glomers/simulator";
import { type DatumRecord, keyword, runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import { checkInvariants } from "../invariants/check-invariants.ts";
import { buildTestCommand } from "../options/command-line.ts";
import { buildTraceHeader } from "../options/write-options.ts";
import { blameVirtualTime, createCrashedOutcome } from "./crash.ts";
import { dropInterruptedExits } from "./interrupted-exits.ts";
import { hasDelayFromLoad, judgeRun } from "./judge-run.ts";
import type { RunOutcome, RunResult } from "./outcome.ts";
import { readRecordedChecks } from "./recorded-checks.ts";
import { getWorkload, type RunConfig } from "./simulation-config.ts";
import type { RunEnding, SimulationOutput } from "./simulation-output.ts";
import { decideStatus, hasFailed } from "./status.ts";
import { findUnsupportedCall } from "./unsupported-calls.ts";
import { maySendWallTime } from "./wall-clock-day.ts";

export type JudgeConfig = Omit<RunConfig, "environment">;

export async function judgeEvents(given: JudgeConfig, output: SimulationOutput): Promise<RunOutcome> {
  const { events: recorded, stopReason, hasDelayedMessages } = output;
  // A monitor's stop is judged like the caller's interruption.
  const isStoppedByMonitor = stopReason !== null && "text" in stopReason;
  const config = isStoppedByMonitor ? { ...given, signal: AbortSignal.abort(stopReason.text) } : given;
  const closingEvents = listClosingEvents(config, recorded);
  for (const event of closingEvents) config.trace?.write(event);
  const events = closingEvents.length === 0 ? recorded : [...recorded, ...closingEvents];
  // An interrupted run gets no verdict, so a long search would be wasted.
  const monitor = { aborted: () => config.signal?.aborted === true, ...(await config.beforeJudging?.()) };
  const judged = buildResult(config, events, monitor, output);
  const isFailure = hasFailed(judged.status) || isStoppedByMonitor;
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
  const run = runOfEvents(signal?.aborted === true ? dropInterruptedExits(events) : events);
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
    ...(!verdict.wasSuspended && hasDelayFromLoad(run, verdict.verdict) && { hasDelayFromLoad: true }),
    ...(fatalMistake !== undefined && { fatalMistake }),
    workloadFile: options.workloadFile,
    again: config.again ?? buildTestCommand(options, seed),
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

/** Describes a run that could not finish, and so has no verdict. */
import { mayBeSlowStart, type RunError } from "@gossip-glomers/checkers";
import { addLoggedErrors, explainCrash, identifyCrash } from "@gossip-glomers/diagnostics";
import { SetupError } from "@gossip-glomers/simulator";
import { keyword, type Run, runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import { findRealTimeNeed, type RealTimeNeed } from "../options/real-time-need.ts";
import type { TestOptions } from "../options/resolved-options.ts";
import { findVirtualTimeFeature } from "../options/virtual-time-features.ts";
import type { ListEvents } from "./monitors.ts";
import type { RunOutcome } from "./outcome.ts";
import type { Crash, CrashStop, OverBudget, SimulationOutput } from "./simulation-output.ts";
import { findUnsupportedCall } from "./unsupported-calls.ts";
import { maySendWallTime } from "./wall-clock-day.ts";

/** Describes an error that the simulator threw. */
export function describeCrash(
  error: unknown,
  options: TestOptions,
  listEvents: ListEvents,
  isStorm: boolean,
): Crash {
  const realTimeNeed = isStorm ? undefined : findRealTimeNeed(error);
  // Skip the events of an over-budget run, which explain nothing and may not fit in memory.
  const run = runOfEvents(realTimeNeed?.cause === "budget" ? [] : listEvents());
  const runError = toRunError(error);
  const mutesNodes = options.maelstromCompat;
  return {
    reason: explainCrash(runError, run, { mutesNodes }),
    briefReason: explainCrash(runError, run, { isBrief: true, mutesNodes }),
    signature: identifyCrash(runError, run),
    isNodesFault: !mayBeSlowStart(runError, run),
    hasSetupFailed: error instanceof SetupError,
    ...(isStorm ? { isStorm } : { realTimeNeed }),
  };
}

function toRunError(thrown: unknown): RunError {
  if (!(thrown instanceof Error)) return { name: "error", message: String(thrown) };
  const { name, message } = thrown;
  return thrown instanceof SetupError ? { name, message, setupFailure: thrown.failure } : { name, message };
}

/** Builds the outcome of a run that crashed or exceeded its budget. Adds evidence from the complete trace. */
export function concludeCrash(
  { events, wallClockDay }: SimulationOutput,
  stop: CrashStop | OverBudget,
): RunOutcome {
  const run = runOfEvents(events);
  const crash = toCrash(stop, run, wallClockDay);
  const { reason, briefReason = reason, ...cause } = crash;
  if (cause.hasSetupFailed !== true) {
    // The watchdog cannot read the logs, so add their errors here. A failed setup's reason already quotes
    // them.
    const completed = { ...cause, briefReason: addLoggedErrors(briefReason, run) };
    return createCrashedOutcome(events, addLoggedErrors(reason, run), completed);
  }
  const call = findUnsupportedCall(run, "setup");
  if (call === null) return createCrashedOutcome(events, reason, crash);
  const explanation = `${call.explanation}\n${briefReason}`;
  return createCrashedOutcome(events, explanation, { ...blameVirtualTime(call.need), hasSetupFailed: true });
}

function toCrash(stop: CrashStop | OverBudget, run: Run, wallClockDay: string | undefined): Crash {
  if (stop.kind === "budget")
    return { reason: stop.text, ...blameVirtualTime({ cause: "budget", reason: stop.text }) };
  const mayDependOnDate = wallClockDay !== undefined && maySendWallTime(run);
  return { ...stop.crash, wallClockDay: mayDependOnDate ? wallClockDay : undefined };
}

/**
 * The report recommends `--bin` for a run that needs real time. If `--bin` would reject one of the test's
 * options, this adds a caveat that names the option.
 */
export function qualifyRealTimeAdvice(outcome: RunOutcome, options: TestOptions): RunOutcome {
  if (outcome.kind !== "crashed" || outcome.realTimeNeed === undefined) return outcome;
  const feature = findVirtualTimeFeature(options);
  if (feature === null) return outcome;
  const caveat = `${feature} works only in virtual time, so this program must be tested without it.`;
  const { reason, briefReason = reason } = outcome;
  return { ...outcome, reason: `${reason}\n${caveat}`, briefReason: `${briefReason}\n${caveat}` };
}

/** Attributes a crash to a limitation of virtual time, rather than to the nodes. */
export function blameVirtualTime(realTimeNeed: RealTimeNeed): Omit<Crash, "reason"> {
  return { isNodesFault: false, realTimeNeed };
}

export function createCrashedOutcome(
  events: readonly TraceEvent[],
  reason: string,
  cause: Omit<Crash, "reason"> = { isNodesFault: false },
): RunOutcome {
  return {
    kind: "crashed",
    events,
    reason,
    ...cause,
    results: { error: reason, "valid?": keyword("unknown") },
  };
}

/**
 * Labels the messages in a report with their source lines. Finding the lines requires replaying the run with
 * a stack trace per message. A full replay is slower than the original run, so this module also decides how
 * much to replay.
 */

import { hasEndedInStorm } from "@gossip-glomers/challenges";
import { addStepSource, type Finding, findLabelledMessage } from "@gossip-glomers/diagnostics";
import { getStatus, hasFailed, type RunOutcome, type RunResult } from "@gossip-glomers/engine";
import type { TestSubject } from "@gossip-glomers/programs/resolved-subject";
import { createSendEvent, type Run, type TraceEvent, traceLine } from "@gossip-glomers/trace";
import { type CompletedRun, type RunControls, runOnHost } from "../run/run-test.ts";
import { vary } from "../run/test.ts";

/**
 * Runs with at most this many events are replayed in full. The replay is nearly instant, and the report may
 * show every message.
 */
const MAX_SMALL_RUN_EVENTS = 2_000;

/**
 * A warning gets source lines only for messages within this many events of the start. A later message would
 * require replaying most of a large run, which more than doubles the time of a passing test.
 */
const MAX_EVENTS_FOR_WARNINGS = 50_000;

export interface SourceLineOptions {
  /** The limits that stopped the run, if any. The repeat must stop at the same place. */
  readonly limits?: Pick<RunControls, "maxMessages" | "budget">;
  /**
   * Further findings whose messages need source lines, besides the run's own. The rerun may stop after the
   * last cited message.
   */
  readonly cited?: readonly Finding[] | "any message";
}

/** Adds the source lines if the run's report can cite any. */
export async function withSourceLines(
  run: CompletedRun,
  { limits, cited }: SourceLineOptions,
  signal: AbortSignal,
): Promise<CompletedRun> {
  const { subject, again, outcome } = run;
  if (!run.omitsSourceLines || !hasSource(subject) || signal.aborted) return run;
  if (cited === undefined && !mayCiteLines(outcome)) return run;
  const controls = { ...limits, signal, again, omitsSourceLines: false, mutesOutput: true };
  // If we know which messages the report cites, replay only up to the last of them.
  if (cited !== "any message" && outcome.kind === "judged" && !needsAllLines(outcome)) {
    const { run: traced, findings, status } = outcome.judged;
    const maxEvents = Math.max(
      countCitedEvents(traced, cited ?? []),
      countCitedEvents(traced, findings, status === "valid" ? MAX_EVENTS_FOR_WARNINGS : undefined),
    );
    if (maxEvents === 0) return run;
    const partial = await runOnHost(vary(run, {}), { ...controls, maxEvents });
    const start = partial.outcome.events.slice(0, maxEvents);
    if (!isSameRun(outcome.events.slice(0, maxEvents), start)) return run;
    const judged = copySourceLines(outcome.judged, start);
    return { ...run, outcome: { ...outcome, judged }, omitsSourceLines: false, repeatedEvents: maxEvents };
  }
  const repeated = await runOnHost(vary(run, {}), controls);
  // The repeat can differ if it was interrupted, or if the first run left state behind, for example in
  // `globalThis`.
  const isSame =
    getStatus(repeated.outcome) === getStatus(outcome) && isSameRun(outcome.events, repeated.outcome.events);
  return isSame
    ? { ...run, ...repeated, omitsSourceLines: false, repeatedEvents: outcome.events.length }
    : run;
}

function mayCiteLines(outcome: RunOutcome): boolean {
  // Repeat a crashed run only if its setup failed. Reports of other crashes cite no messages. Those runs may
  // also have exceeded a limit, and would exceed it again.
  if (outcome.kind === "crashed") return outcome.hasSetupFailed === true;
  if (hasFailed(getStatus(outcome)) || hasEndedInStorm(outcome)) return true;
  return outcome.judged.findings.some(({ story }) => story.steps.length > 0);
}

/**
 * Whether the whole run must be replayed. After a failure or an exception, the diagnosis itself depends on
 * source lines. We then cannot predict which messages the report will cite.
 */
function needsAllLines(outcome: RunOutcome): boolean {
  if (outcome.kind === "crashed" || outcome.events.length <= MAX_SMALL_RUN_EVENTS) return true;
  const { status, run } = outcome.judged;
  if (hasFailed(status) || run.nodeFaults.length > 0) return true;
  return [...run.logs.values()].some((logs) => logs.some(({ thrown }) => thrown !== undefined));
}

/** Counts the events up to and including the last message that the findings cite among the first `limit`. */
function countCitedEvents(run: Run, findings: readonly Finding[], limit: number = run.events.length): number {
  const steps = findings.flatMap(({ story }) => story.steps);
  const cited = new Set(steps.map((step) => findLabelledMessage(run, step)));
  return run.events.slice(0, limit).findLastIndex((event) => event.kind === "send" && cited.has(event)) + 1;
}

/**
 * Copies source lines from the replay's events to the run's messages and findings. Mutates the messages,
 * because rebuilding a large run's indexes would take longer than the replay.
 */
function copySourceLines(judged: RunResult, repeated: readonly TraceEvent[]): RunResult {
  const { run } = judged;
  for (const event of repeated) {
    if (event.kind !== "send" || event.source === undefined) continue;
    const message = run.messages.get(event.id);
    if (message !== undefined) Object.assign(message, { source: event.source });
  }
  const findings = judged.findings.map((finding) => {
    const steps = finding.story.steps.map((step) => addStepSource(run, step));
    return { ...finding, story: { ...finding.story, steps } };
  });
  return { ...judged, findings };
}

function hasSource(subject: TestSubject): boolean {
  if (subject.kind === "function") return subject.sourceRoot !== undefined;
  return subject.kind === "module" && subject.pool.sources.length > 0;
}

function dropSourceLine(event: TraceEvent): TraceEvent {
  if (event.kind === "send") return createSendEvent(event.at, event, undefined, event.writer);
  if (event.kind !== "fault") return event;
  if (event.fault.fault === "exited") {
    const { timer: _timer, ...fault } = event.fault;
    return { ...event, fault };
  }
  if (event.fault.fault !== "unknown-address") return event;
  const { source: _source, ...fault } = event.fault;
  return { ...event, fault };
}

function isSameRun(first: readonly TraceEvent[], second: readonly TraceEvent[]): boolean {
  if (first.length !== second.length) return false;
  return first.every((event, index) => {
    const other = second[index];
    return other !== undefined && traceLine(dropSourceLine(event)) === traceLine(dropSourceLine(other));
  });
}

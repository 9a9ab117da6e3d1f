/**
 * Labels the messages in a report with their source lines. Finding the lines requires replaying the run with
 * a stack trace per message. A full replay is slower than the original run, so this module also decides how
 * much to replay.
 */
import { addStepSource, type Finding, findLabelledMessage } from "@gossip-glomers/diagnostics";
import { hasFailed, type RunOutcome, type RunResult } from "@gossip-glomers/engine";
import type { Run, TraceEvent } from "@gossip-glomers/trace";

/**
 * Runs with at most this many events are replayed in full. The replay is nearly instant, and the report may
 * show every message.
 */
const MAX_SMALL_RUN_EVENTS = 2_000;

/**
 * Whether the whole run must be replayed. After a failure or an exception, the diagnosis itself depends on
 * source lines. We then cannot predict which messages the report will cite.
 */
export function needsAllLines(outcome: RunOutcome): boolean {
  if (outcome.kind === "crashed" || outcome.events.length <= MAX_SMALL_RUN_EVENTS) return true;
  const { status, run } = outcome.judged;
  if (hasFailed(status) || run.nodeFaults.length > 0) return true;
  return [...run.logs.values()].some((logs) => logs.some(({ thrown }) => thrown !== undefined));
}

/** Counts the events up to and including the last message that the findings cite. */
export function countCitedEvents(run: Run, findings: readonly Finding[]): number {
  const steps = findings.flatMap(({ story }) => story.steps);
  const cited = new Set(steps.map((step) => findLabelledMessage(run, step)));
  return run.events.findLastIndex((event) => event.kind === "send" && cited.has(event)) + 1;
}

/**
 * Copies source lines from the replay's events to the run's messages and findings. Mutates the messages,
 * because rebuilding a large run's indexes would take longer than the replay.
 */
export function copySourceLines(judged: RunResult, repeated: readonly TraceEvent[]): RunResult {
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

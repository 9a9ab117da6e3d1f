/**
 * Decides how much of a run must be repeated to label the messages that its report cites, and adds those labels.
 * Finding a message's source line takes a stack trace, so a full repeat is slower than the run itself.
 */
import { addStepSource, type Finding, findLabelledMessage } from "@gossip-glomers/diagnostics";
import { hasEndedInStorm, hasFailed, type RunOutcome, type RunResult } from "@gossip-glomers/engine";
import type { Run, TraceEvent } from "@gossip-glomers/history";

/** A report may show every message of a small run, and repeating this many events takes almost no time. */
const MAX_SMALL_RUN_EVENTS = 2_000;

/**
 * Whether the whole run must be repeated. Diagnosing a failure or an exception uses source lines, so we
 * cannot tell in advance what the report will cite.
 */
export function needsAllLines(outcome: RunOutcome): boolean {
  if (outcome.kind === "crashed" || outcome.events.length <= MAX_SMALL_RUN_EVENTS) return true;
  const { status, run } = outcome.judged;
  if (hasFailed(status) || hasEndedInStorm(outcome) || run.nodeFaults.length > 0) return true;
  return [...run.logs.values()].some((logs) => logs.some(({ thrown }) => thrown !== undefined));
}

/** Counts the events up to and including the last message that the findings cite. */
export function countCitedEvents(run: Run, findings: readonly Finding[]): number {
  const steps = findings.flatMap(({ story }) => story.steps);
  const cited = new Set(steps.map((step) => findLabelledMessage(run, step)));
  return run.events.findLastIndex((event) => event.kind === "send" && cited.has(event)) + 1;
}

/**
 * Copies the source lines of repeated events to the run's messages, and labels its findings. The messages are changed
 * in place, because rebuilding the indexes of a large run would take longer than the repeat.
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

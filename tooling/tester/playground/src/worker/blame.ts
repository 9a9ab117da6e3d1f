/** Maps the steps of an explanation to source lines, and chooses the line to mark in the editor. */
import type { Finding, StoryStep } from "@gossip-glomers/diagnostics";
import { isThrowStatement, toFailure } from "@gossip-glomers/report";
import type { FinishedRun, LineNote } from "@gossip-glomers/report/play";
import type { Run } from "@gossip-glomers/trace";
import type { LineTracker } from "./line-tracker.ts";
import { getStepKey } from "./messages.ts";

type StepLines = FinishedRun["stepLines"];

export function mapStepsToLines(findings: readonly Finding[], run: Run, lines: LineTracker): StepLines {
  const stepLines: Record<string, number> = {};
  for (const { steps } of findings.flatMap(({ story }) => [story, ...story.others])) {
    let previousLine: number | null = null;
    for (const step of steps) {
      // The root cause may be a message that was never sent. In that case, fall back to the last line that
      // did send one.
      const fallback: number | null = step.isRootCause === true ? previousLine : null;
      const line: number | null = findStepLine(step, run, lines) ?? fallback;
      if (line === null) continue;
      stepLines[getStepKey(step)] = line;
      previousLine = line;
    }
  }
  return stepLines;
}

function findStepLine({ message, operation, visit }: StoryStep, run: Run, lines: LineTracker): number | null {
  if (visit !== undefined) return visit.line;
  const replyId = operation === undefined ? undefined : run.operationEvents.get(operation)?.reply;
  const messageId = message ?? replyId;
  return messageId === undefined ? null : lines.getSendingLine(messageId);
}

/**
 * Returns the line that the terminal report would blame. Returns null if finding that line requires recorded
 * values.
 */
export function blameFaultyLine(
  finding: Finding,
  run: Run,
  lines: LineTracker,
  code: string,
): LineNote | null {
  const { steps, faultyStep, isAtNamedLines } = toFailure(finding, run);
  const step = faultyStep ?? steps.find(({ isRootCause }) => isRootCause);
  const line = step === undefined ? null : findStepLine(step, run, lines);
  if (step === undefined || line === null) return null;
  const hasThrown = isAtNamedLines === true || isThrowStatement(code.split("\n")[line - 1] ?? "");
  return step === faultyStep || hasThrown ? { line, text: step.sentence } : null;
}

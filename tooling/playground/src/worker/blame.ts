/** Maps the steps of an explanation to source lines, and chooses the line to mark in the editor. */
import type { Finding, Story, StoryStep } from "@gossip-glomers/diagnostics";
import { isExactRecord, isVector, Journal, printExactJson, type Run, typeOf } from "@gossip-glomers/history";
import type { LineTracker } from "./line-tracker.ts";
import { type FinishedRun, getStepKey, type LineNote } from "./messages.ts";

type StepLines = FinishedRun["stepLines"];

export function mapStepsToLines(findings: readonly Finding[], run: Run, lines: LineTracker): StepLines {
  const stepLines: Record<string, number> = {};
  for (const { steps } of findings.flatMap(({ story }) => [story, ...story.others])) {
    let previousLine: number | null = null;
    for (const step of steps) {
      // The root cause may be a message that was never sent. The last line that did send is the best lead.
      const fallback: number | null = step.isGuilty === true ? previousLine : null;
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

/** Returns the line of the step that an explanation names as the root cause. */
export function blameRootCause(
  story: Story,
  stepLines: StepLines,
  run: Run,
  lines: LineTracker,
): LineNote | null {
  const rootCause = story.steps.find(({ isGuilty }) => isGuilty);
  if (rootCause === undefined) return null;
  if (rootCause.precedesSilence) {
    const line = findHandlingLine(rootCause, run, lines);
    return line === null ? null : { line, text: rootCause.sentence };
  }
  const [nodeLackingValue] = rootCause.takes ?? [];
  if (nodeLackingValue === undefined) {
    const line = stepLines[getStepKey(rootCause)];
    return line === undefined ? null : { line, text: rootCause.sentence };
  }
  // The read that lacks a value is rarely the bug. More often, the handler that received it did not store it.
  const value = findGivenValue(story, run);
  if (value === undefined || hasShown(run, nodeLackingValue, value)) return null;
  const line = findReceivingHandler(value, nodeLackingValue, run, lines);
  if (line === null) return null;
  return {
    line,
    text: `This handler received value ${value}, but no read on ${nodeLackingValue} returned it`,
  };
}

/** Returns the first line of a message's handler or, for a reply without one, the line that awaited it. */
function findHandlingLine({ message: id }: StoryStep, run: Run, lines: LineTracker): number | null {
  const message = id === undefined ? undefined : run.messages.get(id);
  if (message === undefined) return null;
  const call = Journal.of(run).requestOf(message);
  return lines.getHandlerLine(typeOf(message)) ?? (call === undefined ? null : lines.getCallingLine(call.id));
}

/** Returns the number that a client adds to the set in a story. */
function findGivenValue({ steps }: Story, run: Run): number | undefined {
  for (const { role, operation } of steps) {
    const op = operation === undefined ? undefined : run.operationEvents.get(operation)?.op;
    if (role === "request" && typeof op?.value === "number") return op.value;
  }
  return undefined;
}

function hasShown(run: Run, node: string, value: number): boolean {
  return run.history.some(
    (op) =>
      isVector(op.value) && op.value.includes(value) && run.operationEvents.get(op.index)?.node === node,
  );
}

/** Returns the first line of the handler that first received a value at a node. */
function findReceivingHandler(value: number, node: string, run: Run, lines: LineTracker): number | null {
  const valuePattern = new RegExp(`\\b${value}\\b`);
  for (const { id, dest, body } of run.messages.values()) {
    if (dest !== node || !run.deliveries.has(id) || !isExactRecord(body)) continue;
    const { type, msg_id: _, in_reply_to, ...payload } = body;
    if ((in_reply_to ?? null) === null && valuePattern.test(printExactJson(payload))) {
      return lines.getHandlerLine(String(type));
    }
  }
  return null;
}

/** Returns the line that sent the most requests. */
export function blameBusiestLine(run: Run, lines: LineTracker): LineNote | null {
  const countByLine = new Map<number, number>();
  for (const { id, body } of run.messages.values()) {
    const isRequest = isExactRecord(body) && (body.in_reply_to ?? null) === null;
    const line = isRequest ? lines.getCallingLine(id) : null;
    if (line !== null) countByLine.set(line, (countByLine.get(line) ?? 0) + 1);
  }
  const [busiest] = [...countByLine].sort(([, a], [, b]) => b - a);
  if (busiest === undefined) return null;
  const [line, count] = busiest;
  return { line, text: `this line sent ${count.toLocaleString("en")} messages` };
}

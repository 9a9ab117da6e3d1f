/**
 * Corrects a finding's story with the recording, which holds the lines that the nodes executed:
 *
 * - It fixes the source lines of replies. When a JavaScript handler returns a reply, the handler has left the
 *   stack before the reply is sent. The trace then has no line for it, or only a guess.
 * - It identifies the message that erased a value, or that made a node stop resending it.
 * - It moves the blame for a stall to the right step.
 */
import { addMessageStep, type Finding, type StoryStep } from "@gossip-glomers/diagnostics";
import type { ExecutedLine, Execution, Run, RunCode } from "@gossip-glomers/trace";
import { formatSource } from "../format.ts";
import { correctStallBlame } from "./blame.ts";
import { describeMisuseAsCause } from "./interference.ts";
import { erasesValue, stopsResending } from "./lines.ts";
import { findMarkedMisuse } from "./select-lines.ts";

/**
 * Like `withExecutedLines`, but also adds a harmful race between two handlers to the first finding's cause.
 */
export function withRecording(
  findings: readonly Finding[],
  code: RunCode | null,
  run: Run,
): readonly Finding[] {
  const cited = withExecutedLines(findings, code, run);
  const [first] = cited;
  const misuse = first && findMarkedMisuse(first, code, run);
  if (first === undefined || misuse === undefined) return cited;
  const because = `${first.story.because} ${describeMisuseAsCause(misuse)}`.trim();
  return cited.with(0, { ...first, story: { ...first.story, because } });
}

/** Corrects the source lines in the first finding, which is the only one that was recorded. */
export function withExecutedLines(
  findings: readonly Finding[],
  code: RunCode | null,
  run: Run,
): readonly Finding[] {
  const [first, ...others] = findings;
  if (first === undefined || code === null) return findings;
  return [
    { ...first, story: { ...first.story, steps: citeExecutedLines(first.story.steps, code, run) } },
    ...others,
  ];
}

/**
 * Replaces each reply's guessed source line with the recorded line. An unrecorded reply may cite one of the
 * same guessed lines. That citation is probably a guess too, so we remove it.
 */
export function citeExecutedLines(
  original: readonly StoryStep[],
  code: RunCode | null,
  run: Run,
): readonly StoryStep[] {
  const withEraser = keepErasingStep(original, code, run);
  const withStop = addStoppingStep(withEraser, code, run);
  const steps = correctStallBlame(withStop, code);
  const corrected = new Map<StoryStep, StoryStep>();
  const guesses = new Set<string>();
  for (const step of steps) {
    const isOwn = ({ node }: Execution): boolean => node === step.node;
    const lines = code?.executions.filter(isOwn).flatMap((execution) => execution.lines);
    const sender = lines?.find(({ messages }) => messages.some((id) => id === step.message));
    if (sender?.returnsReply !== true) continue;
    corrected.set(step, { ...step, source: { file: sender.file, line: sender.line } });
    if (step.source !== undefined) guesses.add(formatSource(step.source));
  }
  return steps.map((step) => {
    const { source, ...withoutSource } = step;
    const isGuess = source !== undefined && guesses.has(formatSource(source));
    return corrected.get(step) ?? (isGuess ? withoutSource : step);
  });
}

/**
 * A story may list several messages that could have erased a value. If the recording identifies the culprit,
 * keeps its step and drops the other candidates.
 */
function keepErasingStep(steps: readonly StoryStep[], code: RunCode | null, run: Run): readonly StoryStep[] {
  const eraser = code?.executions.find(({ lines }) => lines.some(erasesValue))?.message;
  if (eraser === undefined) return steps;
  const kept = steps.filter(({ mayHaveErased, message }) => mayHaveErased !== true || message === eraser);
  return eraser === null ? kept : addMessageStep(run, kept, eraser);
}

/** Adds the message, usually an acknowledgement, on which a node stopped resending the lost value. */
function addStoppingStep(steps: readonly StoryStep[], code: RunCode | null, run: Run): readonly StoryStep[] {
  for (const execution of code?.executions ?? []) {
    const stop = execution.lines.find(stopsResending);
    const trigger = stop && findTrigger(execution, stop);
    if (typeof trigger === "number") return addMessageStep(run, steps, trigger);
  }
  return steps;
}

/** Returns the id of the message that an execution had received last when it ran `line`. */
function findTrigger({ lines, message }: Execution, line: ExecutedLine): number | null {
  const arrivals = lines.flatMap(({ arrivals = [] }) => arrivals).sort((a, b) => a.order - b.order);
  return arrivals.findLast(({ order }) => order < (line.order ?? 0))?.id ?? message;
}

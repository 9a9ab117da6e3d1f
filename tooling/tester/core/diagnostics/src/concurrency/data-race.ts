/**
 * Explains a data race observed in an instrumented Go program. One goroutine was preempted at the `first`
 * access. During that pause, another goroutine made the `second` access.
 *
 * We show the preemption as a step, but do not blame it. The real bug is that the accesses are
 * unsynchronized.
 */

import type { DataRace, MemoryAccess, Nanoseconds, Run } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import type { FindingCase } from "../cases/build-findings.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import type { AccessParams } from "../wording/phrases/concurrency.ts";
import { createThreadStep, listHandledMessages } from "./handler-steps.ts";
import { listPreemptions, type NodePreemption } from "./preemption.ts";
import { citeLines, formatExpression, formatLine } from "./source-lines.ts";

/** Returns the race's first write access. There is always one. */
export function findWrite({ first, second }: DataRace): MemoryAccess {
  return first.kind === "write" ? first : second;
}

/** @param at - the time of the second access */
export function explainDataRace(run: Run, node: string, at: Nanoseconds, race: DataRace): FindingCase {
  const { first, second } = race;
  const write = findWrite(race);
  const other = write === first ? second : first;
  const lines = { writeLine: formatLine(write.source), otherLine: formatLine(other.source) };
  const pause = findPause(run, node, at);
  const preempted = { source: first.source, message: first.message, resumesAt: pause.end };
  const preemption = phrase("step-preempted-at-access", describeAccess(first));
  const secondAccess = phrase("step-other-goroutine-accesses", describeAccess(second));
  return buildCase({
    headline: phrase("data-race", {
      expression: formatExpression(write.expression),
      otherKind: other.kind,
      ...lines,
    }),
    facts: [phrase("accessed-at-once", { node })],
    advice: adviseOnRace(race),
    steps: listWitnessSteps(run, {
      messages: listHandledMessages(run, [first, second]),
      events: [createThreadStep(node, pause.start, preempted, preemption)],
      symptom: createThreadStep(node, at, second, secondAccess),
    }),
    ...citeLines([write.source, other.source]),
    label: phrase("label-racing-lines", lines),
    at,
    node,
  });
}

/**
 * Finds the preemption in progress at the time `during`. Falls back to an empty interval, because the trace
 * omits a preemption if the node ended in the middle of it.
 */
function findPause(run: Run, node: string, during: Nanoseconds): Pick<NodePreemption, "start" | "end"> {
  const pause = listPreemptions(run).findLast(
    (preemption) => preemption.node === node && preemption.start <= during && during <= preemption.end,
  );
  return pause ?? { start: during, end: during };
}

function describeAccess({ kind, expression, source, reader }: MemoryAccess): AccessParams {
  return { kind, expression: formatExpression(expression), line: formatLine(source), reader: reader ?? null };
}

function adviseOnRace(race: DataRace): readonly Phrase[] {
  const accesses = [race.first, race.second];
  if (isOnLoopVariable(race)) {
    return [phrase("advice-copy-loop-variable", { expression: findWrite(race).expression })];
  }
  const writesUnderReadLock = accesses.some(({ holdsReadLock }) => holdsReadLock);
  const isReadByLibrary = accesses.some(({ reader }) => reader !== undefined);
  // Do not advise copying if the writer holds only a read lock, because the copy would race too.
  if (isReadByLibrary && !writesUnderReadLock) return [phrase("advice-copy-under-lock")];

  const advice: Phrase[] = [phrase("advice-lock-both-lines")];
  if (writesUnderReadLock) advice.push(phrase("advice-write-needs-lock"));
  if (race.isMap) advice.push(phrase("advice-maps-need-lock"));
  return advice;
}

/** Whether the race is on a loop variable: a plain variable written in a `for` header. */
function isOnLoopVariable(race: DataRace): boolean {
  const { source, expression } = findWrite(race);
  const isInLoopHead = /^for\b/.test(source.text);
  const isPlainVariable = /^\w+$/.test(expression) && !race.isMap;
  return isInLoopHead && isPlainVariable;
}

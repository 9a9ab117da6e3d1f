import type { Run } from "@gossip-glomers/checkers";
import type { DataRace, MemoryAccess, Nanoseconds } from "@gossip-glomers/history";
import { buildCase } from "../finding/build-case.ts";
import type { FindingCase } from "../finding/build-findings.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { goroutineStep, handledMessageSteps } from "./handler-steps.ts";
import { findPreemptions } from "./preemption.ts";
import { formatExpression, formatLine, quoteLines } from "./source-lines.ts";

/** At least one of a race's accesses is a write. */
export function findWrite({ first, second }: DataRace): MemoryAccess {
  return first.kind === "write" ? first : second;
}

export function explainDataRace(run: Run, node: string, at: Nanoseconds, race: DataRace): FindingCase {
  const { first, second } = race;
  const write = findWrite(race);
  const other = write === first ? second : first;
  const lines = { writeLine: formatLine(write.source), otherLine: formatLine(other.source) };
  const preemption = findPreemptions(run).findLast((found) => found.node === node && found.start <= at);
  // The trace lacks a preemption that was still going on when the node ended.
  const preemptedAt = preemption !== undefined && preemption.end >= at ? preemption.start : at;
  const describe = ({ kind, expression, source }: MemoryAccess) => ({
    kind,
    expression: formatExpression(expression),
    line: formatLine(source),
  });
  return buildCase({
    headline: {
      kind: "data-race",
      expression: formatExpression(write.expression),
      otherKind: other.kind,
      ...lines,
    },
    claims: [{ kind: "raced-during-preemption", node, preemptedLine: formatLine(first.source) }],
    advice: adviseOnRace(race),
    steps: [
      ...handledMessageSteps(run, [first.message, second.message]),
      goroutineStep(node, preemptedAt, phrase("step-preempted-at-access", describe(first))),
      goroutineStep(node, at, phrase("step-other-goroutine-accesses", describe(second)), true),
    ],
    details: quoteLines([write.source, other.source]),
    label: phrase("label-racing-lines", lines),
    at,
    node,
  });
}

function adviseOnRace(race: DataRace): readonly Phrase[] {
  const { first, second, isMap } = race;
  const { source, expression } = findWrite(race);
  // The head of a loop writes only the loop's variables.
  if (/^for\b/.test(source.text) && /^\w+$/.test(expression) && !isMap) {
    return [phrase("advice-copy-loop-variable", { expression })];
  }
  const advice = [phrase("advice-lock-both-lines")];
  if (first.holdsReadLock || second.holdsReadLock) advice.push(phrase("advice-write-needs-lock"));
  if (isMap) advice.push(phrase("advice-maps-need-lock"));
  return advice;
}

import type { Part } from "@gossip-glomers/challenges";
import { needsRealTime } from "@gossip-glomers/engine";
import type { PartSummary, TestResult } from "@gossip-glomers/report/terminal";
import { getGoal } from "@gossip-glomers/runner/parts/part-options";
import { createLocationResolver } from "@gossip-glomers/runner/result/locate";
import { adviseOnFalseStart, type FalseStart } from "../../program/wrong-guess.ts";
import type { Context } from "../../terminal/context.ts";
import { narrowCommand } from "../assign/assign-programs.ts";
import type { DecidedPart, TimedResult } from "../part-result.ts";
import { hasStarted, type ProgramOutcome } from "../run/run-programs.ts";
import { sortByPart } from "../run/tabulate.ts";
import { describePart } from "./describe-part.ts";

/** A part's summary, and the outcome of the program that was tested on it. */
export interface PartOutcome {
  readonly part: Part;
  readonly result: PartSummary;
  readonly outcome: ProgramOutcome;
}

export function listPartOutcomes(outcomes: readonly ProgramOutcome[]): readonly PartOutcome[] {
  return sortByPart(
    outcomes.flatMap((outcome) =>
      listResults(outcome).map((result) => ({ part: result.part, result, outcome })),
    ),
  );
}

function listResults(outcome: ProgramOutcome): readonly PartSummary[] {
  if (!("error" in outcome)) return outcome.results;
  return outcome.parts.map((part) => ({ part, outcome: "failed", reason: outcome.error.message }));
}

export function findPartResult({ result, outcome }: PartOutcome): TimedResult | undefined {
  return "error" in outcome ? undefined : outcome.partResults.get(result.part.id);
}

/** Returns null unless the part has run to its end. */
export function findDecided(part: PartOutcome): DecidedPart | null {
  const partResult = findPartResult(part);
  return partResult?.kind === "decided" ? partResult : null;
}

export function describeOutcome(part: PartOutcome, { directory }: Context): TestResult {
  const { result, outcome } = part;
  const resolveLocation = createLocationResolver(outcome.program.subject.file, directory);
  const test = describePart(result, findPartResult(part), resolveLocation);
  return hasStarted(outcome) ? test : { ...test, verdict: "error" };
}

/**
 * Returns advice for a program that did not build or did not start as a node. We may have picked the wrong
 * program.
 */
export function adviseOnStartFailure(outcome: ProgramOutcome, context: Context): readonly string[] {
  const [part] = outcome.parts;
  if (part === undefined) return [];
  const { program } = outcome;
  const adviseOn = (falseStart: FalseStart | null): readonly string[] =>
    adviseOnFalseStart(program, falseStart, getGoal(part), narrowCommand(part, context), context);
  if (!("error" in outcome)) return adviseOn(outcome.falseStart);
  if (needsRealTime(outcome.error)) return adviseOn("needs real time");
  const isCompiled =
    program.subject.build !== undefined || /\.(go|py)$/.test(program.guess?.candidate.entry ?? "");
  // Do not suggest another program after a compile error. Even if we chose the wrong program, the user's code
  // has an error.
  return isCompiled ? [] : adviseOn(null);
}

/** Builds the programs of a table, runs each on its parts, and records its passes. */

import { basename, resolve } from "node:path";
import { withoutTargets } from "@gossip-glomers/challenges";
import { OptionError } from "@gossip-glomers/engine";
import { findLanguage } from "@gossip-glomers/programs/detect-language";
import { isUnedited } from "@gossip-glomers/programs/inputs/snapshot";
import type { BuiltProgram } from "@gossip-glomers/programs/resolve-program";
import type { PartSummary } from "@gossip-glomers/report/terminal";
import { prepareStore } from "@gossip-glomers/runner/store/prepare-store";
import { type FalseStart, isKnownNode } from "../../program/wrong-guess.ts";
import type { Context } from "../../terminal/context.ts";
import { type Assignment, listAssignments, type ProgramTable } from "../assign/assign-programs.ts";
import { type ChallengesOptions, isFullTest } from "../command-options.ts";
import type { PartResults } from "../part-result.ts";
import { assertOwnRecord } from "../passed-file.ts";
import { recordResults } from "../passed-parts.ts";
import { createStoredLookup } from "../stored-baseline.ts";
import { prepareProgram } from "./prepare-program.ts";
import { runParts } from "./run-parts.ts";
import { sortByPart, tabulateParts } from "./tabulate.ts";

export interface TestedProgram extends Assignment {
  readonly program: BuiltProgram;
  readonly results: readonly PartSummary[];
  /** The raw result of each part in the batch, with its report. `results` holds the graded summaries. */
  readonly partResults: PartResults;
  /** Set if the program was auto-detected, and did not start as a node. */
  readonly falseStart: FalseStart | null;
}

/** `error` is set if the program could not be built. */
export type ProgramOutcome = TestedProgram | (Assignment & { readonly error: OptionError });

type Options = ChallengesOptions & {
  readonly seed: number;
  readonly isRealTime: boolean;
  readonly hasOtherParts: boolean;
  readonly failedIds: readonly string[];
};

/** Runs each program on its parts. After an interruption, the result omits programs that never started. */
export async function runPrograms(
  table: ProgramTable,
  options: ChallengesOptions & { readonly seed: number },
  context: Context,
): Promise<readonly ProgramOutcome[]> {
  const assignments = listAssignments(table).map(omitTargets);
  const inRealTime: Assignment[] = [];
  for (const assignment of assignments) {
    if (await willRunInRealTime(assignment, options.virtual, context.directory)) inRealTime.push(assignment);
  }
  const outcomes: ProgramOutcome[] = [];
  for (const batch of planBatches(assignments, inRealTime)) {
    if (context.interruption.cause !== null) break;
    const batchOptions = {
      ...options,
      isRealTime: batch.some((assignment) => inRealTime.includes(assignment)),
      hasOtherParts: assignments.length > 1,
      failedIds: outcomes.flatMap(listFailedIds),
    };
    outcomes.push(...(await buildAndRun(batch, batchOptions, context)));
  }
  return outcomes;
}

/**
 * Predicts whether the program will run in real time. The prediction is used only for scheduling. The retry
 * rules decide whether a run actually moves to real time.
 */
async function willRunInRealTime(
  { program: { subject } }: Assignment,
  isVirtualOnly: boolean,
  directory: string,
): Promise<boolean> {
  if (subject.kind === "bin") return true;
  if (isVirtualOnly || subject.build !== undefined) return false;
  const language = findLanguage(subject, directory);
  return (await language?.isUnsupported?.(resolve(directory, subject.file), directory)) ?? false;
}

/**
 * This project's performance targets apply only to our own solutions. A user's program just has to meet the
 * official limits.
 */
function omitTargets({ program, parts }: Assignment): Assignment {
  return { program, parts: program.origin === "solutions" ? parts : parts.map(withoutTargets) };
}

/** Whether the program was built, and has run as a node. */
export function hasStarted(outcome: ProgramOutcome): outcome is TestedProgram {
  return !("error" in outcome) && outcome.falseStart === null;
}

function listFailedIds(outcome: ProgramOutcome): readonly string[] {
  if (!hasStarted(outcome)) return [];
  return outcome.results.filter((result) => result.outcome === "failed").map(({ part }) => part.id);
}

/**
 * Groups the programs into batches. Virtual-time programs run first, one by one, because each is quick and
 * needs a whole core. Real-time programs mostly wait, so they share a batch, unless their builds may write
 * the same executable.
 */
function planBatches(
  assignments: readonly Assignment[],
  inRealTime: readonly Assignment[],
): readonly (readonly Assignment[])[] {
  // Our solutions can share one batch, because they need no build and all use the same kind of clock.
  if (assignments[0]?.program.origin === "solutions") return [assignments];
  const inVirtualTime = assignments.filter((assignment) => !inRealTime.includes(assignment));
  const batches: Assignment[][] = [];
  for (const assignment of inRealTime) {
    const batch = batches.find((others) => !others.some((other) => mayOverwrite(assignment, other)));
    if (batch === undefined) batches.push([assignment]);
    else batch.push(assignment);
  }
  return [...inVirtualTime.map((assignment) => [assignment]), ...batches];
}

function mayOverwrite(
  { program: { subject } }: Assignment,
  { program: { subject: other } }: Assignment,
): boolean {
  return subject.build !== other.build && basename(subject.file) === basename(other.file);
}

async function buildAndRun(
  batch: readonly Assignment[],
  options: Options,
  context: Context,
): Promise<readonly ProgramOutcome[]> {
  const store = resolve(context.directory, options.store);
  const unbuilt: ProgramOutcome[] = [];
  const prepared: Pick<TestedProgram, "program" | "parts">[] = [];
  for (const assignment of batch) {
    try {
      prepared.push({
        ...assignment,
        program: await prepareProgram(assignment, { store, isVirtualOnly: options.virtual }, context),
      });
    } catch (error) {
      context.output.status(null);
      if (!(error instanceof OptionError)) throw error;
      unbuilt.push({ ...assignment, error });
    }
  }
  if (prepared.length === 0) return unbuilt;
  // For solutions, the store has already been prepared.
  if (prepared.some(({ program }) => program.origin !== "solutions")) {
    assertOwnRecord(store, options.store);
    prepareStore(store, options.store);
  }
  const jobs = prepared.flatMap(({ program, parts }) => parts.map((part) => ({ part, program })));
  const partResults = await runParts(sortByPart(jobs), options, context);
  return [...unbuilt, ...prepared.map((assignment) => tabulateProgram(assignment, partResults, options))];
}

function tabulateProgram(
  assignment: Pick<TestedProgram, "program" | "parts">,
  partResults: PartResults,
  options: Options,
): TestedProgram {
  const { inputs } = assignment.program;
  const results = tabulateParts(assignment.parts, partResults, inputs && createStoredLookup(inputs));
  const falseStart = findFalseStart(assignment.program, results, partResults);
  if (inputs !== null && isFullTest(options)) {
    // Drop the digest if files were edited during the run, because we cannot tell which version was tested.
    recordResults(isUnedited(inputs) ? inputs : { ...inputs, digest: null }, results);
  }
  return { ...assignment, results, partResults, falseStart };
}

/**
 * Detects that we picked a program that does not start as a node, and returns the reason. Returns null if its
 * files identify it as a node, or if it started successfully in any part.
 */
function findFalseStart(
  program: BuiltProgram,
  results: readonly PartSummary[],
  partResults: PartResults,
): FalseStart | null {
  const falseStarts = results.map(({ part, outcome }) => {
    const partResult = partResults.get(part.id);
    return outcome !== "passed" && partResult?.kind === "decided" ? partResult.falseStart : null;
  });
  if (falseStarts.includes("needs real time")) return "needs real time";
  const { guess } = program;
  if (guess?.isTemplate || falseStarts.includes(null)) return null;
  const [falseStart = null] = falseStarts;
  return guess !== null && isKnownNode(guess) ? null : falseStart;
}

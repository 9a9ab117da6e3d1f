/**
 * Decides the content of the *conclusion*, the last lines that `challenges` prints: the verdict, and what to
 * do next. `render-conclusion.ts` turns it into text.
 */

import { limitsLatency, type Part, type RunName } from "@gossip-glomers/challenges";
import { shellQuote } from "@gossip-glomers/engine";
import type { BuiltProgram } from "@gossip-glomers/programs/resolve-program";
import { describeCloseVerdict, type PartSummary, type TestResult } from "@gossip-glomers/report/terminal";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { getTestArguments } from "@gossip-glomers/runner/parts/part-options";
import { formatSubject } from "../../program/describe-program.ts";
import { offerVirtualTime } from "../../program/virtual-time-advice.ts";
import type { Context } from "../../terminal/context.ts";
import { getRequiredOptions, listSweepOffers, type SweepOffer } from "../../terminal/sweep-offer.ts";
import { type ChallengesOptions, isFullTest } from "../command-options.ts";
import { findLastMissedPart, toOfficialPart } from "../course/course-order.ts";
import type { NextAction } from "../course/format-step.ts";
import {
  getSharedArguments,
  type NextStep,
  planNextStep,
  planStep,
  type SharedArguments,
} from "../course/next-step.ts";
import { listOpenLaterParts, listSolvedParts, planRoute } from "../course/route.ts";
import type { DecidedPart, PartResult, Report } from "../part-result.ts";
import type { TestedProgram } from "../run/run-programs.ts";

export interface PassConclusion {
  /** Set if the program met latency limits only in virtual time. */
  readonly realTime: { readonly isCloseToLimit: boolean; readonly command: string | null } | null;
  readonly sweeps: readonly SweepOffer[];
  /** Null in interactive watch mode, where the user presses a key to move to the next part. */
  readonly course: CoursePosition | null;
}

export interface CoursePosition {
  /** The last official part that passed. */
  readonly passed: Part;
  /** The absolute path of the program that passed it. */
  readonly program: string;
  /** Null unless the output is a terminal. */
  readonly solved: readonly Part[] | null;
  /** Null if no later part is left to solve. */
  readonly next: NextAction | null;
  /** How to skip `next`. Set only if that part has performance limits, which makes it optional. */
  readonly skip: NextAction | null;
}

/**
 * Decides the conclusion after all parts have passed.
 *
 * @param last - the last of `parts`
 */
export function concludePass(
  tested: TestedProgram,
  parts: readonly Part[],
  last: Part,
  options: ChallengesOptions,
  context: Context,
): PassConclusion {
  const { program } = tested;
  const offersSweep = program.language?.offersSweep === true;
  return {
    realTime: offerRealTime(tested, parts, options, context),
    sweeps: offersSweep ? listSweepOffers(getRequiredOptions(last), program.subject, getCliName()) : [],
    course: context.watch?.hasKeys ? null : locateInCourse(program, parts, last, options, context),
  };
}

function locateInCourse(
  program: BuiltProgram,
  parts: readonly Part[],
  last: Part,
  options: ChallengesOptions,
  context: Context,
): CoursePosition {
  const { next, afterLimits } = planRoute(listOpenLaterParts(last, program.path, options.store, context));
  const planStepTo = (part: Part | undefined): NextAction | null =>
    part === undefined ? null : planStep(last, part, program, getSharedArguments(options), context);
  const justPassed = isFullTest(options) ? parts : [];
  const showsProgress = context.output.interactive;
  return {
    passed: toOfficialPart(last),
    program: program.path,
    solved: showsProgress ? listSolvedParts(program.path, justPassed, options.store, context) : null,
    next: planStepTo(next),
    skip: planStepTo(afterLimits),
  };
}

function offerRealTime(
  { program, partResults }: TestedProgram,
  parts: readonly Part[],
  options: ChallengesOptions,
  { directory }: Context,
): PassConclusion["realTime"] {
  const limited = parts.findLast(limitsLatency);
  if (program.subject.kind !== "module" || limited === undefined) return null;
  if (hasRunInRealTime(partResults.get(limited.id))) return null;
  return {
    isCloseToLimit: parts.some(({ id }) => isCloseToLimit(partResults.get(id))),
    command: buildRealTimeCommand(limited, program, getSharedArguments(options), directory),
  };
}

function isCloseToLimit(result: PartResult | undefined): boolean {
  return result?.kind === "decided" && describeCloseVerdict(result.verdict).length > 0;
}

function hasRunInRealTime(result: PartResult | undefined): boolean {
  return result?.kind === "decided" && (result.movedRuns ?? []).some(({ run }) => run === "official");
}

/**
 * Returns the command that runs a part's official test in real time. Returns null if we do not know how to
 * get an executable. We suggest `glomers test`, because `glomers challenges` would remember the `--bin` for
 * all later runs.
 */
export function buildRealTimeCommand(
  part: Part,
  { subject, path, language }: Pick<BuiltProgram, "subject" | "path" | "language">,
  { store }: SharedArguments,
  directory: string,
): string | null {
  const bin = language?.suggestProcess({ subject, path }, directory);
  if (!bin) return null;
  const options = [...getTestArguments(part), ...store].map(shellQuote).join(" ");
  return `${getCliName()} test ${options} ${formatSubject({ ...subject, ...bin, kind: "bin" })}`;
}

interface Failure {
  readonly result: PartSummary;
  readonly test: TestResult;
  /** Null if the part did not run to its end. */
  readonly decided: DecidedPart | null;
  /** Whether the output so far is a short report, without the table of results. */
  readonly isBrief: boolean;
  /** Whether the part's report was printed. */
  readonly isExplained: boolean;
  readonly sharedArguments: SharedArguments;
}

/** Why a part failed: one of its runs, or an error that kept it from running to its end. */
export type FailureReason =
  | { readonly kind: "run"; readonly run: RunName; readonly basis: string }
  | { readonly kind: "error"; readonly finding: TestResult["findings"][number]; readonly isPrinted: boolean };

export interface FailureConclusion {
  readonly part: Part;
  /** Null if the part was not judged. */
  readonly reason: FailureReason | null;
  readonly notes: readonly string[];
  readonly virtualTimeOffer: string | null;
  /**
   * The next part, if the user may skip this one. It is "by key" in interactive watch mode, which has a key
   * for skipping.
   */
  readonly skip: NextStep | "by key" | null;
  readonly offersHint: boolean;
  /** The report that was printed, if any. The conclusion lists its links after the verdict. */
  readonly report: Report | undefined;
}

/** Decides the conclusion for a part that has not passed. */
export async function concludeFailure(
  program: BuiltProgram,
  failure: Failure,
  context: Context,
): Promise<FailureConclusion> {
  const { result, test, decided, isBrief, isExplained } = failure;
  // Always offer a hint in a project from `glomers new`, whose user is learning. Otherwise, offer it only if
  // the report withholds the fix.
  const needsHint = program.guess?.isTemplate === true || decided?.report.withholdsRemedy === true;
  return {
    part: result.part,
    reason: findReason(failure),
    notes: isBrief && "notes" in result ? result.screen.notes : [],
    virtualTimeOffer: await offerVirtualTime(program.subject, context),
    skip: planSkip(program, failure, context),
    offersHint: needsHint && test.verdict === "failed" && !context.watch?.hasKeys,
    report: isExplained ? decided?.report : undefined,
  };
}

function findReason({ test, decided, isBrief }: Failure): FailureReason | null {
  if (test.verdict === "unknown") return null;
  if (decided !== null) return { kind: "run", run: decided.verdict.run, basis: decided.report.basis };
  const [finding] = test.findings;
  if (finding === undefined) return null;
  return { kind: "error", finding, isPrinted: isBrief && finding.kind === "cannot-run" };
}

/** A part may be skipped if its results are correct, and only a performance limit was missed. */
function planSkip(
  program: BuiltProgram,
  { result, test, decided, sharedArguments }: Failure,
  context: Context,
): FailureConclusion["skip"] {
  if (test.findings[0]?.kind !== "missed-limit" || decided?.report.status !== "valid") return null;
  const lastMissed = findLastMissedPart(result.part, new Map(decided.verdict.metrics));
  const next = planNextStep(lastMissed, program, sharedArguments, context);
  return next !== null && context.watch?.hasKeys ? "by key" : next;
}

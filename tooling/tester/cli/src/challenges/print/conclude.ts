/** The last lines of `challenges`: the verdict, and what to do next. */

import { nameRun, type Part } from "@gossip-glomers/challenges";
import { buildRepeatCommand, shellQuote } from "@gossip-glomers/engine";
import type { BuiltProgram } from "@gossip-glomers/programs/resolve-program";
import {
  describeCloseVerdict,
  describeDate,
  type PartSummary,
  renderCommand,
  type TestResult,
  wrapText,
} from "@gossip-glomers/report/terminal";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { getTestArguments } from "@gossip-glomers/runner/parts/part-options";
import { buildCheckCommand } from "../../print/print-run.ts";
import { formatSubject } from "../../program/describe-program.ts";
import { offerVirtualTime, REAL_TIME_NOTE } from "../../program/virtual-time-advice.ts";
import {
  getCommandColumns,
  labelCommand,
  layOutCommand,
  layOutOffer,
} from "../../terminal/command-layout.ts";
import type { Context } from "../../terminal/context.ts";
import { getRequiredOptions, listSweepOffers } from "../../terminal/sweep-offer.ts";
import { type ChallengesOptions, isFullTest } from "../command-options.ts";
import {
  findLastMissedPart,
  formatStep,
  listLaterParts,
  listSharedWords,
  planNextStep,
  planStep,
  type SharedWords,
  toOfficialPart,
} from "../course/next-step.ts";
import {
  describeProgress,
  renderEnding,
  renderMaelstromSteps,
  renderSummary,
} from "../course/render-course.ts";
import { hasLimits, listOpenLaterParts, listSolvedParts, planRoute } from "../course/route.ts";
import type { DecidedPart, PartResult } from "../part-result.ts";
import type { TestedProgram } from "../run/run-programs.ts";
import { buildHintCommand, namePart, offerTask, renderGoal } from "./render-task.ts";

const COMMAND_INDENT = 2;

/**
 * Returns the closing lines after all parts have passed, ending with the next command to run.
 *
 * @param isOnlyPart - whether only one part ran. Only then is there room to show the next task.
 */
export function concludePass(
  { program, attempts }: TestedProgram,
  results: readonly PartSummary[],
  options: ChallengesOptions,
  isOnlyPart: boolean,
  context: Context,
): readonly string[] {
  const { subject, path } = program;
  const sharedWords = listSharedWords(options);
  const parts = results.map(({ part }) => part);
  const last = parts.at(-1);
  if (last === undefined) return [];
  const lines: string[] = [];
  const limited = parts.findLast(hasLimits);
  if (subject.kind === "module" && limited !== undefined && !hasRunInRealTime(attempts.get(limited.id))) {
    const command = listRealTimeCommand(limited, program, sharedWords, context);
    const offer = command.length === 0 ? "" : " To measure them in real time:";
    const assurance = parts.some(({ id }) => isCloseToLimit(attempts.get(id))) ? "" : "This pass counts. ";
    lines.push(...wrapText(`${assurance}${REAL_TIME_NOTE}${offer}`, context.output.columns), ...command);
  }
  if (program.language?.offersSweep === true) {
    for (const { purpose, command } of listSweepOffers(getRequiredOptions(last), subject, getCliName()))
      lines.push(layOutOffer(`${purpose}:`, command, context.output));
  }
  if (context.watch?.hasKeys) return lines;

  const { output } = context;
  const { next, afterLimits } = planRoute(listOpenLaterParts(last, path, options.store, context));
  const maelstromSteps = next === undefined ? renderMaelstromSteps(toOfficialPart(last), path, context) : [];
  if (output.interactive) {
    if (isOnlyPart) lines.push("", ...renderSummary(toOfficialPart(last), context));
    const solved = listSolvedParts(path, isFullTest(options) ? parts : [], options.store, context);
    lines.push("", describeProgress(solved));
    if (next === undefined) return [...lines, ...renderEnding(solved, context), ...maelstromSteps];
  } else lines.push("");
  if (listLaterParts(last).length === 0)
    return [...lines, ...maelstromSteps, "No challenge comes after this one."];
  if (next === undefined) return [...lines, ...maelstromSteps, "You have passed all later parts, too."];
  const formatStepTo = (part: Part): string =>
    formatStep(planStep(last, part, program, sharedWords, context), context);
  lines.push(`Next is ${namePart(next)}.`);
  if (isOnlyPart) lines.push(...renderGoal(next, output));
  lines.push(offerTask(next, output));
  if (afterLimits !== undefined)
    lines.push(layOutCommand(`To skip to challenge ${afterLimits.id}: ${formatStepTo(afterLimits)}`, output));
  return [...lines, `To begin ${next.id}:`, layOutCommand(formatStepTo(next), output)];
}

function isCloseToLimit(attempt: PartResult | undefined): boolean {
  return attempt?.kind === "decided" && describeCloseVerdict(attempt.verdict).length > 0;
}

function hasRunInRealTime(attempt: PartResult | undefined): boolean {
  return attempt?.kind === "decided" && (attempt.movedRuns ?? []).some(({ run }) => run === "official");
}

/**
 * Returns the command that runs a part's official test in real time. Returns an empty list if we do not know
 * how to get an executable. We suggest `glomers test`, because `glomers challenges` would remember the
 * `--bin` for all later runs.
 */
export function listRealTimeCommand(
  part: Part,
  { subject, path, language }: Pick<BuiltProgram, "subject" | "path" | "language">,
  { store }: SharedWords,
  { directory, output }: Pick<Context, "directory" | "output">,
): readonly string[] {
  const bin = language?.suggestProcess({ subject, path }, directory);
  if (!bin) return [];
  const options = [...getTestArguments(part), ...store].map(shellQuote).join(" ");
  const command = `${getCliName()} test ${options} ${formatSubject({ ...subject, ...bin, kind: "bin" })}`;
  return [renderCommand("", command, getCommandColumns(output), COMMAND_INDENT)];
}

interface Failure {
  readonly result: PartSummary;
  readonly test: TestResult;
  /** Null if the part did not run to its end. */
  readonly decided: DecidedPart | null;
  /** Whether the output so far is a short report, without the table of results. */
  readonly isBrief: boolean;
  /** Whether the part's report was printed. If so, we also print the report's links. */
  readonly isExplained: boolean;
  readonly seed: number;
  readonly sharedWords: SharedWords;
}

/** Returns the last lines after a part that has not passed: its verdict, and the command that repeats it. */
export async function concludeFailure(
  program: BuiltProgram,
  { result, test: { verdict, findings }, decided, isBrief, isExplained, seed, sharedWords }: Failure,
  context: Context,
): Promise<readonly string[]> {
  const { output } = context;
  const { part } = result;
  const [first] = findings;
  const report = decided?.report;
  const hasKeys = context.watch?.hasKeys === true;
  const sentences: string[] = [];
  if (decided !== null && verdict !== "unknown") {
    sentences.push(`${stateVerdict(part.id, decided.verdict.run)} ${decided.report.basis}`.trim());
  } else if (first !== undefined && verdict !== "unknown") {
    const place = first.file === null ? "" : ` at ${first.file}:${first.line}`;
    // Do not repeat the error, which was just printed.
    const reason = isBrief && first.kind === "cannot-run" ? "the program cannot be run." : first.headline;
    sentences.push(`Challenge ${part.id} failed${place}: ${reason}`);
  }
  if (isBrief && "notes" in result) sentences.push(...result.screen.notes);
  const lines = sentences.flatMap((text) => wrapText(text, output.columns));

  const offer = await offerVirtualTime(program.subject, context);
  if (offer !== null) lines.push(layOutCommand(offer, output));
  if (first?.kind === "missed-limit" && report?.status === "valid") {
    const lastMissed = findLastMissedPart(part, new Map(decided?.verdict.metrics));
    const next = planNextStep(lastMissed, program, sharedWords, context);
    const missed = "The results are correct, but a performance limit was missed.";
    if (next !== null && hasKeys) lines.push(missed);
    else if (next !== null)
      lines.push(layOutOffer(`${missed} To skip to challenge ${next.part.id}:`, next.command, output));
  }

  // Always offer a hint in a project from `glomers new`, whose user is learning. Otherwise, offer it only if
  // the report withholds the fix.
  if ((program.guess?.isTemplate || report?.withholdsRemedy) && verdict === "failed" && !hasKeys)
    lines.push(labelCommand("Hint", buildHintCommand(part), output));
  if (isExplained && report?.wallClockDay)
    lines.push(labelCommand("Date", describeDate(report.wallClockDay), output));
  if (isExplained && report?.pageUrl) lines.push(labelCommand("Page", report.pageUrl, output));
  if (isExplained && report?.logs) lines.push(labelCommand("Logs", report.logs, output));
  if (isExplained && report?.store) lines.push(labelCommand("More", buildCheckCommand(report.store), output));
  return ["", ...lines, renderAgain(seed, context)];
}

export function stateVerdict(id: string, run: DecidedPart["verdict"]["run"]): string {
  // Do not mention the smoke run. It adds no fault, so naming it would not help to explain the failure.
  if (run === "official" || run === "smoke") return `Challenge ${id} failed.`;
  if (run === "process") return `Challenge ${id} failed when the program ran as a process, in real time.`;
  return `Challenge ${id} failed in the ${nameRun(run)}.`;
}

export function renderAgain(seed: number, { argv, programArgs, output }: Context): string {
  return labelCommand("Again", buildRepeatCommand(argv, programArgs, seed, getCliName()), output);
}

/** Renders the last lines of `challenges`. `conclude.ts` decides their content. */

import { nameRun, type RunName } from "@gossip-glomers/challenges";
import { buildRepeatCommand } from "@gossip-glomers/engine";
import { describeDate, renderCommand, wrapText } from "@gossip-glomers/report/terminal";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { buildCheckCommand } from "../../print/print-run.ts";
import { VIRTUAL_TIME_NOTE } from "../../program/virtual-time-advice.ts";
import {
  getCommandColumns,
  labelCommand,
  layOutCommand,
  layOutOffer,
} from "../../terminal/command-layout.ts";
import type { Context } from "../../terminal/context.ts";
import { listLaterParts } from "../course/course-order.ts";
import { formatStep } from "../course/format-step.ts";
import {
  describeProgress,
  renderEnding,
  renderMaelstromSteps,
  renderSummary,
} from "../course/render-course.ts";
import type { CoursePosition, FailureConclusion, FailureReason, PassConclusion } from "./conclude.ts";
import { buildHintCommand, namePart, offerTask, renderGoal } from "./render-task.ts";

const COMMAND_INDENT = 2;

const MISSED_LIMIT = "The results are correct, but a performance limit was missed.";

/** @param isOnlyPart - whether only one part ran. Only then is there room for its key idea and the next task. */
export function renderPass(
  { realTime, sweeps, course }: PassConclusion,
  isOnlyPart: boolean,
  context: Context,
): readonly string[] {
  const { output } = context;
  const lines: string[] = [];
  if (realTime !== null) {
    const { isCloseToLimit, command } = realTime;
    const assurance = isCloseToLimit ? "" : "This pass counts. ";
    const offer = command === null ? "" : " To measure them in real time:";
    lines.push(...wrapText(`${assurance}${VIRTUAL_TIME_NOTE}${offer}`, output.columns));
    if (command !== null) lines.push(renderCommand("", command, getCommandColumns(output), COMMAND_INDENT));
  }
  for (const { purpose, command } of sweeps) lines.push(layOutOffer(`${purpose}:`, command, output));
  if (course !== null) lines.push("", ...renderCourse(course, isOnlyPart, context));
  return lines;
}

function renderCourse(course: CoursePosition, isOnlyPart: boolean, context: Context): readonly string[] {
  const { passed, solved, next, skip } = course;
  const { output } = context;
  const lines: string[] = [];
  if (solved !== null) {
    if (isOnlyPart) lines.push(...renderSummary(passed, context), "");
    lines.push(describeProgress(solved));
  }
  if (next === null) return [...lines, ...renderEndOfCourse(course, context)];
  lines.push(`Next is ${namePart(next.part)}.`);
  if (isOnlyPart) lines.push(...renderGoal(next.part, output));
  lines.push(offerTask(next.part, output));
  if (skip !== null)
    lines.push(layOutCommand(`To skip to challenge ${skip.part.id}: ${formatStep(skip, context)}`, output));
  return [...lines, `To begin ${next.part.id}:`, layOutCommand(formatStep(next, context), output)];
}

function renderEndOfCourse({ passed, program, solved }: CoursePosition, context: Context): readonly string[] {
  const maelstromSteps = renderMaelstromSteps(passed, program, context);
  if (solved !== null) return [...renderEnding(solved, context), ...maelstromSteps];
  if (listLaterParts(passed).length === 0) return [...maelstromSteps, "No challenge comes after this one."];
  return [...maelstromSteps, "You have passed all later parts, too."];
}

export function renderFailedPart(
  { part, reason, notes, virtualTimeOffer, skip, offersHint, report }: FailureConclusion,
  seed: number,
  context: Context,
): readonly string[] {
  const { output } = context;
  const sentences = reason === null ? notes : [stateFailure(part.id, reason), ...notes];
  const lines = sentences.flatMap((text) => wrapText(text, output.columns));
  if (virtualTimeOffer !== null) lines.push(layOutCommand(virtualTimeOffer, output));
  if (skip === "by key") lines.push(MISSED_LIMIT);
  else if (skip !== null)
    lines.push(layOutOffer(`${MISSED_LIMIT} To skip to challenge ${skip.part.id}:`, skip.command, output));
  if (offersHint) lines.push(labelCommand("Hint", buildHintCommand(part), output));
  if (report?.wallClockDay) lines.push(labelCommand("Date", describeDate(report.wallClockDay), output));
  if (report?.pageUrl) lines.push(labelCommand("HTML", report.pageUrl, output));
  if (report?.logs) lines.push(labelCommand("Logs", report.logs, output));
  if (report?.store) lines.push(labelCommand("More", buildCheckCommand(report.store), output));
  return ["", ...lines, renderAgain(seed, context)];
}

function stateFailure(id: string, reason: FailureReason): string {
  if (reason.kind === "run") return `${stateVerdict(id, reason.run)} ${reason.basis}`.trim();
  const { file, line, headline } = reason.finding;
  const place = file === null ? "" : ` at ${file}:${line}`;
  return `Challenge ${id} failed${place}: ${reason.isPrinted ? "the program cannot be run." : headline}`;
}

export function stateVerdict(id: string, run: RunName): string {
  // Do not mention the smoke run. It adds no fault, so naming it would not help to explain the failure.
  if (run === "official" || run === "smoke") return `Challenge ${id} failed.`;
  if (run === "process") return `Challenge ${id} failed when the program ran as a process, in real time.`;
  return `Challenge ${id} failed in the ${nameRun(run)}.`;
}

export function renderAgain(seed: number, { argv, programArgs, output }: Context): string {
  return labelCommand("Again", buildRepeatCommand(argv, programArgs, seed, getCliName()), output);
}

/** The last lines of `challenges`: the verdict, and what to do next. */
import { buildRepeatCommand, type Challenge, shellQuote } from "@gossip-glomers/engine";
import { type RowResult, renderCommand, type TestResult, wrapText } from "@gossip-glomers/report/terminal";
import { getCliName } from "../../cli/cli-name.ts";
import { getCommandColumns, labelCommand, layOutCommand } from "../../cli/command-layout.ts";
import type { Context } from "../../cli/context.ts";
import { buildSweepCommand, SWEEP_OFFER } from "../../cli/sweep-offer.ts";
import { formatSubject } from "../../program/describe-program.ts";
import { formatCommand } from "../../program/find/ask-for-program.ts";
import { chooseProgram, NO_FLAGS } from "../../program/find/choose-program.ts";
import { Folder } from "../../program/find/folder.ts";
import type { BuiltProgram } from "../../program/resolve-program.ts";
import { offerVirtualTime, REAL_TIME_NOTE } from "../../program/virtual-time-advice.ts";
import { buildCheckCommand } from "../../run/print-run.ts";
import { isInWorkspace } from "../assign/solutions.ts";
import { getGoal, getTestArguments, getWorkload, listNodes } from "../challenge-options.ts";
import type { ChallengeResult, DecidedRow } from "../challenge-result.ts";
import { listPassedIds } from "../progress.ts";
import type { TestedProgram } from "../run/run-rows.ts";
import {
  buildStepCommand,
  findLastMissedRow,
  listLaterRows,
  locateNodeFolder,
  planNextStep,
  type SharedWords,
} from "./next-step.ts";
import { buildHintCommand, nameChallenge, offerTask, renderGoal } from "./render-task.ts";

const COMMAND_INDENT = 2;

/**
 * Returns the last lines after rows that have all passed. The very last is the next command.
 *
 * @param isOnlyPart - whether one part ran alone. The results of several leave no room for the next task.
 */
export async function concludePass(
  { program, attempts }: TestedProgram,
  results: readonly RowResult[],
  sharedWords: SharedWords,
  isOnlyPart: boolean,
  context: Context,
): Promise<readonly string[]> {
  const { subject, path } = program;
  const rows = results.map(({ row }) => row);
  const last = rows.at(-1);
  if (last === undefined) return [];
  const lines: string[] = [];
  const limited = rows.findLast(hasLimits);
  if (subject.kind === "module" && limited !== undefined && !hasRunInRealTime(attempts.get(limited.id))) {
    const command = listRealTimeCommand(limited, program, sharedWords, context);
    const offer = command.length === 0 ? "" : " If you want to measure them there:";
    lines.push(
      ...wrapText(`This pass counts. ${REAL_TIME_NOTE}${offer}`, context.output.columns),
      ...command,
    );
  }
  if (program.language?.offersSweep === true) {
    const isSingleNode = listNodes(last).length === 1;
    const sweep = buildSweepCommand(getWorkload(last), isSingleNode, subject, getCliName());
    lines.push(layOutCommand(`${SWEEP_OFFER}: ${sweep}`, context.output));
  }
  const laterRows = listLaterRows(last);
  if (laterRows.length === 0) return [...lines, "", "No challenge comes after this one."];
  const folders = [context.directory, ...laterRows.map((row) => locateNodeFolder(row, path, context))];
  const [, store = "store"] = sharedWords.store;
  const passedIds = await listPassedIds(laterRows, folders, store, context);
  const [row, ...otherOpenRows] = laterRows.filter(({ id }) => !passedIds.includes(id));
  if (row === undefined) return [...lines, "", "You have passed all later parts, too."];
  const { output } = context;
  const planStepTo = (next: Challenge): string => buildStepCommand(last, next, program, sharedWords, context);
  // A part with limits asks only for efficiency, and no later challenge builds on it.
  const afterLimits = hasLimits(row) ? otherOpenRows.find((other) => !hasLimits(other)) : undefined;
  const detour =
    afterLimits === undefined
      ? []
      : [layOutCommand(`To skip to challenge ${afterLimits.id}: ${planStepTo(afterLimits)}`, output)];
  return [
    ...lines,
    "",
    `Next is ${nameChallenge(row)}.`,
    ...(isOnlyPart ? renderGoal(row, output) : []),
    offerTask(row, output),
    ...detour,
    `To begin ${row.id}:`,
    layOutCommand(planStepTo(row), output),
  ];
}

function hasLimits({ limit }: Challenge): boolean {
  return limit !== null && limit.length > 0;
}

function hasRunInRealTime(attempt: ChallengeResult | undefined): boolean {
  return attempt?.kind === "decided" && (attempt.movedRuns ?? []).some(({ run }) => run === "official");
}

/**
 * Returns the command that makes a row's official run in real time, or nothing if it is unclear how to get an
 * executable. The command is `test`, because `challenges` would remember the `--bin` for all later runs.
 */
export function listRealTimeCommand(
  row: Challenge,
  { subject, path, language }: Pick<BuiltProgram, "subject" | "path" | "language">,
  { store }: SharedWords,
  { directory, output }: Pick<Context, "directory" | "output">,
): readonly string[] {
  const bin = language?.suggestProcess({ subject, path }, directory);
  if (!bin) return [];
  const options = [...getTestArguments(row), ...store].map(shellQuote).join(" ");
  const command = `${getCliName()} test ${options} ${formatSubject({ ...subject, ...bin, kind: "bin" })}`;
  return [renderCommand("", command, getCommandColumns(output), COMMAND_INDENT)];
}

interface Failure {
  readonly result: RowResult;
  readonly test: TestResult;
  /** Null if the row did not run to its end. */
  readonly decided: DecidedRow | null;
  /** Whether the lines above are one screen, without the table of results. */
  readonly isBrief: boolean;
  /** Whether the lines above have the row's report, whose links then follow here. */
  readonly isExplained: boolean;
  readonly seed: number;
  readonly sharedWords: SharedWords;
}

/** Returns the last lines after a row that has not passed: its verdict, and the command that repeats it. */
export async function concludeFailure(
  program: BuiltProgram,
  { result, test: { verdict, findings }, decided, isBrief, isExplained, seed, sharedWords }: Failure,
  context: Context,
): Promise<readonly string[]> {
  const { output } = context;
  const { row } = result;
  const [first] = findings;
  const report = decided?.report;
  const sentences: string[] = [];
  if (decided !== null && verdict !== "unknown") {
    sentences.push(`${stateVerdict(row.id, decided.verdict.run)} ${decided.report.basis}`.trim());
  } else if (first !== undefined && verdict !== "unknown") {
    const place = first.file === null ? "" : ` at ${first.file}:${first.line}`;
    // The lines above are the error itself.
    const reason = isBrief && first.kind === "cannot-run" ? "the program cannot be run." : first.headline;
    sentences.push(`Challenge ${row.id} failed${place}: ${reason}`);
  }
  if (isBrief && "notes" in result) sentences.push(...result.screen.notes);
  const lines = sentences.flatMap((text) => wrapText(text, output.columns));

  const offers = [await offerVirtualTime(program.subject, context)];
  if (first?.kind === "missed-limit" && report?.status === "valid") {
    const lastMissed = findLastMissedRow(row, new Map(decided?.verdict.metrics));
    const next = planNextStep(lastMissed, program, sharedWords, context);
    if (next !== null)
      offers.push(
        `The results are correct, and only a limit is missed. To skip to challenge ${next.row.id}: ${next.command}`,
      );
  }
  lines.push(...offers.filter((offer) => offer !== null).map((offer) => layOutCommand(offer, output)));

  // A user who began with `glomers new` is learning. Others need a hint only if the report stops short of a remedy.
  if ((program.guess?.isTemplate || report?.withholdsRemedy) && verdict === "failed")
    lines.push(labelCommand("Hint", buildHintCommand(row), output));
  if (isExplained && report?.pageUrl) lines.push(labelCommand("Page", report.pageUrl, output));
  if (isExplained && report?.store) lines.push(labelCommand("More", buildCheckCommand(report.store), output));
  return ["", ...lines, renderAgain(seed, context)];
}

export function stateVerdict(id: string, run: DecidedRow["verdict"]["run"]): string {
  if (run === "official") return `Challenge ${id} failed.`;
  if (run === "process") return `Challenge ${id} failed in a short run as a process.`;
  const when = run === "healthy cluster" ? "a test after" : "a short test before";
  return `Challenge ${id} failed in the ${run} run, ${when} Fly.io's official one.`;
}

export function renderAgain(seed: number, { argv, programArgs, output }: Context): string {
  return labelCommand("Again", buildRepeatCommand(argv, programArgs, seed, getCliName()), output);
}

/** Warns that `--virtual` has tested our solutions, and not the user's program in this folder. */
export function describeBypassedProgram(rows: readonly Challenge[], context: Context): string | null {
  if (isInWorkspace(context.directory)) return null;
  const folder = new Folder(context);
  for (const row of rows) {
    const choice = chooseProgram(NO_FLAGS, getGoal(row), folder);
    const options = "subject" in choice ? choice.entry : choice.contenders[0]?.candidate.launch.options;
    if (options === undefined) continue;
    const command = formatCommand(
      { args: [], ...options },
      { argv: ["challenges", row.id], programArgs: [] },
    );
    return `${options.file} was not tested. To test it: ${command}`;
  }
  return null;
}

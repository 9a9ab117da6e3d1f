/** Builds the user's own program before `challenges` runs it, and in the end says what to do next. */
import { statSync } from "node:fs";
import { join } from "node:path";
import { buildRepeatCommand, type Challenge, type Subject, shellQuote } from "@gossip-glomers/engine";
import { isGoProgram } from "@gossip-glomers/guests/node";
import { type RowResult, type TestResult, wrapText } from "@gossip-glomers/report/terminal";
import { getCliName } from "../cli/cli-name.ts";
import { labelCommand, layOutCommand } from "../cli/command-layout.ts";
import type { Context } from "../cli/context.ts";
import { readHead } from "../files.ts";
import { buildCheckCommand } from "../run/print-run.ts";
import type { ResolvedSubject } from "../run/test.ts";
import { admitGuess, type ChosenProgram, guessProgram } from "../subject/choose-program.ts";
import { Folder } from "../subject/folder.ts";
import { announceProgram, buildSubject, formatSubject, showBuild } from "../subject/prepare-program.ts";
import { rememberPrograms } from "../subject/remembered.ts";
import { resolveSubject, resolveSubjectPath } from "../subject/resolve-subject.ts";
import { isWithin } from "../subject/source-tree.ts";
import { offerVirtualTime, REAL_TIME_NOTE } from "../subject/virtual-time-advice.ts";
import { buildSweepCommand, SWEEP_OFFER } from "../sweep/offer.ts";
import type { Assignment } from "./assign-programs.ts";
import { getGoal, getWorkload, listNodes } from "./challenge-options.ts";
import type { ChallengeResult, Conclusion } from "./challenge-result.ts";
import { planNextStep } from "./next-step.ts";
import { type ProgramVersion, readProgramVersion } from "./passed-rows.ts";

export interface OwnProgram extends ChosenProgram {
  /** The absolute path. */
  readonly file: string;
  readonly isGo: boolean;
  readonly version: ProgramVersion;
  /** The build of a Go program, which all rows in this process share. Null for any other. */
  readonly built: ResolvedSubject | null;
}

/**
 * A compile error is no result of a row, so the build comes first.
 *
 * @throws {OptionError} if the program does not exist or does not compile
 */
export async function prepareOwnProgram(
  { program, rows }: Assignment,
  context: Context,
): Promise<OwnProgram> {
  const { subject, origin } = program;
  announceProgram(program, context);
  await buildSubject(subject, context);
  const file = await resolveSubjectPath(subject, context.directory);
  const isGo = subject.kind === "module" && isGoProgram(file);
  const build = () => resolveSubject(subject, context.directory, context.watch);
  const [version, built] = await Promise.all([
    // The user may edit the code while it is built, or while the rows run.
    readProgramVersion(subject, context.directory),
    // A log keeps the notice, and a command that names its program may have its stderr checked.
    isGo ? showBuild(build, origin !== "named", context) : null,
  ]);
  const hasNewBuild = context.argv.some((word) => /^--build(=|$)/.test(word));
  if (origin === "named" || hasNewBuild)
    remember(subject, selectRowsToRemember(subject, file, rows, context), context);
  return { ...program, file, isGo, version, built };
}

/**
 * Someone who tries another's solution once must not get its passes for their own node afterwards. A program with a
 * build is made from this folder, wherever the build puts it.
 */
function selectRowsToRemember(
  subject: Subject,
  file: string,
  rows: readonly Challenge[],
  context: Context,
): readonly Challenge[] {
  if (subject.build !== undefined || isWithin(file, context.directory)) return rows;
  const folder = new Folder(context);
  return rows.filter((row) => guessProgram(getGoal(row), folder) === null);
}

function remember(subject: Subject, rows: readonly Challenge[], context: Context): void {
  if (rows.length === 0) return;
  const entries = rows.map((row) => ({ row: row.id, workload: getWorkload(row), subject }));
  try {
    rememberPrograms(entries, context);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    context.output.printError(`note: the program cannot be remembered for the next time: ${reason}`);
  }
}

/** Returns the last lines after rows that have all passed. The very last is the next command. */
export function concludePass(
  program: OwnProgram,
  results: readonly RowResult[],
  programWords: readonly string[],
  context: Context,
): readonly string[] {
  const { subject, file, isGo } = program;
  const rows = results.map(({ row }) => row);
  const last = rows.at(-1);
  if (last === undefined) return [];
  const lines: string[] = [];
  const limited = rows.findLast(({ limit }) => limit !== null && limit.length > 0);
  if (subject.kind === "module" && limited !== undefined) {
    lines.push(REAL_TIME_NOTE, ...listRealTimeCommand(limited, program));
  }
  if (isGo) {
    const isSingleNode = listNodes(last).length === 1;
    const sweep = buildSweepCommand(getWorkload(last), isSingleNode, subject, getCliName());
    lines.push(layOutCommand(`${SWEEP_OFFER}: ${sweep}`, context.output));
  }
  const { text, command } = planNextStep(last, file, programWords, context);
  return [...lines, "", text, ...(command === null ? [] : [layOutCommand(command, context.output)])];
}

/** Returns the command that runs a row in real time, or nothing if it is unclear how to get an executable. */
function listRealTimeCommand({ id }: Challenge, { subject, file, isGo }: OwnProgram): readonly string[] {
  const formatRun = (bin: Omit<Subject, "kind" | "args">): string =>
    `  ${getCliName()} challenges ${id} ${formatSubject({ ...bin, kind: "bin", args: subject.args })}`;
  if (statSync(file).isFile()) return readHead(file, 2) === "#!" ? [formatRun({ ...subject, file })] : [];
  if (!isGo) return [];
  // The command is remembered. Without its build, later runs would test an old executable.
  const build = subject.file === "." ? "go build -o node ." : `cd ${shellQuote(file)} && go build -o node .`;
  return [formatRun({ file: join(subject.file, "node"), build })];
}

interface Failure {
  readonly result: RowResult;
  readonly test: TestResult;
  /** Null if the row did not run to its end. */
  readonly report: ChallengeResult | null;
  /** Whether the lines above are one screen, without the table of results. */
  readonly isBrief: boolean;
  readonly seed: number;
  readonly programWords: readonly string[];
}

/** Returns the last lines after a row that has not passed: its verdict, and the command that repeats it. */
export async function concludeFailure(
  program: OwnProgram,
  { result, test: { verdict, findings }, report, isBrief, seed, programWords }: Failure,
  context: Context,
): Promise<readonly string[]> {
  const { output } = context;
  const { row } = result;
  const [first] = findings;
  const conclusion = report?.conclusion ?? null;
  const sentences: string[] = [];
  if (conclusion !== null && verdict !== "unknown") {
    sentences.push(`${stateVerdict(row, conclusion)} ${conclusion.basis}`.trim());
  } else if (first !== undefined && verdict !== "unknown") {
    const place = first.file === null ? "" : ` at ${first.file}:${first.line}`;
    // The lines above are the error itself.
    const reason = isBrief && first.kind === "cannot-run" ? "the program cannot be run." : first.headline;
    sentences.push(`Challenge ${row.id} failed${place}: ${reason}`);
  }
  if (isBrief && "notes" in result) sentences.push(...result.notes);
  const hasNotStarted = first?.kind === "crash" || first?.kind === "cannot-run";
  if (hasNotStarted) sentences.unshift(...admitGuess(program, getGoal(row), context));
  // An indented line is a command.
  const lines = sentences.flatMap((text) => (text.startsWith(" ") ? text : wrapText(text, output.columns)));

  const offers = [await offerVirtualTime(program.subject, context)];
  if (first?.kind === "missed-limit") {
    const { command } = planNextStep(row, program.file, programWords, context);
    if (command !== null)
      offers.push(`The run is valid, so you may also leave the limits for later: ${command}`);
  }
  lines.push(...offers.filter((offer) => offer !== null).map((offer) => layOutCommand(offer, output)));

  if (isBrief && conclusion?.page) lines.push(labelCommand("Page", conclusion.page, output));
  if (isBrief && report?.store) lines.push(labelCommand("More", buildCheckCommand(report.store), output));
  return ["", ...lines, renderAgain(seed, context)];
}

/** "Failed at" is for a line at which the trace shows the failure. A reply's line is often innocent. */
function stateVerdict({ id }: Challenge, { headline, line, hardRunName }: Conclusion): string {
  const run = hardRunName === null ? "" : ` in the ${hardRunName} run`;
  const place = line === null ? "" : `${line.file}:${line.line}`;
  if (line?.relation === "failed") return `Challenge ${id} failed at ${place}${run}: ${headline}`;
  const reply = line?.relation === "replied" ? ` The node replied at ${place}.` : "";
  return `Challenge ${id} failed${run}: ${headline}${reply}`;
}

export function renderAgain(seed: number, { argv, programArgs, output }: Context): string {
  return labelCommand("Again", buildRepeatCommand(argv, programArgs, seed, getCliName()), output);
}

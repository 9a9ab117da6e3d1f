/** Prints what became of the rows of a table, adds them to `--json` and `--junit`, and derives the exit code. */
import { resolve } from "node:path";
import { buildRepeatCommand, type Challenge, needsRealTime, OptionError } from "@gossip-glomers/engine";
import {
  type RowResult,
  renderOverviewLegend,
  renderResults,
  renderResultsSummary,
  type TestResult,
  wrapText,
} from "@gossip-glomers/report/terminal";
import { getCliName } from "../../cli/cli-name.ts";
import type { Context } from "../../cli/context.ts";
import { type ExitCode, exitCode } from "../../cli/exit-code.ts";
import { printChoice, toResultProgram } from "../../program/describe-program.ts";
import { introduceEntries, listProgramCommands, suggestEntry } from "../../program/find/ask-for-program.ts";
import { adviseOnFalseStart, type FalseStart, findFallback } from "../../program/find/wrong-guess.ts";
import { createLocationResolver } from "../../result/locate.ts";
import { buildCheckCommand } from "../../run/print-run.ts";
import { warnOfLargeStore } from "../../store/size.ts";
import {
  askWhichProgram,
  identifyQuestion,
  listOpenQuestions,
  listUnassigned,
  narrowCommand,
  type ProgramTable,
} from "../assign/assign-programs.ts";
import { isSolutionTable } from "../assign/solutions.ts";
import { getGoal } from "../challenge-options.ts";
import type { DecidedRow, TimedResult } from "../challenge-result.ts";
import type { ChallengesOptions } from "../command-options.ts";
import { hasStarted, type ProgramOutcome } from "../run/run-rows.ts";
import { addUnsolvedRows, exitCodeForResults, sortByRow } from "../run/tabulate.ts";
import { concludeFailure, concludePass, describeBypassedProgram, renderAgain } from "./conclude.ts";
import { describeChallenge } from "./describe-challenge.ts";
import { findNextRow } from "./next-step.ts";
import { type Headline, listNotes, renderHeadlines, renderVerdicts } from "./render-verdicts.ts";

type Options = ChallengesOptions & { readonly seed: number };

interface RowOutcome {
  readonly row: Challenge;
  readonly result: RowResult;
  readonly outcome: ProgramOutcome;
}

/** The parts of the report that precede its conclusion. */
interface PrintedParts {
  readonly isBrief: boolean;
  readonly isExplained: boolean;
  readonly hasQuestions: boolean;
}

/** @throws {OptionError} if there is only one program, and it could not be built */
export async function printOutcomes(
  table: ProgramTable,
  outcomes: readonly ProgramOutcome[],
  options: Options,
  context: Context,
): Promise<ExitCode> {
  const [only] = outcomes;
  if (outcomes.length === 1 && only !== undefined && "error" in only) {
    throw new OptionError([only.error.message, ...advise(only, context)].join("\n"));
  }
  const rows = listRowOutcomes(outcomes);
  for (const row of rows) addTestResult(row, context);
  const print = isSolutionTable(table) ? printForSolutions : printForOwnPrograms;
  return print(table, rows, options, context);
}

/** Solutions get the table of their figures. Each failure has been reported when its row ended. */
function printForSolutions(
  table: ProgramTable,
  rows: readonly RowOutcome[],
  options: Options,
  context: Context,
): ExitCode {
  const results = addUnsolvedRows(
    rows.map(({ result }) => result),
    table,
  );
  printResults(results, rows, options, context);
  const ranRows = rows.map(({ row }) => row);
  if (!options.verbose) context.output.print(renderOverviewLegend(ranRows, context.output.columns));
  const code = context.interruption.cause?.code ?? exitCodeForResults(results);
  if (code === exitCode.valid) notePartialPass(options, context);
  if (!options.virtual) return code;
  // Passing runs in virtual time are not stored, so this line is the only record of the seed.
  context.output.print(renderAgain(options.seed, context));
  const bypassed = options.solutions ? null : describeBypassedProgram([...table.keys()], context);
  if (bypassed !== null) printChoice(bypassed, context);
  return code;
}

/** The user's programs get the report of the first failure, and what to do next. */
async function printForOwnPrograms(
  table: ProgramTable,
  rows: readonly RowOutcome[],
  options: Options,
  context: Context,
): Promise<ExitCode> {
  const { output, interruption, directory } = context;
  const started = rows.filter(({ outcome }) => hasStarted(outcome));
  const results = started.map(({ result }) => result);
  const unstarted = rows.filter((row) => !started.includes(row));
  const shown =
    started.find(({ result }) => result.outcome === "failed") ??
    unstarted[0] ??
    started.find(({ result }) => result.outcome !== "passed");
  // One screen has room for one report. The other failures get a headline each.
  const explanation = shown === undefined ? null : explainRow(shown, rows.length, options);
  if (explanation !== null) output.print(rows.length > 1 ? `\n${explanation}` : explanation);

  const headlines = renderHeadlines(listOtherFailures(rows, shown, options.seed, context), output);
  if (headlines !== "") output.print(`\n${headlines}`);

  const isBrief = explanation !== null && shown?.result.outcome === "failed" && interruption.cause === null;
  const layout = chooseLayout(rows, isBrief, options);
  if (layout === "table") printResults(results, started, options, context);
  if (layout === "summary") {
    const unstartedIds = unstarted.map(({ row }) => row.id);
    const hasNotes = shown === undefined;
    output.print(`\n${renderVerdicts(table, results, unstartedIds, { hasNotes }, output)}`);
  }

  const note = warnOfLargeStore(resolve(directory, options.store), options.store);
  if (note !== null) output.printError(note);
  if (interruption.cause !== null) {
    output.print(renderAgain(options.seed, context));
    return interruption.cause.code;
  }

  const questions = listQuestions(table, context);
  const lines = await conclude(
    table,
    rows,
    shown,
    { isBrief, isExplained: explanation !== null, hasQuestions: questions.length > 0 },
    options,
    context,
  );
  output.print([...questions, ...lines].join("\n"));
  return exitCodeForResults(results, unstarted.length > 0 || questions.length > 0);
}

/**
 * A summary lists the rows by their verdicts, and a table has the figures and limits of those that did not pass.
 *
 * @param isBrief - whether the report of a failure has filled the screen
 */
function chooseLayout(
  rows: readonly RowOutcome[],
  isBrief: boolean,
  { hasRows }: Options,
): "summary" | "table" | "none" {
  const isWholeRepository = !hasRows;
  if (isWholeRepository) return "summary";
  const startedCount = rows.filter(({ outcome }) => hasStarted(outcome)).length;
  // The table has no line for a row whose program did not start.
  const havePartlyStarted = startedCount > 0 && startedCount < rows.length;
  if (havePartlyStarted) return "summary";
  const hasSeveralPrograms = new Set(rows.map(({ outcome }) => outcome)).size > 1;
  if (isBrief) return hasSeveralPrograms ? "summary" : "none";
  return startedCount > 0 ? "table" : "none";
}

/** A row that has passed has printed its figures. Only `--verbose` repeats them, beside its limits. */
function printResults(
  results: readonly RowResult[],
  rows: readonly RowOutcome[],
  { verbose }: Options,
  { output }: Context,
): void {
  const detailed = results.filter(({ outcome }) => verbose || outcome !== "passed");
  const notes = listNotes(results.filter((result) => !detailed.includes(result)));
  output.print("");
  if (detailed.length > 0) output.print(renderResults(detailed, output));
  for (const note of notes) output.print(wrapText(note, output.columns).join("\n"));
  output.print(renderResultsSummary(results));
  const excused = rows.find(isExcusedByLoad);
  if (excused === undefined) return;
  const isSolution = excused.outcome.program.origin === "solutions";
  const hint = isSolution ? " Or use --virtual: virtual time does not depend on the load." : "";
  output.print(`Close other programs, and run the parts again that were not judged.${hint}`);
}

function isExcusedByLoad(row: RowOutcome): boolean {
  const verdict = findDecided(row)?.verdict;
  return verdict?.outcome === "not judged" && verdict.interference?.cause === "load";
}

function notePartialPass({ testArguments }: Options, { output }: Context): void {
  if (testArguments.length === 0) return;
  output.print(describePartialPass(testArguments));
}

export function describePartialPass(testArguments: readonly string[]): string {
  return `This is not a full pass: that needs a run without ${testArguments.join(" ")}.`;
}

function listRowOutcomes(outcomes: readonly ProgramOutcome[]): readonly RowOutcome[] {
  return sortByRow(
    outcomes.flatMap((outcome) =>
      listResults(outcome).map((result) => ({ row: result.row, result, outcome })),
    ),
  );
}

function listResults(outcome: ProgramOutcome): readonly RowResult[] {
  if (!("error" in outcome)) return outcome.results;
  return outcome.rows.map((row) => ({ row, outcome: "failed", reason: outcome.error.message }));
}

function findAttempt({ result, outcome }: RowOutcome): TimedResult | undefined {
  return "error" in outcome ? undefined : outcome.attempts.get(result.row.id);
}

/** Returns null unless the row has run to its end. */
function findDecided(row: RowOutcome): DecidedRow | null {
  const attempt = findAttempt(row);
  return attempt?.kind === "decided" ? attempt : null;
}

/** Returns null if the row's own line, or `--verbose`, has already said all that is known. */
function explainRow(row: RowOutcome, rowCount: number, { verbose }: Options): string | null {
  if ("error" in row.outcome) return row.outcome.error.message;
  if (verbose) return null;
  const attempt = findAttempt(row);
  if (attempt?.kind === "error" && rowCount === 1) return attempt.error;
  return findDecided(row)?.report.text || null;
}

function describeRow(row: RowOutcome, { directory }: Context): TestResult {
  const { result, outcome } = row;
  const resolveLocation = createLocationResolver(outcome.program.subject.file, directory);
  const test = describeChallenge(result, findAttempt(row), resolveLocation);
  return hasStarted(outcome) ? test : { ...test, verdict: "error" };
}

function listOtherFailures(
  rows: readonly RowOutcome[],
  shown: RowOutcome | undefined,
  seed: number,
  context: Context,
): readonly Headline[] {
  const failed = rows.filter((row) => row.result.outcome === "failed");
  // A program that does not start does so for all of its rows.
  const distinct = failed.filter(
    (row) => hasStarted(row.outcome) || row === failed.find(({ outcome }) => outcome === row.outcome),
  );
  return distinct
    .filter((row) => row !== shown)
    .map((row) => {
      const { name, findings, store } = describeRow(row, context);
      const { argv, programArgs } = narrowCommand(row.result.row, context);
      const rerun = buildRepeatCommand(argv, programArgs, seed, getCliName());
      return {
        id: name,
        text: findings[0]?.headline ?? "failed",
        command: store !== null && hasStarted(row.outcome) ? buildCheckCommand(store) : rerun,
      };
    });
}

function addTestResult(row: RowOutcome, context: Context): void {
  const { program } = row.outcome;
  // Nobody chose the clock of a guess, so it is named as it has run.
  const asProcess = findDecided(row)?.hasRowMoved ? findFallback(program) : null;
  const { subject, origin } = asProcess ?? program;
  context.results?.setProgram(toResultProgram(subject, origin));
  context.results?.add(() => describeRow(row, context), findAttempt(row)?.tookMs ?? 0);
}

function advise(outcome: ProgramOutcome, context: Context): readonly string[] {
  const [row] = outcome.rows;
  if (row === undefined) return [];
  const { program } = outcome;
  const adviseOn = (falseStart: FalseStart | null): readonly string[] =>
    adviseOnFalseStart(program, falseStart, getGoal(row), narrowCommand(row, context), context);
  if (!("error" in outcome)) return adviseOn(outcome.falseStart);
  if (needsRealTime(outcome.error)) return adviseOn("needs real time");
  const isCompiled =
    program.subject.build !== undefined || /\.(go|py)$/.test(program.guess?.candidate.entry ?? "");
  // A compile error is in the user's code, whoever chose the program.
  return isCompiled ? [] : adviseOn(null);
}

/** Asks once for the rows that have the same contenders. */
function listQuestions(table: ProgramTable, context: Context): readonly string[] {
  const questions = listOpenQuestions(table).toReversed();
  const firsts = new Map(questions.map((question) => [identifyQuestion(...question), question]));
  const asked = [...firsts.values()].toReversed();
  if (asked.length === 0) return [];
  const lines = asked.flatMap(([row, choice]) => [
    askWhichProgram(row),
    ...listProgramCommands(choice, narrowCommand(row, context)),
  ]);
  return [...lines, introduceEntries(false), ...asked.map(([row, choice]) => suggestEntry(row.id, choice))];
}

/** Returns the rows that precede the first gap in the attempted parts. That gap is the next step. */
function selectLeadingRows(rows: readonly RowOutcome[], table: ProgramTable): readonly RowOutcome[] {
  const unattemptedIds = listUnassigned(table)
    .filter(([, choice]) => choice.isUnattempted)
    .map(([{ id }]) => id);
  const end = rows.findIndex(({ result }) => unattemptedIds.includes(findNextRow(result.row)?.id ?? ""));
  return end === -1 ? rows : rows.slice(0, end + 1);
}

async function conclude(
  table: ProgramTable,
  rows: readonly RowOutcome[],
  shown: RowOutcome | undefined,
  { isBrief, isExplained, hasQuestions }: PrintedParts,
  options: Options,
  context: Context,
): Promise<readonly string[]> {
  const { seed, store, flags } = options;
  const sharedWords = { store: store === "store" ? [] : ["--store", store], args: flags.args };
  if (shown === undefined) {
    notePartialPass(options, context);
    // The next row may be one that was skipped.
    if (options.changed) return [];
    const leading = selectLeadingRows(rows, table);
    const last = leading.at(-1)?.outcome;
    if (last === undefined || !hasStarted(last) || hasQuestions) return [];
    const results = leading.filter(({ outcome }) => outcome === last).map(({ result }) => result);
    return concludePass(last, results, sharedWords, rows.length === 1, context);
  }
  const { result, outcome } = shown;
  // Without rows, the command would test the whole repository again.
  const repeating = options.hasRows ? context : { ...context, ...narrowCommand(result.row, context) };
  if (hasStarted(outcome)) {
    const test = describeRow(shown, context);
    const failure = { result, test, decided: findDecided(shown), isBrief, isExplained, seed, sharedWords };
    return concludeFailure(outcome.program, failure, repeating);
  }
  const sentences = [
    `Challenge ${result.row.id} was not tested, because its program did not start as a node.`,
    ...advise(outcome, context),
  ];
  // An indented line is a command.
  return [
    "",
    ...sentences.flatMap((text) => (text.startsWith(" ") ? text : wrapText(text, context.output.columns))),
  ];
}

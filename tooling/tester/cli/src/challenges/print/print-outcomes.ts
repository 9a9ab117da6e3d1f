/** Prints the outcome of each part, adds it to `--json` and `--junit`, and derives the exit code. */
import { resolve } from "node:path";
import type { Part } from "@gossip-glomers/challenges";
import { buildRepeatCommand, needsRealTime, OptionError } from "@gossip-glomers/engine";
import {
  countRows,
  createStyle,
  type PartSummary,
  renderLead,
  renderOverviewLegend,
  renderResults,
  renderScreenSummary,
  type TestResult,
  wrapText,
} from "@gossip-glomers/report/terminal";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { getGoal } from "@gossip-glomers/runner/parts/part-options";
import { createLocationResolver } from "@gossip-glomers/runner/result/locate";
import { warnOfLargeStore } from "@gossip-glomers/runner/store/size";
import { buildCheckCommand } from "../../print/print-run.ts";
import { introduceEntries, listProgramCommands, suggestEntry } from "../../program/ask-for-program.ts";
import { toResultProgram } from "../../program/describe-program.ts";
import { adviseOnFalseStart, type FalseStart, findFallback } from "../../program/wrong-guess.ts";
import type { Context } from "../../terminal/context.ts";
import { type ExitCode, exitCode } from "../../terminal/exit-code.ts";
import {
  askWhichProgram,
  identifyQuestion,
  listOpenQuestions,
  listUnassigned,
  narrowCommand,
  type ProgramTable,
} from "../assign/assign-programs.ts";
import { isSolutionTable } from "../assign/solutions.ts";
import type { ChallengesOptions } from "../command-options.ts";
import { findNextPart, listSharedWords } from "../course/next-step.ts";
import type { DecidedPart, TimedResult } from "../part-result.ts";
import { hasStarted, type ProgramOutcome } from "../run/run-programs.ts";
import { addUnsolvedParts, exitCodeForResults, sortByPart } from "../run/tabulate.ts";
import { concludeFailure, concludePass } from "./conclude.ts";
import { describePart } from "./describe-part.ts";
import { renderAgain, renderFailedPart, renderPass } from "./render-conclusion.ts";
import { type Headline, listNotes, renderHeadlines, renderVerdicts } from "./render-verdicts.ts";

type Options = ChallengesOptions & { readonly seed: number };

interface PartOutcome {
  readonly part: Part;
  readonly result: PartSummary;
  readonly outcome: ProgramOutcome;
}

/** Describes what was printed before the conclusion. */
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
  const parts = listPartOutcomes(outcomes);
  for (const part of parts) addTestResult(part, context);
  const print = isSolutionTable(table) ? printForSolutions : printForOwnPrograms;
  return print(table, parts, options, context);
}

/** Prints the table of metrics for the solutions. Failures were already reported as each part ended. */
function printForSolutions(
  table: ProgramTable,
  parts: readonly PartOutcome[],
  options: Options,
  context: Context,
): ExitCode {
  const results = addUnsolvedParts(
    parts.map(({ result }) => result),
    table,
  );
  printResults(results, parts, options, context);
  const ranParts = parts.map(({ part }) => part);
  if (!options.verbose) context.output.print(renderOverviewLegend(ranParts, context.output.columns));
  const code = context.interruption.cause?.code ?? exitCodeForResults(results);
  if (code === exitCode.valid) notePartialPass(options, context);
  if (!options.virtual) return code;
  // Passing runs in virtual time are not stored, so this line is the only record of the seed.
  context.output.print(renderAgain(options.seed, context));
  return code;
}

/** Prints the report of the first failure in the user's programs, and what to do next. */
async function printForOwnPrograms(
  table: ProgramTable,
  parts: readonly PartOutcome[],
  options: Options,
  context: Context,
): Promise<ExitCode> {
  const { output, interruption, directory } = context;
  const started = parts.filter(({ outcome }) => hasStarted(outcome));
  const results = started.map(({ result }) => result);
  const unstarted = parts.filter((part) => !started.includes(part));
  const shown =
    started.find(({ result }) => result.outcome === "failed") ??
    unstarted[0] ??
    started.find(({ result }) => result.outcome !== "passed");
  if (context.watch !== undefined) context.watch.reportedPartId = shown?.part.id ?? null;
  // Print only one full report, to fit the screen. Other failures get a headline each.
  const explanation = shown === undefined ? null : explainPart(shown, parts.length, options);
  if (explanation !== null) output.print(parts.length > 1 ? `\n${explanation}` : explanation);

  const headlines = renderHeadlines(listOtherFailures(parts, shown, options.seed, context), output);
  if (headlines !== "") output.print(`\n${headlines}`);

  const isBrief = explanation !== null && shown?.result.outcome === "failed" && interruption.cause === null;
  const layout = chooseLayout(parts, isBrief, options);
  if (layout === "table") printResults(results, started, options, context);
  let summary = "";
  if (layout === "summary") {
    const unstartedIds = unstarted.map(({ part }) => part.id);
    const hasNotes = shown === undefined;
    summary = `\n${renderVerdicts(table, results, unstartedIds, { hasNotes }, output)}`;
    output.print(summary);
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
    parts,
    shown,
    { isBrief, isExplained: explanation !== null, hasQuestions: questions.length > 0 },
    options,
    context,
  );
  const ending = [...questions, ...lines].join("\n");
  // With `--verbose`, the report was printed earlier. Repeat its lead only if it lists code.
  const report = shown && findDecided(shown)?.report;
  const repeatsLead = isBrief || (options.verbose && (report?.reminder?.length ?? 0) > 0);
  const printed = [explanation ?? report?.text ?? "", headlines, summary, ending];
  const reminder = shown !== undefined && repeatsLead ? repeatLead(shown, printed, context) : [];
  output.print([...reminder, ...questions, ...lines].join("\n"));
  const code = exitCodeForResults(results, unstarted.length > 0 || questions.length > 0);
  if (code === exitCode.badArguments && questions.length > 0) {
    context.results?.setProgram(null);
    context.results?.addError(questions.join("\n"));
  }
  return code;
}

/**
 * Chooses how to print the results. "summary" groups the parts by verdict. "table" shows the metrics and
 * limits of each part that did not pass.
 *
 * @param isBrief - whether we printed a brief failure report, and so have already filled the screen
 */
function chooseLayout(
  parts: readonly PartOutcome[],
  isBrief: boolean,
  { hasParts }: Options,
): "summary" | "table" | "none" {
  const isWholeRepository = !hasParts;
  if (isWholeRepository) return "summary";
  const startedCount = parts.filter(({ outcome }) => hasStarted(outcome)).length;
  // Use the summary if only some programs started. The table cannot show a part whose program failed to
  // start.
  const havePartlyStarted = startedCount > 0 && startedCount < parts.length;
  if (havePartlyStarted) return "summary";
  const hasSeveralPrograms = new Set(parts.map(({ outcome }) => outcome)).size > 1;
  if (isBrief) return hasSeveralPrograms ? "summary" : "none";
  return startedCount > 0 ? "table" : "none";
}

/**
 * Prints the table of results. Passing parts have already printed their metrics, so they appear only with
 * `--verbose`.
 */
function printResults(
  results: readonly PartSummary[],
  parts: readonly PartOutcome[],
  { verbose }: Options,
  { output, watch }: Context,
): void {
  const detailed = results.filter(({ outcome }) => verbose || outcome !== "passed");
  const notes = listNotes(results.filter((result) => !detailed.includes(result)));
  // Omit the summary for a single part in watch mode, whose result line is enough. Otherwise print it,
  // because scripts may look for it.
  const needsSummary = watch === undefined || results.length > 1;
  if (needsSummary || detailed.length > 0 || notes.length > 0) output.print("");
  if (detailed.length > 0) output.print(renderResults(detailed, output));
  for (const note of notes) output.print(wrapText(note, output.columns).join("\n"));
  // Print only the first code listing, because later parts usually run the same code.
  const [listing] = parts.flatMap((part) => findDecided(part)?.report.listing ?? []);
  if (listing !== undefined) output.print(`\n${listing}\n`);
  if (needsSummary) output.print(renderScreenSummary(results));
  const unjudged = parts.find(isUnjudgedDueToLoad);
  if (unjudged === undefined) return;
  const isSolution = unjudged.outcome.program.origin === "solutions";
  const hint = isSolution ? " Or use --virtual: virtual time does not depend on the load." : "";
  output.print(`Close other programs, and rerun the parts that were not judged.${hint}`);
}

function isUnjudgedDueToLoad(part: PartOutcome): boolean {
  const verdict = findDecided(part)?.verdict;
  return verdict?.outcome === "not judged" && verdict.environmentProblem?.cause === "load";
}

function notePartialPass({ testArguments }: Options, { output }: Context): void {
  if (testArguments.length === 0) return;
  output.print(describePartialPass(testArguments));
}

export function describePartialPass(testArguments: readonly string[]): string {
  return `This is not a full pass. For that, rerun without ${testArguments.join(" ")}.`;
}

function listPartOutcomes(outcomes: readonly ProgramOutcome[]): readonly PartOutcome[] {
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

function findAttempt({ result, outcome }: PartOutcome): TimedResult | undefined {
  return "error" in outcome ? undefined : outcome.attempts.get(result.part.id);
}

/** Returns null unless the part has run to its end. */
function findDecided(part: PartOutcome): DecidedPart | null {
  const attempt = findAttempt(part);
  return attempt?.kind === "decided" ? attempt : null;
}

/**
 * Returns the part's explanation. Returns null if it would only repeat the part's result line or the
 * `--verbose` output.
 */
function explainPart(part: PartOutcome, partCount: number, { verbose }: Options): string | null {
  if ("error" in part.outcome) return part.outcome.error.message;
  if (verbose) return null;
  const attempt = findAttempt(part);
  if (attempt?.kind === "error" && partCount === 1) return attempt.error;
  return findDecided(part)?.report.text || null;
}

function describeOutcome(part: PartOutcome, { directory }: Context): TestResult {
  const { result, outcome } = part;
  const resolveLocation = createLocationResolver(outcome.program.subject.file, directory);
  const test = describePart(result, findAttempt(part), resolveLocation);
  return hasStarted(outcome) ? test : { ...test, verdict: "error" };
}

function listOtherFailures(
  parts: readonly PartOutcome[],
  shown: PartOutcome | undefined,
  seed: number,
  context: Context,
): readonly Headline[] {
  const failed = parts.filter((part) => part.result.outcome === "failed");
  // If a program fails to start, report only the first of its parts.
  const distinct = failed.filter(
    (part) => hasStarted(part.outcome) || part === failed.find(({ outcome }) => outcome === part.outcome),
  );
  return distinct
    .filter((part) => part !== shown)
    .map((part) => {
      const { name, findings, store } = describeOutcome(part, context);
      const { argv, programArgs } = narrowCommand(part.result.part, context);
      const rerun = buildRepeatCommand(argv, programArgs, seed, getCliName());
      return {
        id: name,
        text: findings[0]?.headline ?? "failed",
        command: store !== null && hasStarted(part.outcome) ? buildCheckCommand(store) : rerun,
      };
    });
}

function addTestResult(part: PartOutcome, context: Context): void {
  const { program } = part.outcome;
  // If an auto-detected program fell back to real time, report the process that actually ran. The user never
  // asked for virtual time.
  const asProcess = findDecided(part)?.hasPartMoved ? findFallback(program) : null;
  const { subject, origin } = asProcess ?? program;
  context.results?.setProgram(toResultProgram(subject, origin));
  context.results?.add(() => describeOutcome(part, context), findAttempt(part)?.tookMs ?? 0);
}

function advise(outcome: ProgramOutcome, context: Context): readonly string[] {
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

/** Asks which program to use, once for each group of parts with the same candidates. */
function listQuestions(table: ProgramTable, context: Context): readonly string[] {
  const questions = listOpenQuestions(table).toReversed();
  const firsts = new Map(questions.map((question) => [identifyQuestion(...question), question]));
  const asked = [...firsts.values()].toReversed();
  if (asked.length === 0) return [];
  const lines = asked.flatMap(([part, choice]) => [
    askWhichProgram(part),
    ...listProgramCommands(choice, narrowCommand(part, context)),
  ]);
  return [...lines, introduceEntries(false), ...asked.map(([part, choice]) => suggestEntry(part.id, choice))];
}

/**
 * Truncates `parts` just before the first unattempted part. For example, if the user skipped 3b, the list
 * ends at 3a, and we suggest 3b next.
 */
function selectLeadingParts(parts: readonly PartOutcome[], table: ProgramTable): readonly PartOutcome[] {
  const unattemptedIds = listUnassigned(table)
    .filter(([, choice]) => choice.isUnattempted)
    .map(([{ id }]) => id);
  const end = parts.findIndex(({ result }) => unattemptedIds.includes(findNextPart(result.part)?.id ?? ""));
  return end === -1 ? parts : parts.slice(0, end + 1);
}

/** Repeats the failure's headline and cause, if later output has scrolled them off the screen. */
function repeatLead(shown: PartOutcome, printed: readonly string[], context: Context): readonly string[] {
  const { rows, columns, colours } = context.output;
  // The shell's prompt takes a row, too.
  if (rows === undefined || countRows(printed.join("\n"), columns) < rows) return [];
  const [first] = describeOutcome(shown, context).findings;
  const report = findDecided(shown)?.report;
  const lead = report?.lead ?? (first && { headline: first.headline, because: first.cause });
  if (lead === undefined) return [];
  const style = createStyle(colours, columns);
  return [
    "",
    renderLead(style.palette.red(`✗ ${shown.part.id}`), lead, [], style),
    ...(report?.reminder ?? []),
  ];
}

async function conclude(
  table: ProgramTable,
  parts: readonly PartOutcome[],
  shown: PartOutcome | undefined,
  { isBrief, isExplained, hasQuestions }: PrintedParts,
  options: Options,
  context: Context,
): Promise<readonly string[]> {
  const { seed } = options;
  const sharedWords = listSharedWords(options);
  if (shown === undefined) {
    notePartialPass(options, context);
    // With `--changed`, do not suggest the next part. We may have skipped that part because it already
    // passed.
    if (options.changed) return [];
    const leading = selectLeadingParts(parts, table);
    const last = leading.at(-1);
    if (last === undefined || !hasStarted(last.outcome) || hasQuestions) return [];
    const passed = leading.filter(({ outcome }) => outcome === last.outcome).map(({ part }) => part);
    const conclusion = concludePass(last.outcome, passed, last.part, options, context);
    return renderPass(conclusion, parts.length === 1, context);
  }
  const { result, outcome } = shown;
  // If the user named no parts, their command tests the whole repository. Suggest a command that reruns only
  // this part.
  const repeating = options.hasParts ? context : { ...context, ...narrowCommand(result.part, context) };
  if (hasStarted(outcome)) {
    const test = describeOutcome(shown, context);
    const failure = { result, test, decided: findDecided(shown), isBrief, isExplained, sharedWords };
    return renderFailedPart(await concludeFailure(outcome.program, failure, repeating), seed, repeating);
  }
  const sentences = [
    `Challenge ${result.part.id} was not tested, because its program did not start as a node.`,
    ...advise(outcome, context),
  ];
  // Do not wrap indented lines, which are commands.
  return [
    "",
    ...sentences.flatMap((text) => (text.startsWith(" ") ? text : wrapText(text, context.output.columns))),
  ];
}

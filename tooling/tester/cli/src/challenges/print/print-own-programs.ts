/**
 * Prints the results of the user's own programs. The output is meant to fit one screen, and has this order:
 *
 * - the full report of one part that did not pass;
 * - a headline for each other failure;
 * - a summary or a table of all parts;
 * - the conclusion, which says what to do next.
 */
import { resolve } from "node:path";
import { buildRepeatCommand } from "@gossip-glomers/engine";
import { countRows, createStyle, renderLead, wrapText } from "@gossip-glomers/report/terminal";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { warnOfLargeStore } from "@gossip-glomers/runner/store/size";
import { buildCheckCommand } from "../../print/print-run.ts";
import { introduceEntries, listProgramCommands, suggestEntry } from "../../program/ask-for-program.ts";
import type { Context } from "../../terminal/context.ts";
import { type ExitCode, exitCode } from "../../terminal/exit-code.ts";
import {
  formatProgramQuestion,
  identifyQuestion,
  listOpenQuestions,
  listUnassigned,
  narrowCommand,
  type ProgramTable,
} from "../assign/assign-programs.ts";
import { findNextPart } from "../course/course-order.ts";
import { getSharedArguments } from "../course/next-step.ts";
import { hasStarted } from "../run/run-programs.ts";
import { exitCodeForResults } from "../run/tabulate.ts";
import { concludeFailure, concludePass } from "./conclude.ts";
import {
  adviseOnStartFailure,
  describeOutcome,
  findDecided,
  findPartResult,
  type PartOutcome,
} from "./part-outcome.ts";
import { notePartialPass, type Options, printResults } from "./print-results.ts";
import { renderAgain, renderFailedPart, renderPass } from "./render-conclusion.ts";
import { type Headline, renderHeadlines, renderVerdicts } from "./render-verdicts.ts";

/** Describes what was printed before the conclusion. */
interface EarlierOutput {
  /** Whether a brief failure report has filled the screen. */
  readonly isBrief: boolean;
  /** Whether the reported part's explanation was printed. */
  readonly isExplained: boolean;
  /** Whether we asked the user which program solves a part. */
  readonly hasQuestions: boolean;
}

/** Prints the report of the first failure in the user's programs, and what to do next. */
export async function printForOwnPrograms(
  table: ProgramTable,
  parts: readonly PartOutcome[],
  options: Options,
  context: Context,
): Promise<ExitCode> {
  const { output, interruption, directory } = context;
  const reported = chooseReportedPart(parts);
  if (context.watch !== undefined) context.watch.reportedPartId = reported?.part.id ?? null;
  // Print only one full report, to fit the screen. Other failures get a headline each.
  const explanation = reported === undefined ? null : explainPart(reported, parts.length, options);
  if (explanation !== null) output.print(parts.length > 1 ? `\n${explanation}` : explanation);
  const headlines = renderHeadlines(listOtherFailures(parts, reported, options.seed, context), output);
  if (headlines !== "") output.print(`\n${headlines}`);

  const started = parts.filter(({ outcome }) => hasStarted(outcome));
  const results = started.map(({ result }) => result);
  const unstartedIds = parts.filter(({ outcome }) => !hasStarted(outcome)).map(({ part }) => part.id);
  const isExplained = explanation !== null;
  const isBrief = isExplained && reported?.result.outcome === "failed" && interruption.cause === null;
  const layout = chooseLayout(parts, isBrief, options);
  let summary = "";
  if (layout === "table") printResults(results, started, options, context);
  if (layout === "summary") {
    summary = `\n${renderVerdicts(table, results, unstartedIds, { hasNotes: reported === undefined }, output)}`;
    output.print(summary);
  }

  const storeNote = warnOfLargeStore(resolve(directory, options.store), options.store);
  if (storeNote !== null) output.printError(storeNote);
  if (interruption.cause !== null) {
    output.print(renderAgain(options.seed, context));
    return interruption.cause.code;
  }

  const questions = listQuestions(table, context);
  const hasQuestions = questions.length > 0;
  const earlierOutput = { isBrief, isExplained, hasQuestions };
  const conclusion = await renderConclusion(table, parts, reported, earlierOutput, options, context);
  const ending = [...questions, ...conclusion];
  const report = reported && findDecided(reported)?.report;
  // With `--verbose`, the report was printed earlier. Repeat its headline only if it has a code listing.
  const mayRepeatHeadline = isBrief || (options.verbose && (report?.reminder?.length ?? 0) > 0);
  if (reported !== undefined && mayRepeatHeadline) {
    const textSinceHeadline = [explanation ?? report?.text ?? "", headlines, summary, ending.join("\n")];
    ending.unshift(...repeatLead(reported, textSinceHeadline, context));
  }
  output.print(ending.join("\n"));

  const code = exitCodeForResults(results, unstartedIds.length > 0 || hasQuestions);
  if (code === exitCode.badArguments && hasQuestions) {
    context.results?.setProgram(null);
    context.results?.addError(questions.join("\n"));
  }
  return code;
}

/** Chooses the part that gets the full report. Returns undefined if all parts passed. */
function chooseReportedPart(parts: readonly PartOutcome[]): PartOutcome | undefined {
  return (
    parts.find(({ outcome, result }) => hasStarted(outcome) && result.outcome === "failed") ??
    parts.find(({ outcome }) => !hasStarted(outcome)) ??
    parts.find(({ result }) => result.outcome !== "passed")
  );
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
 * Returns the part's explanation. Returns null if it would only repeat the part's result line or the
 * `--verbose` output.
 */
function explainPart(part: PartOutcome, partCount: number, { verbose }: Options): string | null {
  if ("error" in part.outcome) return part.outcome.error.message;
  if (verbose) return null;
  const partResult = findPartResult(part);
  if (partResult?.kind === "error" && partCount === 1) return partResult.error;
  return findDecided(part)?.report.text || null;
}

/** Lists a headline and a command for each failure that does not get the full report. */
function listOtherFailures(
  parts: readonly PartOutcome[],
  reported: PartOutcome | undefined,
  seed: number,
  context: Context,
): readonly Headline[] {
  const failed = parts.filter((part) => part.result.outcome === "failed");
  // If a program fails to start, report only the first of its parts.
  const distinct = failed.filter(
    (part) => hasStarted(part.outcome) || part === failed.find(({ outcome }) => outcome === part.outcome),
  );
  return distinct
    .filter((part) => part !== reported)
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

/** Asks which program to use, once for each group of parts with the same candidates. */
function listQuestions(table: ProgramTable, context: Context): readonly string[] {
  const questions = listOpenQuestions(table);
  const keys = questions.map(([part, choice]) => identifyQuestion(part, choice));
  // Each group is represented by its first part, and is listed at the position of its last part.
  const asked = keys.flatMap((key, index) => {
    const first = questions[keys.indexOf(key)];
    return first !== undefined && index === keys.lastIndexOf(key) ? [first] : [];
  });
  if (asked.length === 0) return [];
  const lines = asked.flatMap(([part, choice]) => [
    formatProgramQuestion(part),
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
function repeatLead(reported: PartOutcome, printed: readonly string[], context: Context): readonly string[] {
  const { rows, columns, colours } = context.output;
  // The text must leave one row free for the shell's prompt.
  if (rows === undefined || countRows(printed.join("\n"), columns) < rows) return [];
  const [first] = describeOutcome(reported, context).findings;
  const report = findDecided(reported)?.report;
  const lead = report?.lead ?? (first && { headline: first.headline, because: first.cause });
  if (lead === undefined) return [];
  const style = createStyle(colours, columns);
  return [
    "",
    renderLead(style.palette.red(`✗ ${reported.part.id}`), lead, [], style),
    ...(report?.reminder ?? []),
  ];
}

/** Renders the last lines: the next step after a pass, or the verdict on the reported part. */
async function renderConclusion(
  table: ProgramTable,
  parts: readonly PartOutcome[],
  reported: PartOutcome | undefined,
  { isBrief, isExplained, hasQuestions }: EarlierOutput,
  options: Options,
  context: Context,
): Promise<readonly string[]> {
  const { seed } = options;
  const sharedArguments = getSharedArguments(options);
  if (reported === undefined) {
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
  const { result, outcome } = reported;
  // If the user named no parts, their command tests the whole repository. Suggest a command that reruns only
  // this part.
  const rerunContext = options.hasParts ? context : { ...context, ...narrowCommand(result.part, context) };
  if (hasStarted(outcome)) {
    const test = describeOutcome(reported, context);
    const failure = { result, test, decided: findDecided(reported), isBrief, isExplained, sharedArguments };
    return renderFailedPart(
      await concludeFailure(outcome.program, failure, rerunContext),
      seed,
      rerunContext,
    );
  }
  const sentences = [
    `Challenge ${result.part.id} was not tested, because its program did not start as a node.`,
    ...adviseOnStartFailure(outcome, context),
  ];
  // Do not wrap indented lines, which are commands.
  return [
    "",
    ...sentences.flatMap((text) => (text.startsWith(" ") ? text : wrapText(text, context.output.columns))),
  ];
}

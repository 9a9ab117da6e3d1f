/** Builds the user's own program before `challenges` runs it, and in the end says what to do next. */
import { statSync } from "node:fs";
import { join } from "node:path";
import { buildRepeatCommand, type Challenge, type Subject, shellQuote } from "@gossip-glomers/engine";
import { isGoProgram } from "@gossip-glomers/guests/node";
import { type RowResult, type TestResult, wrapText } from "@gossip-glomers/report/terminal";
import { getCliName } from "../cli/cli-name.ts";
import type { Context } from "../cli/context.ts";
import { readHead } from "../files.ts";
import { resolveSubject, resolveSubjectPath } from "../subject/resolve-subject.ts";
import { offerVirtualTime, REAL_TIME_NOTE } from "../subject/virtual-time-advice.ts";
import { buildSweepCommand, SWEEP_OFFER } from "../sweep/offer.ts";
import { getWorkload, listNodes } from "./challenge-options.ts";
import { buildRustNode, type FolderNode } from "./folder-node.ts";
import { planNextStep } from "./next-step.ts";

export interface OwnProgram {
  readonly subject: Subject;
  /** The absolute path. */
  readonly file: string;
  readonly isGo: boolean;
}

/**
 * A compile error is no result of a row, so the build comes first. The rows then find it in the cache.
 *
 * @param folderNode - null if a flag names the program
 * @throws {OptionError} if the program does not exist or does not compile
 */
export async function prepareOwnProgram(
  subject: Subject,
  folderNode: FolderNode | null,
  context: Context,
): Promise<OwnProgram> {
  const { output, directory } = context;
  async function build(task: () => Promise<unknown>): Promise<void> {
    const notice = "Building your program…";
    if (output.interactive) output.status(notice);
    // A log keeps the line, and a command that names its program may have its stderr checked.
    else if (folderNode !== null) output.printError(notice);
    await task().finally(() => output.status(null));
  }

  if (folderNode?.language === "rust") await build(() => buildRustNode(context));
  const file = await resolveSubjectPath(subject, directory);
  const isGo = subject.kind === "module" && isGoProgram(file);
  if (isGo) await build(() => resolveSubject(subject, directory));
  return { subject, file, isGo };
}

/** Returns the last lines after rows that have all passed. The very last is the next command. */
export function concludePass(
  { subject, file, isGo }: OwnProgram,
  results: readonly RowResult[],
  programWords: readonly string[],
  context: Context,
): readonly string[] {
  const rows = results.map(({ row }) => row);
  const last = rows.at(-1);
  if (last === undefined) return [];
  const lines: string[] = [];
  const limited = rows.findLast(({ limit }) => limit !== null && limit.length > 0);
  if (subject.kind === "module" && limited !== undefined) {
    lines.push(REAL_TIME_NOTE, ...listRealTimeCommand(limited, { subject, file, isGo }));
  }
  if (isGo) {
    const isSingleNode = listNodes(last).length === 1;
    lines.push(
      `${SWEEP_OFFER}: ${buildSweepCommand(getWorkload(last), isSingleNode, subject, getCliName())}`,
    );
  }
  const { text, command } = planNextStep(last, file, programWords, context);
  return [...lines, "", text, ...(command === null ? [] : [command])];
}

/** Returns the command that runs a row in real time, or nothing if it is unclear how to get an executable. */
function listRealTimeCommand({ id }: Challenge, { subject, file, isGo }: OwnProgram): readonly string[] {
  const programArgs = subject.args.length === 0 ? [] : ["--", ...subject.args];
  const formatRun = (bin: string): string =>
    [getCliName(), ...["challenges", id, "--bin", bin, ...programArgs].map(shellQuote)].join(" ");
  if (statSync(file).isFile()) return readHead(file, 2) === "#!" ? [`  ${formatRun(file)}`] : [];
  if (!isGo) return [];
  const build =
    subject.file === "." ? "go build -o node ." : `(cd ${shellQuote(file)} && go build -o node .)`;
  return [`  ${build} && ${formatRun(join(subject.file, "node"))}`];
}

interface Failure {
  readonly row: Challenge;
  readonly test: TestResult;
  readonly seed: number;
  readonly programWords: readonly string[];
}

/**
 * Returns the last lines after a row that has not passed: its cause, and the command that repeats it. The
 * report above them may have scrolled out of sight.
 */
export async function concludeFailure(
  { subject, file }: OwnProgram,
  { row, test: { name, verdict, findings }, seed, programWords }: Failure,
  context: Context,
): Promise<readonly string[]> {
  const offer = await offerVirtualTime(subject, context);
  const lines = offer === null ? [] : [offer];
  if (findings[0]?.kind === "missed-limit") {
    const { command } = planNextStep(row, file, programWords, context);
    if (command !== null)
      lines.push(`The run is valid, so you may also leave the limits for later: ${command}`);
  }
  lines.push("");
  // A storm is the cause of its run's early end.
  const first = findings.find(({ kind }) => kind !== "interrupted") ?? findings[0];
  if (first !== undefined && verdict !== "unknown") {
    const place = first.file === null ? "" : ` at ${first.file}:${first.line}`;
    lines.push(
      ...wrapText(
        `Challenge ${name} failed${place}: ${first.headline} ${first.cause}`.trim(),
        context.output.columns,
      ),
    );
  }
  return [...lines, renderAgain(seed, context)];
}

export function renderAgain(seed: number, { argv, programArgs }: Context): string {
  return `Again   ${buildRepeatCommand(argv, programArgs, seed, getCliName())}`;
}

/** Says which program was chosen, and why. */
import { basename } from "node:path";
import { type Subject, shellQuote, toSubjectArguments } from "@gossip-glomers/engine";
import type { ChosenProgram } from "@gossip-glomers/programs/find/choose-program";
import { CONFIG_FILE } from "@gossip-glomers/programs/find/config/config";
import type { ProgramEvidence } from "@gossip-glomers/programs/find/discovery/rank-programs";
import type { ResultProgram } from "@gossip-glomers/report/terminal";
import type { Context } from "../terminal/context.ts";

/** Returns the options that name the program, such as `--bin 'python3 main.py' -- -v`. */
export function formatSubject(subject: Subject): string {
  const args = subject.args.length === 0 ? [] : ["--", ...subject.args];
  return [...toSubjectArguments(subject), ...args].map(shellQuote).join(" ");
}

/**
 * Says why a program seems to solve a part.
 *
 * @param source - the module under test. The user's command may run it indirectly, through a build or a
 * script.
 */
export function describeEvidence(evidence: ProgramEvidence | null, source?: string): string {
  switch (evidence?.kind) {
    case "command": {
      const { file, line, bin, variables } = evidence.command;
      const isIndirect = source !== undefined && basename(source) !== basename(bin);
      const reason = `a command in ${file}:${line} ${isIndirect ? "points to it" : "runs it"}`;
      if (variables.omitted.length === 0) return reason;
      return `${reason}, but ${isIndirect ? "it runs " : ""}without ${variables.omitted.join(", ")}`;
    }
    case "template":
      if (evidence.rival === null) return "this project's node";
      return `this project's node; ${evidence.rival} runs only if you name it`;
    case "name":
    case "name alone":
      return "its name fits the challenge";
    case "messages":
      return "it handles the challenge's messages";
    case "earlier part":
      return "the program used for the latest part here";
    case undefined:
      return "the only program here";
  }
}

/** Explains why the program was chosen, and names any implicit build tool or interpreter. May be empty. */
export function explainChoice(program: ChosenProgram): string {
  const { origin, configLine, guess, entry, subject, build } = program;
  const source = entry.kind === "module" ? entry.file : undefined;
  const notes: string[] = [];
  if (configLine !== undefined) notes.push(`${CONFIG_FILE}:${configLine}`);
  if (origin === "remembered") notes.push("remembered for this folder");
  if (guess?.isTemplate)
    notes.push(describeEvidence(guess.evidence ?? { kind: "template", rival: null }, source));
  else if (guess !== null) notes.push(describeEvidence(guess.evidence, source));
  if (build !== null && entry.build === undefined) notes.push(`built with ${build.words[0]}`);
  else if (entry.file !== subject.file) notes.push(`run with ${subject.file.split(" ")[0]}`);
  return notes.join("; ");
}

export function describeProgram(program: ChosenProgram): string {
  const explanation = explainChoice(program);
  return formatSubject(program.entry) + (explanation === "" ? "" : `   (${explanation})`);
}

export function toResultProgram(
  { kind, file, args, build, env }: Subject,
  origin: ResultProgram["origin"],
): ResultProgram {
  return { kind, name: file, args, build: build ?? null, ...(env && { env }), origin };
}

/** Prints the chosen program before any of its code runs. */
export function announceProgram(program: ChosenProgram, context: Context): void {
  context.results?.setProgram(toResultProgram(program.subject, program.origin));
  const line = `Program  ${nameTemplateNode(program) ?? describeProgram(program)}`;
  if (program.origin === "named") context.output.print(line);
  else printChoice(line, context);
}

/**
 * If the program came from `glomers new`, returns just its file name. Returns null if the choice needs
 * explaining: the program came from elsewhere, we skipped another candidate, or we took arguments from the
 * user's command.
 */
function nameTemplateNode({ guess }: ChosenProgram): string | null {
  if (!guess?.isTemplate || guess.evidence?.kind === "command") return null;
  const hasRival = guess.evidence?.kind === "template" && guess.evidence.rival !== null;
  return hasRival ? null : guess.candidate.entry;
}

/**
 * Prints which program was chosen. With `--json`, prints to stderr, so that the user still sees auto-detected
 * commands before they run.
 */
export function printChoice(text: string, { output, results }: Context): void {
  if (results?.isJson) output.printError(text);
  else output.print(text);
}

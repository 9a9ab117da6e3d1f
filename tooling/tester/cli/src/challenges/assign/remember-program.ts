/** Remembers a program that the user has named, so that the next command needs no flag. */
import { needsRealTime, type Part } from "@gossip-glomers/engine";
import { getCliName } from "../../cli/cli-name.ts";
import { layOutOffer } from "../../cli/command-layout.ts";
import type { Context } from "../../cli/context.ts";
import { printChoice } from "../../program/describe-program.ts";
import { isWithin } from "../../program/files/project-files.ts";
import { guessProgram, NO_FLAGS } from "../../program/find/choose-program.ts";
import { Folder } from "../../program/find/folder.ts";
import { isInOurSolution } from "../../program/find/our-solutions.ts";
import { rememberPrograms } from "../../program/find/remembered.ts";
import type { BuiltProgram } from "../../program/resolve-program.ts";
import { getGoal } from "../part-options.ts";
import type { Assignment } from "./assign-programs.ts";
import { describeReplacement, findReplacement, listRecordEntries } from "./replacement.ts";

/** Remembers a built program if the user named it on the command line or passed `--build`. */
export async function rememberIfNamed(
  program: BuiltProgram,
  parts: readonly Part[],
  context: Context,
): Promise<void> {
  const hasNewBuild = context.argv.some((word) => /^--build(=|$)/.test(word));
  if (program.origin !== "named" && !hasNewBuild) return;
  // The write-ups run attempts that fail on purpose. A later command without a flag must not pick one of them.
  if (isInOurSolution(program.path)) return;
  // Do not remember a program that fails to load. The next command would pick it by default and fail too.
  if (program.language !== null && !(await canLoad(program))) return;
  await rememberProgram({ program, parts: selectPartsToRemember(program, parts, context) }, context);
}

/** Swallows load errors, because the parts call `load` again and report them. */
async function canLoad(program: BuiltProgram): Promise<boolean> {
  try {
    await program.load().catch((error: unknown) => {
      if (!needsRealTime(error)) throw error;
      return program.loadProcess();
    });
    return true;
  } catch {
    return false;
  }
}

/**
 * Returns the parts for which to remember the program. A program from outside the folder never replaces a
 * part's local program. Otherwise, after trying someone else's solution once, a user would keep seeing that
 * solution's passes. A program with a build command counts as local, wherever its output goes.
 */
function selectPartsToRemember(
  { subject, path }: BuiltProgram,
  parts: readonly Part[],
  context: Context,
): readonly Part[] {
  if (subject.build !== undefined || isWithin(path, context.directory)) return parts;
  const folder = new Folder(context);
  return parts.filter((part) => !("subject" in guessProgram(NO_FLAGS, getGoal(part), folder)));
}

/** Remembers the program, and tells the user if it replaces another. */
export async function rememberProgram(assignment: Assignment, context: Context): Promise<void> {
  const { program, parts } = assignment;
  if (parts.length === 0) return;
  const replacement = await findReplacement(assignment, context);
  try {
    rememberPrograms(listRecordEntries(parts, program.entry), context);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    context.output.printError(`note: the program cannot be remembered for the next time: ${reason}`);
    return;
  }
  if (replacement === null) return;
  printChoice(layOutOffer(...describeReplacement(replacement, getCliName()), context.output), context);
}

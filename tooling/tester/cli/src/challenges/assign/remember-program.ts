/** Remembers a program that the user has named, so that the next command needs no flag. */

import type { Part } from "@gossip-glomers/challenges";
import { needsRealTime } from "@gossip-glomers/engine";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { guessProgram, NO_FLAGS } from "@gossip-glomers/programs/find/choose-program";
import { Folder } from "@gossip-glomers/programs/find/folder";
import { isInOurSolution } from "@gossip-glomers/programs/find/our-solutions";
import { rememberPrograms } from "@gossip-glomers/programs/find/remembered";
import type { BuiltProgram } from "@gossip-glomers/programs/resolve-program";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { getGoal } from "@gossip-glomers/runner/parts/part-options";
import { printChoice } from "../../program/describe-program.ts";
import { layOutOffer } from "../../terminal/command-layout.ts";
import type { Context } from "../../terminal/context.ts";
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
  // Never remember one of our solutions. The write-ups include versions that fail on purpose, and a later
  // command must not pick one by default.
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

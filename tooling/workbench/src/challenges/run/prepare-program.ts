/** Makes a program ready for its rows, and remembers one that the user has named. */
import { type Challenge, needsRealTime } from "@gossip-glomers/engine";
import { isGoProgram, isPythonProgram } from "@gossip-glomers/guests/node";
import type { Context } from "../../cli/context.ts";
import { showBuild } from "../../program/build-program.ts";
import { isWithin } from "../../program/files/project-files.ts";
import { guessProgram, NO_FLAGS } from "../../program/find/choose-program.ts";
import { Folder } from "../../program/find/folder.ts";
import { rememberPrograms } from "../../program/find/remembered.ts";
import { type Program, resolveProgram } from "../../program/program.ts";
import { buildForRealTime } from "../../program/real-time-form.ts";
import type { Assignment } from "../assign/assign-programs.ts";
import { getGoal, getWorkload } from "../challenge-options.ts";
import { addOlderDigests, listPasses } from "../passed-rows.ts";
import { listBaselinePasses } from "../stored-baseline.ts";

/**
 * @param store - an absolute path
 * @throws {OptionError} if the program does not exist or does not compile
 */
export async function prepareProgram(
  { program: chosen, rows }: Assignment,
  { store, isVirtualOnly }: { readonly store: string; readonly isVirtualOnly: boolean },
  context: Context,
): Promise<Program> {
  const program = await resolveProgram(chosen, store, context);
  const { origin, subject, path, inputs } = program;
  const passes =
    inputs === null ? [] : [...listPasses(inputs.scope), ...listBaselinePasses(rows, inputs.scope)];
  const comparableInputs = inputs && (await addOlderDigests(inputs, passes));

  // Loaded now, a guest that does not compile is a bad argument. Loaded by its rows, it fails each of them.
  const compile = () => compileGuest(program, isVirtualOnly, context);
  const isFromFolder = origin === "guessed" || origin === "configured";
  // Scripts that name their program may expect an empty stderr, so their logs get no notice of the build.
  if (subject.kind === "module" && isGoProgram(path)) await showBuild(compile, origin !== "named", context);
  else if (subject.kind === "module" && isFromFolder) await compile();

  const hasNewBuild = context.argv.some((word) => /^--build(=|$)/.test(word));
  if (origin === "named" || hasNewBuild) {
    rememberProgram({ program, rows: selectRowsToRemember(program, rows, context) }, context);
  }
  return { ...program, inputs: comparableInputs };
}

async function compileGuest(program: Program, isVirtualOnly: boolean, { directory }: Context): Promise<void> {
  try {
    await program.load();
  } catch (error) {
    // A typo in Python's template has always failed its rows, with exit code 1. Each row loads the program again.
    if (!needsRealTime(error) && program.guess?.isTemplate && isPythonProgram(program.path)) return;
    if (isVirtualOnly || !needsRealTime(error)) throw error;
    // Each row will move to real time, so it is that build which must succeed.
    await buildForRealTime(program.subject, directory);
  }
}

/**
 * A program from outside the folder does not replace the folder's own: someone who tries another's solution once
 * would get its passes afterwards. A program with a build is made from this folder, wherever the build puts it.
 */
function selectRowsToRemember(
  { subject, path }: Program,
  rows: readonly Challenge[],
  context: Context,
): readonly Challenge[] {
  if (subject.build !== undefined || isWithin(path, context.directory)) return rows;
  const folder = new Folder(context);
  return rows.filter((row) => !("subject" in guessProgram(NO_FLAGS, getGoal(row), folder)));
}

export function rememberProgram({ program, rows }: Assignment, context: Context): void {
  if (rows.length === 0) return;
  const entries = rows.map((row) => ({ row: row.id, workload: getWorkload(row), subject: program.entry }));
  try {
    rememberPrograms(entries, context);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    context.output.printError(`note: the program cannot be remembered for the next time: ${reason}`);
  }
}

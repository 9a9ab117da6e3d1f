/** Builds the user's own program before `challenges` runs it, and remembers one that was named. */
import { resolve as resolvePath } from "node:path";
import { type Challenge, needsRealTime } from "@gossip-glomers/engine";
import { isGoProgram } from "@gossip-glomers/guests/node";
import type { Context } from "../cli/context.ts";
import { buildProgram, showBuild } from "../program/build-program.ts";
import { type ChosenProgram, guessProgram, NO_FLAGS } from "../program/choose-program.ts";
import { Folder } from "../program/folder.ts";
import { type InputSnapshot, isUnedited, snapshotInputs } from "../program/inputs/snapshot.ts";
import { isWithin } from "../program/project-files.ts";
import { buildForRealTime } from "../program/real-time-form.ts";
import { rememberPrograms } from "../program/remembered.ts";
import { resolveSubject, resolveSubjectPath } from "../program/resolve-subject.ts";
import type { ResolvedSubject } from "../program/resolved-subject.ts";
import type { Assignment } from "./assign-programs.ts";
import { getGoal, getWorkload } from "./challenge-options.ts";
import { addOlderDigests, listPasses } from "./passed-rows.ts";
import { listBaselinePasses } from "./stored-baseline.ts";

export interface OwnProgram extends ChosenProgram {
  /** The absolute path. */
  readonly file: string;
  readonly isGo: boolean;
  readonly inputs: InputSnapshot | null;
  /** The build for virtual time, which all rows in this process share. Null if each row makes its own. */
  readonly built: ResolvedSubject | null;
}

/**
 * A compile error is no result of a row, so the build comes first.
 *
 * @param store - an absolute path
 * @throws {OptionError} if the program does not exist or does not compile
 */
export async function prepareOwnProgram(
  { program, rows }: Assignment,
  { store, isVirtualOnly }: { readonly store: string; readonly isVirtualOnly: boolean },
  context: Context,
): Promise<OwnProgram> {
  const { origin } = program;
  // A solution is built already, and its passes are not stored.
  if (origin === "solutions") {
    const file = resolvePath(context.directory, program.subject.file);
    return { ...program, file, isGo: false, inputs: null, built: null };
  }
  let inputs = await snapshotInputs(program.subject, store, context);
  const subject = await buildProgram(program, context);
  if (inputs !== null && subject.build !== undefined) {
    const wasEdited = !isUnedited(inputs);
    inputs = await snapshotInputs(program.subject, store, context);
    if (inputs !== null && wasEdited) inputs = { ...inputs, digest: null };
  }
  if (inputs !== null) {
    inputs = await addOlderDigests(inputs, [
      ...listPasses(inputs.scope),
      ...listBaselinePasses(rows, inputs.scope),
    ]);
  }
  const file = await resolveSubjectPath(subject, context.directory);
  const isGo = subject.kind === "module" && isGoProgram(file);
  async function resolve(): Promise<ResolvedSubject | null> {
    try {
      return await resolveSubject(subject, context.directory, context.watch);
    } catch (error) {
      if (isVirtualOnly || !needsRealTime(error)) throw error;
      // Each row will move to real time, so it is that build which must succeed.
      await buildForRealTime(subject, context.directory);
      return null;
    }
  }
  function build(): Promise<ResolvedSubject | null> | null {
    // A log keeps the notice, and a command that names its program may have its stderr checked.
    if (isGo) return showBuild(resolve, origin !== "named", context);
    const isShared = origin === "guessed" || origin === "configured";
    return subject.kind === "module" && isShared ? resolve() : null;
  }
  const built = await build();
  const hasNewBuild = context.argv.some((word) => /^--build(=|$)/.test(word));
  if (origin === "named" || hasNewBuild) {
    rememberProgram({ program, rows: selectRowsToRemember(program, file, rows, context) }, context);
  }
  return { ...program, subject, file, isGo, inputs, built };
}

/**
 * Someone who tries another's solution once must not get its passes for their own node afterwards. A program with a
 * build is made from this folder, wherever the build puts it.
 */
function selectRowsToRemember(
  { subject }: ChosenProgram,
  file: string,
  rows: readonly Challenge[],
  context: Context,
): readonly Challenge[] {
  if (subject.build !== undefined || isWithin(file, context.directory)) return rows;
  const folder = new Folder(context);
  return rows.filter((row) => !("subject" in guessProgram(NO_FLAGS, getGoal(row), folder)));
}

export function rememberProgram({ program, rows }: Assignment, context: Context): void {
  if (rows.length === 0) return;
  const entries = rows.map((row) => ({ row: row.id, workload: getWorkload(row), subject: program.options }));
  try {
    rememberPrograms(entries, context);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    context.output.printError(`note: the program cannot be remembered for the next time: ${reason}`);
  }
}

/**
 * Builds and loads a program before it is tested. If the user named it on the command line, also remembers it
 * for later commands.
 */
import { needsRealTime } from "@gossip-glomers/engine";
import type { BuiltProgram } from "@gossip-glomers/programs/resolve-program";
import { buildWithProgress, showBuild } from "../../program/show-build.ts";
import type { Context } from "../../terminal/context.ts";
import type { Assignment } from "../assign/assign-programs.ts";
import { rememberIfNamed } from "../assign/remember-program.ts";
import { addAliases } from "../passed-parts.ts";

/** Shown because finding and compiling a large project's sources takes seconds. */
const LOADING_NOTICE = "Loading the program…";

/**
 * Builds and loads the program. The loading notice stays in the status line until the parts' progress
 * replaces it.
 *
 * @param store - an absolute path
 * @throws {OptionError} if the program does not exist or does not compile
 */
export async function prepareProgram(
  { program: chosen, parts }: Assignment,
  { store, isVirtualOnly }: { readonly store: string; readonly isVirtualOnly: boolean },
  context: Context,
): Promise<BuiltProgram> {
  context.output.status(LOADING_NOTICE);
  const program = await buildWithProgress(chosen, store, context);
  // Show the notice again, because a build may have replaced it.
  context.output.status(LOADING_NOTICE);
  const { origin, language, inputs } = program;
  const comparableInputs = inputs && (await addAliases(inputs));

  // Compile up front, so that a compile error is reported once, as a bad argument. Otherwise it would fail
  // every part.
  const compile = () => compileModule(program, isVirtualOnly);
  const isFromFolder = origin === "guessed" || origin === "configured";
  // If the user named the program, do not log the build notice, because scripts may expect an empty stderr.
  if (language?.compilation === "slow") await showBuild(compile, origin !== "named", context);
  else if (language !== null && isFromFolder) await compile();
  // Load a script now, because loading prints a note if the copy of its folder would omit files.
  else if (language === null && origin !== "solutions") await program.load();

  await rememberIfNamed(program, parts, context);
  return { ...program, inputs: comparableInputs };
}

async function compileModule(program: BuiltProgram, isVirtualOnly: boolean): Promise<void> {
  try {
    await program.load();
  } catch (error) {
    // If a project from `glomers new` fails to load, let each part report it. Each part calls `load` and gets
    // the same error.
    const isReportedByParts = program.guess?.isTemplate && program.language?.failsPartsOfBrokenTemplate;
    if (!needsRealTime(error) && isReportedByParts) return;
    if (isVirtualOnly || !needsRealTime(error)) throw error;
    // The program needs real time for every part, so check now that it builds as a process.
    await program.loadProcess();
  }
}

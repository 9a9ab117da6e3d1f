/** Makes a program ready for its parts, and remembers one that the user has named. */
import { needsRealTime } from "@gossip-glomers/engine";
import type { Context } from "../../cli/context.ts";
import { showBuild } from "../../program/build-program.ts";
import { type BuiltProgram, resolveProgram } from "../../program/resolve-program.ts";
import type { Assignment } from "../assign/assign-programs.ts";
import { rememberIfNamed } from "../assign/remember-program.ts";
import { addOlderDigests, listPasses } from "../passed-parts.ts";
import { listBaselinePasses } from "../stored-baseline.ts";

/** To find and compile the sources of a large project takes seconds. */
const LOADING_NOTICE = "Loading the program…";

/**
 * Leaves its notice in a terminal's status, for the progress of the parts to replace.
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
  const program = await resolveProgram(chosen, store, context);
  // A build has replaced the notice with its own.
  context.output.status(LOADING_NOTICE);
  const { origin, language, inputs } = program;
  const passes =
    inputs === null ? [] : [...listPasses(inputs.scope), ...listBaselinePasses(parts, inputs.scope)];
  const comparableInputs = inputs && (await addOlderDigests(inputs, passes));

  // Loaded now, a guest that does not compile is a bad argument. Loaded by its parts, it fails each of them.
  const compile = () => compileGuest(program, isVirtualOnly);
  const isFromFolder = origin === "guessed" || origin === "configured";
  // Scripts that name their program may expect an empty stderr, so their logs get no notice of the build.
  if (language?.compilation === "slow") await showBuild(compile, origin !== "named", context);
  else if (language !== null && isFromFolder) await compile();

  await rememberIfNamed(program, parts, context);
  return { ...program, inputs: comparableInputs };
}

async function compileGuest(program: BuiltProgram, isVirtualOnly: boolean): Promise<void> {
  try {
    await program.load();
  } catch (error) {
    // Each part gets the same error from `load`.
    if (!needsRealTime(error) && program.guess?.isTemplate && program.language?.failsPartsOfBrokenTemplate)
      return;
    if (isVirtualOnly || !needsRealTime(error)) throw error;
    // Each part will move to real time, so it is that build which must succeed.
    await program.loadProcess();
  }
}

/**
 * The program under test, for `challenges`, `test` and `sweep`. It goes through these steps:
 *
 * 1. **Find.** `find/choose-program.ts` picks a `ChosenProgram`: plain data, for which none of its code has run.
 * 2. **Build.** `resolveProgram` runs its build command, and hashes its inputs (`inputs/`).
 * 3. **Load.** `Program.load` locates the executable, or compiles the guest for the worker threads.
 * 4. **Run.** `run/run-test.ts` takes what was loaded, and makes any number of runs.
 */
import { resolve } from "node:path";
import { needsRealTime } from "@gossip-glomers/engine";
import type { Context } from "../cli/context.ts";
import { buildProgram, showBuild } from "./build-program.ts";
import { isRustProgram } from "./cargo/find-binary.ts";
import type { ChosenProgram } from "./find/choose-program.ts";
import { type InputSnapshot, isUnedited, snapshotInputs } from "./inputs/snapshot.ts";
import { resolveSubject, resolveSubjectPath } from "./resolve-subject.ts";
import type { ResolvedSubject } from "./resolved-subject.ts";
import type { BuildControls } from "./run-build.ts";

/** A program whose build has succeeded. */
export interface Program extends ChosenProgram {
  /** The absolute path of its entry file, Go package or executable. */
  readonly path: string;
  /** The version that was built. Null if its passes are not stored. */
  readonly inputs: InputSnapshot | null;
  /**
   * Returns the code that `runTrial` runs. Only the first call does any work.
   *
   * @throws {OptionError} if it does not compile, or cannot be started
   */
  load(): Promise<ResolvedSubject>;
}

/**
 * @param store - the absolute path of the store that keeps its passes, or null if there are none to keep
 * @throws {OptionError} if the build fails, or the program does not exist
 */
export async function resolveProgram(
  chosen: ChosenProgram,
  store: string | null,
  context: Context,
): Promise<Program> {
  const { directory, watch } = context;
  const isSolution = chosen.origin === "solutions";
  const takeSnapshot = async () =>
    store === null || isSolution ? null : snapshotInputs(chosen.subject, store, context);

  const beforeBuild = await takeSnapshot();
  const subject = await buildProgram(chosen, context);

  // A solution that cannot be started fails its own rows, when it is loaded.
  const path = isSolution ? resolve(directory, subject.file) : await resolveSubjectPath(subject, directory);
  let loading: Promise<ResolvedSubject> | undefined;
  function load(controls?: BuildControls): Promise<ResolvedSubject> {
    loading ??= resolveSubject(subject, directory, watch, controls);
    return loading;
  }
  // Cargo may take minutes, and writes a lockfile, so it counts as a build.
  const isCargo = subject.kind === "module" && isRustProgram(path);
  if (isCargo) await showBuild(load, true, context).catch(ignoreRealTimeNeed);

  let inputs = beforeBuild;
  if (beforeBuild !== null && (subject.build !== undefined || isCargo)) {
    // A build may add inputs, such as a lockfile. After an edit during it, nobody knows which version was built.
    const wasEdited = !isUnedited(beforeBuild);
    inputs = await takeSnapshot();
    if (inputs !== null && wasEdited) inputs = { ...inputs, digest: null };
  }
  return { ...chosen, subject, path, inputs, load: () => load() };
}

/** `load` fails in the same way for its next caller, who may move to real time. */
function ignoreRealTimeNeed(error: unknown): void {
  if (!needsRealTime(error)) throw error;
}

/** Runs the build command of a chosen program, and records which version of its inputs was built. */

import { resolve } from "node:path";
import { needsRealTime } from "@gossip-glomers/engine";
import { expandSettings } from "@gossip-glomers/host/build/expand-references";
import type { Language } from "@gossip-glomers/host/runtime";
import { buildProgram, type SuperviseBuild } from "./build-program.ts";
import { detectLanguage } from "./detect-language.ts";
import type { ChosenProgram } from "./find/choose-program.ts";
import { type InputSnapshot, isUnedited, type SnapshotContext, snapshotInputs } from "./inputs/snapshot.ts";
import { createProgram, type Program, type Surroundings } from "./program.ts";
import { resolveSubjectPath } from "./resolve-subject.ts";
import { restoreLibrary } from "./restore-library.ts";

/** A program whose build has succeeded. */
export interface BuiltProgram extends ChosenProgram, Program {
  /** The absolute path of its entry file, Go package or executable. */
  readonly path: string;
  /** Null for `--bin`, whose language does not matter. */
  readonly language: Language | null;
  /** A snapshot of the inputs that were built. Null if we do not store this program's passing results. */
  readonly inputs: InputSnapshot | null;
}

/**
 * @param store - the absolute path of the store for passing results, or null if they are not stored
 * @throws {OptionError} if the build fails, or the program does not exist
 */
export async function resolveProgram(
  chosen: ChosenProgram,
  store: string | null,
  context: Surroundings & SnapshotContext,
  supervise: SuperviseBuild,
): Promise<BuiltProgram> {
  const { directory } = context;
  // A variable that is not set is a mistake in the command. Report it now, before it can fail a part.
  expandSettings(chosen.subject);
  const isSolution = chosen.origin === "solutions";
  const takeSnapshot = async () =>
    store === null || isSolution ? null : snapshotInputs(chosen.subject, store, context);

  // Restore the library before the snapshot, because the installed packages affect which files are inputs.
  restoreLibrary(resolve(directory, chosen.subject.file));
  const beforeBuild = await takeSnapshot();
  const subject = await buildProgram(chosen, directory, supervise);

  // Do not validate a bundled solution yet, so that a broken one fails only its own parts.
  const path = isSolution ? resolve(directory, subject.file) : await resolveSubjectPath(subject, directory);
  const program = createProgram(subject, context);
  const language = subject.kind === "module" ? detectLanguage(path) : null;
  const isBuiltByLoading = language?.compilation === "project";
  if (isBuiltByLoading) await supervise(program.load).catch(ignoreRealTimeNeed);

  let inputs = beforeBuild;
  if (beforeBuild !== null && (subject.build !== undefined || isBuiltByLoading)) {
    // Snapshot again, because a build may add inputs such as a lockfile. If a file was edited meanwhile, drop
    // the digest, since we cannot tell which version was built.
    const wasEdited = !isUnedited(beforeBuild);
    inputs = await takeSnapshot();
    if (inputs !== null && wasEdited) inputs = { ...inputs, digest: null };
  }
  return { ...chosen, ...program, path, language, inputs };
}

/**
 * Ignores a "needs real time" error. `load` will throw it again for the next caller, which can then move the
 * run to real time.
 */
function ignoreRealTimeNeed(error: unknown): void {
  if (!needsRealTime(error)) throw error;
}

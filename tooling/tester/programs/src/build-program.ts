/** Builds a program. Only the user's own `--build` goes through a shell. */
import type { Subject } from "@gossip-glomers/engine";
import { type BuildControls, runBuild } from "@gossip-glomers/host/build/run-build";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import { runCargoBuild } from "@gossip-glomers/rust/cargo/build-executable";
import type { ChosenProgram } from "./find/choose-program.ts";
import { findPathError } from "./find/config/entry-path.ts";

/** Calls `build` with its controls. The caller of a build supplies this, to show progress and to cancel. */
export type SuperviseBuild = <Result>(build: (controls: BuildControls) => Promise<Result>) => Promise<Result>;

/**
 * Builds the program, and returns the subject to start. For Rust, uses the executable path that Cargo
 * reports, because it is configurable.
 *
 * @throws {OptionError} with the build's output, if it fails
 */
export async function buildProgram(
  program: ChosenProgram,
  directory: string,
  supervise: SuperviseBuild,
): Promise<Subject> {
  const subject = await buildSubject(program, directory, supervise);
  const error = findPathError(program, directory);
  if (error !== null) throw error;
  return subject;
}

async function buildSubject(
  { subject, build }: ChosenProgram,
  directory: string,
  supervise: SuperviseBuild,
): Promise<Subject> {
  const command = subject.build;
  if (command === undefined) return subject;
  if (build?.cargoBinary === undefined) {
    await supervise((controls) => runBuild(command, build, controls));
    return subject;
  }
  const executable = await supervise((controls) => runCargoBuild(command, build, controls));
  return { ...subject, file: displayPath(executable, directory) };
}

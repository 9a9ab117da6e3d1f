/** Builds a Cargo binary for `--module`. One build serves both clocks. */
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { basename, resolve } from "node:path";
import { findRealTimeNeed, type RealTimeNeed, type Subject } from "@gossip-glomers/engine";
import { loadRustBuild, type RustBuild } from "@gossip-glomers/guests/node";
import { isWithin } from "../files/project-files.ts";
import { type Build, formatBuild } from "../find/discovery/candidate.ts";
import { type BuildControls, runCargoBuild } from "../run-build.ts";
import type { CargoBinary } from "./crate.ts";
import { planGuestBuild, planPlainBuild, planProcessLaunch } from "./plan-build.ts";
import { claimTargetFolder, keepVersion, locateTargetFolder } from "./target-folder.ts";

/** @throws {OptionError} with the compiler's errors */
export async function buildCargoGuest(binary: CargoBinary, controls: BuildControls): Promise<RustBuild> {
  claimTargetFolder(binary);
  const executable = await runCargo(binary, planGuestBuild(binary, controls.directory), controls);
  const root = binary.workspace;
  const target = realpathSync(locateTargetFolder(binary));
  const isAuthors = (path: string): boolean =>
    path.endsWith(".rs") && basename(path) !== "build.rs" && !isWithin(realpathSync(path), target);
  const sourcePaths = readDependencies(`${executable}.d`, root).filter(existsSync).filter(isAuthors);
  return { executable: keepVersion(binary, executable), root, sourcePaths };
}

/**
 * Returns the executable for a run that moves to real time, with the command that builds it.
 *
 * @throws {OptionError} with the compiler's errors
 */
export async function buildCargoProcess(
  binary: CargoBinary,
  directory: string,
): Promise<Required<Pick<Subject, "file" | "build">>> {
  const hasGuestBuild = (await findToolchainNeed(binary)) === null;
  const build = hasGuestBuild
    ? planGuestBuild(binary, directory)
    : planProcessLaunch(binary, directory).build;
  return { file: await runCargo(binary, build, { directory, env: process.env }), build: formatBuild(build) };
}

/** Says why virtual time cannot run the binary on this machine, as far as that is known without a build. */
export async function findToolchainNeed({ folder }: CargoBinary): Promise<RealTimeNeed | null> {
  const { findToolchain } = await loadRustBuild();
  try {
    await findToolchain(folder);
    return null;
  } catch (error) {
    const need = findRealTimeNeed(error);
    if (need === undefined) throw error;
    return need;
  }
}

function runCargo(binary: CargoBinary, build: Build, controls: BuildControls): Promise<string> {
  return runCargoBuild(formatBuild(planPlainBuild(binary, controls.directory)), build, controls);
}

/**
 * Reads Cargo's "dep-info" file, which is a rule for Make. It lists the files of the local packages that went into the
 * binary, and none of a registry's.
 */
function readDependencies(path: string, root: string): readonly string[] {
  const rule = existsSync(path) ? readFileSync(path, "utf8") : "";
  const [_target, ...files] = rule.trim().split(/(?<!\\) /);
  return files.map((file) => resolve(root, file.replaceAll("\\ ", " ")));
}

/** Builds a Cargo binary for `--module`. Real and virtual time usually share the compiled dependencies. */
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { basename, resolve } from "node:path";
import { findRealTimeNeed, type RealTimeNeed, type Subject } from "@gossip-glomers/engine";
import { type Build, formatBuild } from "@gossip-glomers/host/build/launch";
import type { BuildControls } from "@gossip-glomers/host/build/run-build";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { createUnsupportedError } from "@gossip-glomers/host/unsupported";
import type { RustBuild } from "../build/describe-program.ts";
import { runCargoBuild } from "./build-executable.ts";
import type { CargoBinary } from "./crate.ts";
import { planPlainBuild, planProcessLaunch, planVirtualBuild } from "./plan-build.ts";
import { claimTargetFolder, keepVersion, locateTargetFolder } from "./target-folder.ts";
import { writeWrapper } from "./wrapper.ts";

/** Matches a compile error in the source, which rustc follows with a file and line. */
const ERROR_IN_CODE = /^error.*\n +--> /m;

/**
 * @param hookFlags - rustc flags for the workspace's crates. A failed build is retried without them.
 * @throws {OptionError} with the compiler's errors
 * @throws {NeedsRealTime} if only the user's normal build succeeds
 */
export async function buildForVirtualTime(
  binary: CargoBinary,
  hookFlags: readonly string[] | null,
  controls: BuildControls,
): Promise<RustBuild> {
  try {
    const built = await runVirtualBuild(binary, hookFlags, controls);
    return { ...built, executable: keepVersion(binary, built.executable) };
  } catch (error) {
    if (!(error instanceof Error) || controls.signal?.aborted || ERROR_IN_CODE.test(error.message))
      throw error;
    if (hookFlags !== null) return buildForVirtualTime(binary, null, controls);
    // Try the user's normal build, because our settings or target folder may have caused the failure. For
    // example, a build script may expect `target/`, or our cache may be full.
    await runCargo(binary, planProcessLaunch(binary, controls.directory).build, controls);
    const cause = /^error.*/m.exec(error.message)?.[0] ?? error.message.split("\n")[0];
    throw createUnsupportedError(`The program builds as usual, but not for virtual time (${cause}).`);
  }
}

/**
 * Returns the executable and build command for a run that moves to real time. Omits the hooks, which would
 * slow the program.
 *
 * @throws {OptionError} with the compiler's errors
 */
export async function buildCargoProcess(
  binary: CargoBinary,
  directory: string,
): Promise<Required<Pick<Subject, "file" | "build">>> {
  const controls = { directory, env: process.env };
  const isSupported = (await findToolchainNeed(binary)) === null;
  // Ignore a failure here. The normal build below either succeeds or reports the error.
  const virtualBuild = isSupported ? await runVirtualBuild(binary, null, controls).catch(() => null) : null;
  if (virtualBuild !== null && !dependsOnLocation(virtualBuild))
    return { file: virtualBuild.executable, build: formatBuild(planVirtualBuild(binary, directory)) };
  const { build } = planProcessLaunch(binary, directory);
  return { file: await runCargo(binary, build, controls), build: formatBuild(build) };
}

async function runVirtualBuild(
  binary: CargoBinary,
  hookFlags: readonly string[] | null,
  controls: BuildControls,
): Promise<RustBuild> {
  claimTargetFolder(binary);
  const env = { ...controls.env };
  if (hookFlags !== null) env.RUSTC_WORKSPACE_WRAPPER = writeWrapper(binary, hookFlags, controls.env);
  const executable = await runCargo(binary, planVirtualBuild(binary, controls.directory), {
    ...controls,
    env,
  });
  const root = binary.workspace;
  const target = realpathSync(locateTargetFolder(binary));
  const isUserCode = (path: string): boolean =>
    path.endsWith(".rs") && basename(path) !== "build.rs" && !isWithin(realpathSync(path), target);
  const sourcePaths = readDependencies(`${executable}.d`, root).filter(existsSync).filter(isUserCode);
  return { executable, root, sourcePaths };
}

/**
 * Whether the program may break if its executable moves. A program may locate project files through
 * `current_exe`, because a node's working directory does not contain them.
 */
function dependsOnLocation({ sourcePaths }: RustBuild): boolean {
  return sourcePaths.some((path) => readFileSync(path, "utf8").includes("current_exe"));
}

/**
 * Checks the toolchain without building. Returns the reason if it does not support virtual time, and
 * otherwise null.
 */
export async function findToolchainNeed({ folder }: CargoBinary): Promise<RealTimeNeed | null> {
  const { findToolchain } = await import("../build/build.ts");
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
 * Returns the files listed in Cargo's "dep-info" file, which uses Makefile syntax. These are the binary's
 * sources from local packages, excluding registry dependencies.
 */
function readDependencies(path: string, root: string): readonly string[] {
  const rule = existsSync(path) ? readFileSync(path, "utf8") : "";
  const [_target, ...files] = rule.trim().split(/(?<!\\) /);
  return files.map((file) => resolve(root, file.replaceAll("\\ ", " ")));
}

/** Plans Cargo's commands. They run in the crate's folder, where Cargo finds its toolchain and `.cargo/config.toml`. */
import { existsSync } from "node:fs";
import { join, relative } from "node:path";
import { type Build, createSourceLaunch, type Launch } from "../find/discovery/candidate.ts";
import type { CargoBinary } from "./crate.ts";
import { locateTargetFolder } from "./target-folder.ts";

/**
 * Virtual time needs lines for its reports, and the names of std's functions to tell what a thread waits for.
 * With `incremental`, a small edit does not optimize the generic code of the dependencies again.
 * None of these changes what a program computes.
 */
const GUEST_SETTINGS = ["debug=1", 'split-debuginfo="off"', "strip=false", "lto=false", "incremental=true"];

/** Plans the build for real time. It shares the owner's target folder, and the dependencies compiled there. */
export function planProcessLaunch(
  binary: CargoBinary,
  directory: string,
): Launch & { readonly build: Build } {
  const isDebug = usesDebugProfile(binary);
  // Line numbers trace a panic to the node's code. Asked of every package, they would recompile the dependencies.
  const release = ["--release", "--config", `profile.release.package.${binary.crate}.debug=1`];
  const usualPath = join(binary.workspace, "target", isDebug ? "debug" : "release", binary.name);
  const build = planBuild(binary, isDebug ? [] : release, directory);
  const launch = createSourceLaunch(relative(directory, binary.entry), relative(directory, usualPath), build);
  return { ...launch, build };
}

/** Plans the owner's own command, which prints the same errors as ours. */
export function planPlainBuild(binary: CargoBinary, directory: string): Build {
  return planBuild(binary, usesDebugProfile(binary) ? [] : ["--release"], directory);
}

/** Plans the build for virtual time. It has a target folder of its own, since its settings differ from the owner's. */
export function planGuestBuild(binary: CargoBinary, directory: string): Build {
  const plain = planPlainBuild(binary, directory);
  const profile = usesDebugProfile(binary) ? "dev" : "release";
  const settings = GUEST_SETTINGS.map((setting) => `--config=profile.${profile}.${setting}`);
  const target = locateTargetFolder(binary);
  // In a `build-dir` that several projects share, Cargo may take another crate of the same name for this one.
  const folders = [`--target-dir=${target}`, `--config=build.build-dir=${JSON.stringify(target)}`];
  return { ...plain, words: [...plain.words, ...folders, ...settings] };
}

function planBuild({ name, folder }: CargoBinary, options: readonly string[], directory: string): Build {
  const words = ["cargo", "build", ...options, `--bin=${name}`];
  return { words, folder: relative(directory, folder) || ".", cargoBinary: name };
}

/**
 * An owner who has only a debug build gets that profile, in both clocks. A release build of ours counts too, or the
 * owner's first `cargo test` would change the profile, and with it the checks for overflow.
 */
function usesDebugProfile(binary: CargoBinary): boolean {
  const ownTarget = join(binary.workspace, "target");
  const hasRelease = [ownTarget, locateTargetFolder(binary)].some((target) =>
    existsSync(join(target, "release")),
  );
  return existsSync(join(ownTarget, "debug")) && !hasRelease;
}

/** Plans Cargo's commands. They run in the crate's folder, where Cargo finds its toolchain and `.cargo/config.toml`. */
import { existsSync } from "node:fs";
import { join, relative } from "node:path";
import { type Build, createSourceLaunch, type Launch } from "@gossip-glomers/host/build/launch";
import type { CargoBinary } from "./crate.ts";
import { locateTargetFolder } from "./target-folder.ts";

/**
 * Virtual time needs line numbers for reports, and std's symbol names to tell what a thread is waiting for.
 * `incremental` avoids reoptimizing the dependencies' generic code after a small edit. None of these settings
 * changes the program's behaviour.
 */
const VIRTUAL_SETTINGS = ["debug=1", 'split-debuginfo="off"', "strip=false", "lto=false", "incremental=true"];

/** Plans the real-time build, which reuses the user's target folder and compiled dependencies. */
export function planProcessLaunch(
  binary: CargoBinary,
  directory: string,
): Launch & { readonly build: Build } {
  const isDebug = usesDebugProfile(binary);
  // Add line numbers for panics, but only to the node's crate, so that dependencies are not recompiled.
  const release = ["--release", "--config", `profile.release.package.${binary.crate}.debug=1`];
  const usualPath = join(binary.workspace, "target", isDebug ? "debug" : "release", binary.name);
  const build = planBuild(binary, isDebug ? [] : release, directory);
  const launch = createSourceLaunch(relative(directory, binary.entry), relative(directory, usualPath), build);
  return { ...launch, build };
}

/** Plans a plain `cargo build` that a user could type. It prints the same errors as our customized builds. */
export function planPlainBuild(binary: CargoBinary, directory: string): Build {
  return planBuild(binary, usesDebugProfile(binary) ? [] : ["--release"], directory);
}

/**
 * Plans the virtual-time build. It uses a separate target folder, because its settings differ from the
 * user's.
 */
export function planVirtualBuild(binary: CargoBinary, directory: string): Build {
  const plain = planPlainBuild(binary, directory);
  const profile = usesDebugProfile(binary) ? "dev" : "release";
  const settings = VIRTUAL_SETTINGS.map((setting) => `--config=profile.${profile}.${setting}`);
  const target = locateTargetFolder(binary);
  // Override `build-dir` too. If projects share one, Cargo may confuse crates with the same name.
  const folders = [`--target-dir=${target}`, `--config=build.build-dir=${JSON.stringify(target)}`];
  return { ...plain, words: [...plain.words, ...folders, ...settings] };
}

function planBuild({ name, folder }: CargoBinary, options: readonly string[], directory: string): Build {
  const words = ["cargo", "build", ...options, `--bin=${name}`];
  return { words, folder: relative(directory, folder) || ".", cargoBinary: name };
}

/**
 * Whether to use the debug profile, in both real and virtual time. We do so if the project has a debug build
 * and no release build.
 *
 * We also look for a release build in glomers' own target folder. Otherwise the user's first `cargo test`
 * would create a debug build, and we would switch profiles and enable overflow checks.
 */
function usesDebugProfile(binary: CargoBinary): boolean {
  const ownTarget = join(binary.workspace, "target");
  const hasRelease = [ownTarget, locateTargetFolder(binary)].some((target) =>
    existsSync(join(target, "release")),
  );
  return existsSync(join(ownTarget, "debug")) && !hasRelease;
}

/**
 * Writes a rustc wrapper script that adds flags for the workspace's crates. Setting `RUSTFLAGS` would
 * override the user's flags, and affect dependencies too. Generic and inlined code from dependencies still
 * gets hooks, because it is compiled as part of the workspace's crates.
 */

import { hash } from "node:crypto";
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { isCached } from "@gossip-glomers/host/build/build-cache";
import { readProgramFile } from "@gossip-glomers/host/files/read-sources";
import { listAncestors, writeAtomically } from "@gossip-glomers/trace/file-system";
import { parse } from "smol-toml";
import type { CargoBinary, Table } from "./crate.ts";
import { locateTargetFolder } from "./target-folder.ts";

/** If a folder has both, Cargo reads the first. */
const CONFIG_NAMES = ["config", "config.toml"];

/** Returns the value for `RUSTC_WORKSPACE_WRAPPER`. Cargo caches builds separately for each wrapper path. */
export function writeWrapper(
  binary: Pick<CargoBinary, "folder" | "workspace">,
  flags: readonly string[],
  env: NodeJS.ProcessEnv,
): string {
  const userWrapper = findUserWrapper(binary.folder, env);
  const words = [...(userWrapper === "" ? [] : [quote(userWrapper)]), '"$@"', ...flags.map(quote)];
  // Use bash, because dash drops variables with a hyphen or dot in their name, which `env!` may read.
  const script = `#!/usr/bin/env bash\nexec ${words.join(" ")}\n`;
  const key = hash("sha256", script).slice(0, 12);
  const path = join(locateTargetFolder(binary), `rustc-wrapper-${key}`);
  if (!isCached(path)) writeAtomically(path, script, 0o755);
  return path;
}

/**
 * Returns the user's workspace wrapper, or "" if none is set. The lookup follows "Configuration" in The Cargo
 * Book. We ignore `RUSTC_WRAPPER` (such as sccache), because Cargo applies it in addition to our wrapper.
 */
export function findUserWrapper(folder: string, env: NodeJS.ProcessEnv): string {
  const variable = env.RUSTC_WORKSPACE_WRAPPER ?? env.CARGO_BUILD_RUSTC_WORKSPACE_WRAPPER;
  if (variable !== undefined) return resolveProgram(folder, variable);
  const home = env.CARGO_HOME ?? join(homedir(), ".cargo");
  for (const cargoFolder of [...listAncestors(folder).map((parent) => join(parent, ".cargo")), home]) {
    const { "rustc-workspace-wrapper": configured }: Table = Object(readConfig(cargoFolder).build);
    if (typeof configured === "string") return resolveProgram(dirname(cargoFolder), configured);
  }
  return "";
}

/** Treats an invalid file as empty, and leaves it to Cargo to report the syntax error. */
function readConfig(cargoFolder: string): Table {
  const path = CONFIG_NAMES.map((name) => join(cargoFolder, name)).find(existsSync);
  try {
    return path === undefined ? {} : parse(readProgramFile(path));
  } catch {
    return {};
  }
}

/** A name without a slash is looked up on the `PATH`. */
function resolveProgram(base: string, program: string): string {
  return program.includes("/") ? resolve(base, program) : program;
}

function quote(word: string): string {
  return `'${word.replaceAll("'", "'\\''")}'`;
}

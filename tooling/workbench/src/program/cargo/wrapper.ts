/**
 * Writes the script through which Cargo compiles the workspace's crates with further flags. `RUSTFLAGS` would replace
 * the owner's, and apply to the dependencies too.
 */
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { parse } from "smol-toml";
import { listAncestors } from "../../files.ts";
import type { CargoBinary, Table } from "./crate.ts";
import { locateTargetFolder, writeAtomically } from "./target-folder.ts";

/** If a folder has both, Cargo reads the first. */
const CONFIG_NAMES = ["config", "config.toml"];

/** Returns the value for `RUSTC_WORKSPACE_WRAPPER`. Cargo keeps apart what it has compiled through each path. */
export function writeWrapper(
  binary: Pick<CargoBinary, "folder" | "workspace">,
  flags: readonly string[],
  env: NodeJS.ProcessEnv,
): string {
  const owners = findOwnersWrapper(binary.folder, env);
  const words = [...(owners === "" ? [] : [quote(owners)]), '"$@"', ...flags.map(quote)];
  // dash would drop each variable whose name has a hyphen or a dot, which `env!` may read.
  const script = `#!/usr/bin/env bash\nexec ${words.join(" ")}\n`;
  const key = createHash("sha256").update(script).digest("hex").slice(0, 12);
  const path = join(locateTargetFolder(binary), `rustc-wrapper-${key}`);
  if (!existsSync(path)) writeAtomically(path, script, 0o755);
  return path;
}

/**
 * Returns the wrapper that ours replaces, or "", by the rules in "Configuration" of The Cargo Book. Cargo itself puts
 * a `RUSTC_WRAPPER`, such as sccache, around ours.
 */
export function findOwnersWrapper(folder: string, env: NodeJS.ProcessEnv): string {
  const variable = env.RUSTC_WORKSPACE_WRAPPER ?? env.CARGO_BUILD_RUSTC_WORKSPACE_WRAPPER;
  if (variable !== undefined) return resolveProgram(folder, variable);
  const home = env.CARGO_HOME ?? join(homedir(), ".cargo");
  for (const cargoFolder of [...listAncestors(folder).map((parent) => join(parent, ".cargo")), home]) {
    const { "rustc-workspace-wrapper": configured }: Table = Object(readConfig(cargoFolder).build);
    if (typeof configured === "string") return resolveProgram(dirname(cargoFolder), configured);
  }
  return "";
}

/** Cargo explains a syntax error best, so a damaged file only sets nothing. */
function readConfig(cargoFolder: string): Table {
  const path = CONFIG_NAMES.map((name) => join(cargoFolder, name)).find(existsSync);
  try {
    return path === undefined ? {} : parse(readFileSync(path, "utf8"));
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

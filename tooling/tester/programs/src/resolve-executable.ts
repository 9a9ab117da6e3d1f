/** Resolves a value of `--bin`, which is a file or a command line. */

import { existsSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import type { Subject } from "@gossip-glomers/engine";
import { findOnPath, isCommandLine, parseCommandLine } from "@gossip-glomers/host/build/command-line";
import type { Executable } from "@gossip-glomers/host/build/executable";
import { expandReferences, expandSettings } from "@gossip-glomers/host/build/expand-references";
import { createInvalidOptionError } from "@gossip-glomers/host/build/invalid-option";
import { resolveProgram as checkExecutable } from "@gossip-glomers/simulator/node";

/** @throws {OptionError} with a remedy, if the file or the command line cannot be started */
export async function resolveExecutable(
  subject: Pick<Subject, "file" | "args" | "env">,
  directory: string,
): Promise<Executable> {
  const { file, args, env } = expandSettings(subject);
  if (!isCommandLine({ kind: "bin", file }, directory))
    return { file: await resolveBin(file, directory), args, ...(env && { env }) };
  try {
    const command = parseCommandLine(expandReferences(file), directory);
    await checkExecutable(command.file);
    return { file: command.file, args: [...command.args, ...args], cwd: directory, ...(env && { env }) };
  } catch (error) {
    throw createInvalidOptionError("--bin", file, error instanceof Error ? error.message : String(error));
  }
}

/**
 * Returns the program's absolute path. A relative one would not work, because nodes run in the temporary
 * directory (MAELSTROM.md section 3).
 *
 * @throws {OptionError} with a remedy, if the program cannot be started
 */
export async function resolveBin(file: string, directory: string): Promise<string> {
  const localPath = resolve(directory, file);
  try {
    const installedPath = existsSync(localPath) ? null : findInstalledSolution(file, directory);
    const program = await checkExecutable(installedPath ?? localPath);
    return program.path;
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    const advice = existsSync(localPath) ? null : adviseOnMissingFile(file, directory);
    throw createInvalidOptionError("--bin", file, advice === null ? reason : `${reason}; ${advice}`);
  }
}

/** Only this project's own programs, such as `glomers-echo`, are looked up on the PATH. */
function findInstalledSolution(name: string, directory: string): string | null {
  return /^glomers-[a-z-]+$/.test(name) ? findOnPath(name, directory) : null;
}

function adviseOnMissingFile(file: string, directory: string): string | null {
  return adviseOnCargoBuild(file, directory) ?? adviseOnCommandLine(file, directory);
}

/** Tells the user to run `cargo build` if `target/release/NAME` is missing. */
function adviseOnCargoBuild(file: string, directory: string): string | null {
  const profileFolder = dirname(resolve(directory, file));
  const profile = basename(profileFolder);
  const targetFolder = dirname(profileFolder);
  const isCargoPath = basename(targetFolder) === "target" && (profile === "release" || profile === "debug");
  const project = dirname(targetFolder);
  if (!isCargoPath || !existsSync(join(project, "Cargo.toml"))) return null;
  const command = profile === "release" ? "cargo build --release" : "cargo build";
  const place = relative(directory, project);
  return `glomers builds Rust only in its own cache, so run ${command}${place === "" ? "" : ` in ${place}`}`;
}

/** Advises on `--bin python3 -- echo.py`, which fails because a single word is treated as a path. */
function adviseOnCommandLine(file: string, directory: string): string | null {
  if (file.includes("/") || findOnPath(file, directory) === null) return null;
  return `to start the ${file} on your PATH, quote it together with its arguments: --bin "${file} FILE"`;
}

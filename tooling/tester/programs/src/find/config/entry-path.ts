/** Builds the error for a `glomers.json` entry whose program is missing. The other entries still run. */
import { existsSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import type { OptionError } from "@gossip-glomers/engine";
import { findOnPath, isCommandLine } from "@gossip-glomers/host/build/command-line";
import { listEntries } from "@gossip-glomers/host/files/project-files";
import type { ChosenProgram } from "../choose-program.ts";
import { createConfigError, findNearestWord } from "./config.ts";

/** Call this after the program's build. */
export function findPathError({ entry, configLine }: ChosenProgram, directory: string): OptionError | null {
  const { kind, file, build } = entry;
  if (configLine === undefined || existsSync(resolve(directory, file))) return null;
  const isCommand =
    isCommandLine(entry, directory) || (kind === "bin" && findOnPath(file, directory) !== null);
  if (isCommand) return null;
  const problem = `${JSON.stringify(file)} does not exist${build === undefined ? "" : " after the build"}.`;
  if (/^[a-z]:\//i.test(file))
    return createConfigError(configLine, `${problem} Give its path from this folder, without a drive.`);
  const nearest = findNearestPath(file, directory);
  return createConfigError(
    configLine,
    nearest === null ? problem : `${problem} Did you mean ${JSON.stringify(nearest)}?`,
  );
}

function findNearestPath(path: string, directory: string): string | null {
  if (existsSync(resolve(directory, path))) return path;
  const folder = findNearestPath(dirname(path), directory);
  if (folder === null) return null;
  const names = listEntries(resolve(directory, folder)).map(({ name }) => name);
  const name = findNearestWord(basename(path), names);
  return name === undefined ? null : join(folder, name);
}

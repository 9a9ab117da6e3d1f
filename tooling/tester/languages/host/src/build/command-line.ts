/**
 * `--bin` also accepts a command line, such as `python3 main.py`. It is split using shell rules, but runs
 * without a shell.
 */
import { existsSync } from "node:fs";
import { delimiter, resolve } from "node:path";
import { InvalidValue, OptionError, type Subject, splitShellWords } from "@gossip-glomers/engine";
import { hasExecuteBit } from "@gossip-glomers/trace/file-system";
import { isFile } from "@gossip-glomers/trace/store";

/**
 * Whether `--bin` is a command line. An existing file takes precedence, as in Maelstrom. A single word is
 * always treated as a file. Otherwise `--bin node` or `--bin echo` would start a system program if the user
 * had not built theirs yet.
 */
export function isCommandLine({ kind, file }: Pick<Subject, "kind" | "file">, directory: string): boolean {
  return kind === "bin" && /\S\s+\S/.test(file) && !existsSync(resolve(directory, file));
}

const SHELL_SYNTAX = /^(&&?|\|\|?|;|\d?[<>].*)$/;

/**
 * Returns the absolute path of the command's program, and its arguments.
 *
 * @throws {InvalidValue} if the line needs a shell, or its program is not on the PATH
 */
export function parseCommandLine(line: string, directory: string): { file: string; args: readonly string[] } {
  const [name = "", ...args] = splitShellWords(line);
  const shellWord = /^\w+=/.test(name) ? name : args.find((word) => SHELL_SYNTAX.test(word));
  if (shellWord !== undefined) {
    throw new InvalidValue(
      `Must be a single command, but ${shellWord} needs a shell. Give a build to --build, or write sh -c '…'`,
    );
  }
  const file = name.includes("/") ? resolve(directory, name) : findOnPath(name, directory);
  if (file !== null) return { file, args };
  rejectFailedSearchOnWindows(name);
  throw new InvalidValue(
    `Must be a file or a command, but there is no such file, and ${name} is not on the PATH`,
  );
}

export function findOnPath(name: string, directory: string): string | null {
  const folders = (process.env.PATH ?? "").split(delimiter);
  return folders.map((folder) => resolve(directory, folder, name)).find(hasExecuteBit) ?? null;
}

/** Returns the absolute paths of the files that a command line names, such as its script or its jar. */
export function listNamedFiles(line: string, directory: string): readonly string[] {
  const paths = splitShellWords(line).map((word) => resolve(directory, word));
  return paths.filter(isFile);
}

/**
 * Call this when a program was not found. The search relies on execute bits and forward slashes, so on Windows its
 * failure does not mean that the program is missing.
 */
export function rejectFailedSearchOnWindows(program: string): void {
  if (process.platform !== "win32") return;
  throw new OptionError(`glomers cannot find ${program} on Windows. Run this command in WSL.`);
}

/**
 * The command that starts this copy of `glomers` from the user's working directory. Every command that we
 * print begins with it, so that it can be pasted. In order of preference:
 *
 * - `glomers`, if it is on the PATH;
 * - `./glomers`, in the root of a clone, where npx would take seconds to install the clone into its cache;
 * - `npx glomers`, if the project has it installed;
 * - `npx SPEC`, if npx fetched it, for example from a git URL;
 * - `node …/bin.js`, which always works.
 *
 * A candidate counts only if it resolves to the running script, because another `glomers` may be older.
 */

import { existsSync, readFileSync, realpathSync } from "node:fs";
import { delimiter, dirname, join, relative, resolve } from "node:path";
import { findRepeatSubcommand, shellQuote, splitShellWords } from "@gossip-glomers/engine/data";
import { listAncestors } from "../files.ts";

let cliName = "glomers";

export function getCliName(): string {
  return cliName;
}

/** Is called once, at startup. */
export function setCliName(name: string): void {
  cliName = name;
}

/** Replaces `glomers` in the usage line and the examples of a help text. */
export function applyCliName(help: string): string {
  return help.replace(/^(Usage: | {2}|Run )glomers /gm, `$1${cliName} `);
}

/** Makes a run's stored command start this copy. The one that stored it may be too old for its new options. */
export function startWithThisCopy(command: string): string {
  const words = splitShellWords(command);
  const subcommand = findRepeatSubcommand(words);
  if (subcommand < 0) return command;
  return [cliName, ...words.slice(subcommand).map(shellQuote)].join(" ");
}

/**
 * @param entryPoint - the real path of the running script
 * @param directory - the working directory
 * @param searchPath - the value of PATH
 */
export function detectCliName(entryPoint: string, directory: string, searchPath: string): string {
  // npx and pnpm add the project's bins to the PATH of their children. The user's shell does not have them.
  const shellFolders = searchPath
    .split(delimiter)
    .filter((folder) => !/node_modules[\\/]\.bin|node-gyp-bin/.test(folder));
  if (shellFolders.some((folder) => resolvesTo(join(folder, "glomers"), entryPoint))) return "glomers";

  if (resolvesTo(join(directory, "glomers"), entryPoint)) return "./glomers";

  // npx takes the nearest bin, in the working directory or above it.
  const projectBin = listAncestors(directory)
    .map((folder) => join(folder, "node_modules", ".bin", "glomers"))
    .find((bin) => existsSync(bin));
  if (projectBin !== undefined && resolvesTo(projectBin, entryPoint)) return "npx glomers";

  const spec = findNpxSpec(entryPoint);
  if (spec !== null) return `npx ${shellQuote(spec)}`;

  const relativePath = relative(directory, entryPoint);
  const isFarAway = relativePath.startsWith(join("..", ".."));
  return `node ${shellQuote(isFarAway ? entryPoint : relativePath)}`;
}

/** Whether `bin` is a link to the script, or one of the shell shims that pnpm and Yarn write instead. */
function resolvesTo(bin: string, entryPoint: string): boolean {
  try {
    if (realpathSync(bin) === entryPoint) return true;
    const shim = /^# cmd-shim-target=(.+)$|"\$basedir\/([^"]+\.js)"/m.exec(readOrEmpty(bin));
    const target = shim?.[1] ?? shim?.[2];
    return target !== undefined && realpathSync(resolve(dirname(bin), target)) === entryPoint;
  } catch {
    return false;
  }
}

/** npx installs into `_npx/<hash>`, and records the requested package in that folder's package.json. */
function findNpxSpec(entryPoint: string): string | null {
  const cache = /^.*[\\/]_npx[\\/][^\\/]+/.exec(entryPoint)?.[0];
  if (cache === undefined) return null;
  const manifest = readOrEmpty(join(cache, "package.json"));
  const quotedSpec = /"packages":\s*\[\s*("(?:[^"\\]|\\.)+")/.exec(manifest)?.[1];
  return quotedSpec === undefined ? null : String(JSON.parse(quotedSpec));
}

function readOrEmpty(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return "";
  }
}

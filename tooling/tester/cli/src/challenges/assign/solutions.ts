/**
 * Selects challenges by name, and finds their solutions on disk.
 *
 * We search the working directory and its parents. A workspace's `glomers.json` may name the solution
 * package; the default is `packages/<challenge>`. If we find no solutions, we use those bundled with
 * `glomers`. The CLI never imports a solution, so editing one solution cannot affect another's verdict.
 */

import { join, relative, resolve, sep } from "node:path";
import { PART_IDS, PARTS, type Part } from "@gossip-glomers/challenges";
import { OptionError } from "@gossip-glomers/engine";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import { readSource } from "@gossip-glomers/host/files/source-tree";
import { findMainModule } from "@gossip-glomers/javascript";
import {
  findBin,
  hasPartSettings,
  hasSeveralBins,
  isSolutionManifest,
} from "@gossip-glomers/javascript/package-manifest";
import { readManifest } from "@gossip-glomers/javascript/read-manifest";
import type { ChosenProgram, NoChoice } from "@gossip-glomers/programs/find/choose-program";
import { CONFIG_FILE, findEntry } from "@gossip-glomers/programs/find/config/config";
import { readConfig } from "@gossip-glomers/programs/find/config/read-config";
import { isInOurSolution } from "@gossip-glomers/programs/find/our-solutions";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { listAncestors } from "@gossip-glomers/trace/file-system";
import { isFile } from "@gossip-glomers/trace/store";
import type { Context } from "../../terminal/context.ts";

/**
 * Returns the ids of the named parts, in `PARTS` order. Returns all ids if there are no names.
 *
 * @throws {OptionError} if a name is unknown
 */
export function selectParts(names: readonly string[]): readonly string[] {
  const packages = [...new Set(PARTS.map(({ challenge }) => challenge))];
  const unknown = names.find((name) => !PARTS.some((part) => matchesName(part, name)));
  if (unknown !== undefined) {
    throw new OptionError(
      `Failed to validate part "${unknown}": Must be one of ${PART_IDS.join(", ")}, or of the packages ${packages.join(", ")}`,
    );
  }
  const selected = PARTS.filter(
    (part) => names.length === 0 || names.some((name) => matchesName(part, name)),
  );
  return selected.map(({ id }) => id);
}

/** Returns the parts that match a name, or an empty list for an unknown name. */
export function findChallenges(name: string): readonly Part[] {
  return PARTS.filter((part) => matchesName(part, name));
}

/** A name is an id, a number or a package. Both `5` and `kafka` match 5a, 5b, 5c and 5c+f. */
function matchesName({ id, challenge }: Part, name: string): boolean {
  const matchesNumber = /^\d+$/.test(name) && Number.parseInt(id, 10) === Number(name);
  return id === name || challenge === name || matchesNumber;
}

/**
 * Maps each part to its solution.
 *
 * @throws {OptionError} if a package.json is invalid, or if no challenge has a program. The latter usually
 * means a wrong working directory. Without the error, we would skip every challenge and exit with 0.
 */
export async function findSolutions(
  parts: readonly Part[],
  kind: "bin" | "module",
  { directory, installDirectory }: Pick<Context, "directory" | "installDirectory">,
): Promise<ReadonlyMap<Part, ChosenProgram | NoChoice>> {
  const root = usesShippedSolutions({ directory, installDirectory }) ? installDirectory : directory;
  const table = new Map<Part, ChosenProgram | NoChoice>();
  const missingReasons = new Set<string>();
  let hasProgram = false;
  for (const part of parts) {
    const lookup = await findProgram(part, kind, root);
    if ("missing" in lookup) {
      missingReasons.add(lookup.missing);
      table.set(part, { ranked: [], contenders: [], unsolvedReason: lookup.missing });
      continue;
    }
    hasProgram = true;
    const { file, args } = lookup;
    // Our targets were set on Maelstrom, which gives nodes no disk, and no challenge restarts a node. With a data
    // directory, the figures of a run in real time would depend on how long this machine takes to sync.
    const isDiskless = kind === "bin" && isInOurSolution(file);
    const subject = {
      kind,
      file: displayPath(file, directory),
      args,
      ...(isDiskless && { env: { GLOMERS_DATA_DIR: "" } }),
    };
    const program = { subject, entry: subject, build: null, origin: "solutions", guess: null } as const;
    table.set(part, program);
  }
  if (hasProgram) return table;
  throw new OptionError(
    `Nothing to run: ${[...missingReasons].join(", ")} (searched ${directory} and its parent folders).\n` +
      `Run this in a folder with packages/<challenge>/package.json that defines a ${kind}, and build it first. ` +
      `Or test a single program: ${getCliName()} test -w echo --bin FILE --node-count 1`,
  );
}

/** Whether the table holds solutions rather than the user's programs. A table never mixes the two. */
export function isSolutionTable(table: ReadonlyMap<Part, ChosenProgram | NoChoice>): boolean {
  return [...table.values()].some((choice) =>
    "subject" in choice ? choice.origin === "solutions" : choice.unsolvedReason !== undefined,
  );
}

/**
 * Whether to use the solutions bundled with glomers. They are never mixed with the user's solutions, so that
 * users cannot mistake our pass for theirs.
 */
export function usesShippedSolutions({
  directory,
  installDirectory,
}: Pick<Context, "directory" | "installDirectory">): boolean {
  return findWorkspace(directory) === null && findWorkspace(installDirectory) !== null;
}

/** Returns the nearest folder, at or above this one, that has a solution in `packages/`. */
export function findWorkspace(directory: string): string | null {
  const hasSolution = (folder: string): boolean =>
    PARTS.some(({ challenge }) => isFile(join(folder, "packages", challenge, "package.json")));
  return listAncestors(directory).find(hasSolution) ?? null;
}

/**
 * Whether the workspace's packages are solutions: either ours, or declared in `glomers.json`. The name
 * `packages/echo` alone is not enough.
 */
function hasSolutions(workspace: string): boolean {
  if (readConfig(workspace)?.isSolutions) return true;
  return PARTS.some(({ challenge }) =>
    isSolutionManifest(readSource({ root: workspace }, join("packages", challenge, "package.json"))),
  );
}

/**
 * Whether the folder is in a monorepo whose packages are not marked as solutions. We run those packages as
 * solutions only with `--solutions`.
 */
export function isInOwnMonorepo(directory: string): boolean {
  const root = findWorkspace(directory);
  return root !== null && !hasSolutions(root);
}

/** Returns the program file from the challenge's package.json, or null if it is missing or not built. */
export async function findPackageProgram(
  part: Part,
  kind: "bin" | "module",
  directory: string,
): Promise<string | null> {
  const lookup = await findProgram(part, kind, directory);
  return "missing" in lookup ? null : displayPath(lookup.file, directory);
}

/**
 * Whether the folder is the root of a solutions workspace, or is inside its `packages` or `tooling` folder.
 * Other folders do not count, because users may keep their own code in a clone of our repository.
 */
export function isInWorkspace(directory: string): boolean {
  const root = findWorkspace(directory);
  if (root === null || !hasSolutions(root)) return false;
  return ["", "packages", "tooling"].includes(relative(root, directory).split(sep)[0] ?? "");
}

/** Returns the line that says whose solutions are about to run. */
export function describeSolutions(context: Pick<Context, "directory" | "installDirectory">): string {
  if (usesShippedSolutions(context)) return "Program  the solutions that come with glomers (not your code)";
  const folder = join(findWorkspace(context.directory) ?? context.directory, "packages");
  return `Program  the solutions in the folder ${displayPath(folder, context.directory)}/`;
}

type ProgramLookup =
  { readonly file: string; readonly args: readonly string[] } | { readonly missing: string };

async function findProgram(
  { id, challenge }: Part,
  kind: "bin" | "module",
  root: string,
): Promise<ProgramLookup> {
  const workspace = findWorkspace(root) ?? root;
  const config = readConfig(workspace);
  const entry = config?.isSolutions ? findEntry(config, id)?.options : undefined;
  if (config?.isSolutions && entry === undefined) return { missing: `no entry in ${CONFIG_FILE}` };
  const name = entry?.file ?? `packages/${challenge}`;
  const folder = findPackageFolder(name, root);
  if (folder === null) return { missing: `no ${name}` };
  const manifestPath = join(folder, "package.json");
  const manifest = readManifest(manifestPath);
  // Ignoring the field would silently run the solution with the wrong arguments.
  if (hasPartSettings(manifest))
    throw new OptionError(
      `${manifestPath}: "glomers.rows" is not supported. Set "args" in ${CONFIG_FILE} instead`,
    );
  const target = kind === "bin" ? findBin(manifest) : ((await findMainModule(folder))?.path ?? null);
  if (target === null) {
    const isAmbiguous = kind === "bin" && hasSeveralBins(manifest);
    const problem = isAmbiguous ? "several bins, none of them named like the package" : `no ${kind}`;
    return { missing: `${name} has ${problem}` };
  }
  const file = resolve(folder, target);
  if (!isFile(file)) return { missing: `${name} is not built` };
  return { file, args: entry?.args ?? [] };
}

/** The nearest package wins, as in Node's search for `node_modules`. */
function findPackageFolder(name: string, directory: string): string | null {
  const candidates = listAncestors(directory).map((folder) => join(folder, name));
  return candidates.find((candidate) => isFile(join(candidate, "package.json"))) ?? null;
}

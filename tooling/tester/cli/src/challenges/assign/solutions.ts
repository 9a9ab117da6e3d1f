/**
 * Finds each part's solution on disk.
 *
 * We search the working directory and its parents. A workspace's `glomers.json` may name the solution
 * package; the default is `packages/<challenge>`. If we find no solutions, we use those bundled with
 * `glomers`. The CLI never imports a solution, so editing one solution cannot affect another's verdict.
 */

import { join, resolve } from "node:path";
import type { Part } from "@gossip-glomers/challenges";
import { OptionError } from "@gossip-glomers/engine";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import { findMainModule } from "@gossip-glomers/javascript";
import { findBin, hasPartSettings, hasSeveralBins } from "@gossip-glomers/javascript/package-manifest";
import { readManifest } from "@gossip-glomers/javascript/read-manifest";
import type { ChosenProgram, NoChoice } from "@gossip-glomers/programs/find/choose-program";
import { CONFIG_FILE, findEntry } from "@gossip-glomers/programs/find/config/config";
import { readConfig } from "@gossip-glomers/programs/find/config/read-config";
import { isInOurSolution } from "@gossip-glomers/programs/find/our-solutions";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { listAncestors } from "@gossip-glomers/trace/file-system";
import { isFile } from "@gossip-glomers/trace/store";
import type { Context } from "../../terminal/context.ts";
import { findWorkspace, usesShippedSolutions } from "./workspace.ts";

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
    // Disable our solutions' data directory in real time, or their figures would depend on how long this
    // machine takes to sync. Our targets were set on Maelstrom, which gives nodes no disk, and no challenge
    // restarts a node.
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

/** Returns the program file from the challenge's package.json, or null if it is missing or not built. */
export async function findPackageProgram(
  part: Part,
  kind: "bin" | "module",
  directory: string,
): Promise<string | null> {
  const lookup = await findProgram(part, kind, directory);
  return "missing" in lookup ? null : displayPath(lookup.file, directory);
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

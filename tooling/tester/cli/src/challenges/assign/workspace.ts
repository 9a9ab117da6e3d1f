/**
 * Detects a *workspace*: a monorepo with one package per challenge, such as `packages/echo`. Our repository
 * is one, and so is the installed `glomers` package. A user's monorepo may have the same layout.
 */
import { join, relative, sep } from "node:path";
import { PARTS } from "@gossip-glomers/challenges";
import { readSource } from "@gossip-glomers/host/files/source-tree";
import { isSolutionManifest } from "@gossip-glomers/javascript/package-manifest";
import { readConfig } from "@gossip-glomers/programs/find/config/read-config";
import { listAncestors } from "@gossip-glomers/trace/file-system";
import { isFile } from "@gossip-glomers/trace/store";
import type { Context } from "../../terminal/context.ts";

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

/**
 * Whether the folder is the root of a solutions workspace, or is inside its `packages` or `tooling` folder.
 * Other folders do not count, because users may keep their own code in a clone of our repository.
 */
export function isInWorkspace(directory: string): boolean {
  const root = findWorkspace(directory);
  if (root === null || !hasSolutions(root)) return false;
  return ["", "packages", "tooling"].includes(relative(root, directory).split(sep)[0] ?? "");
}

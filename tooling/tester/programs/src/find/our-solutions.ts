/** Tells the solutions of this project from a user's programs. */
import { existsSync, realpathSync } from "node:fs";
import { join, relative } from "node:path";
import { PARTS } from "@gossip-glomers/challenges";
import { readSource } from "@gossip-glomers/host/files/source-tree";
import { readPackageName } from "@gossip-glomers/javascript/package-manifest";
import { listAncestors } from "@gossip-glomers/trace/file-system";
import { isFile } from "@gossip-glomers/trace/store";

/** The programs in a solution package, starting with the package itself. Any other file there is a user's. */
const OUR_PROGRAMS = /^$|^(attempts|dist|src\/parts)\/|^src\/(bin|index|server)\.ts$/;

/**
 * Whether a file or folder is one of our solutions, or an attempt from a write-up. A user's monorepo may have a
 * `packages/echo` too, and a user's copy of our package keeps its name, so both the folder and the name must match.
 */
export function isInOurSolution(path: string): boolean {
  const realPath = existsSync(path) ? realpathSync(path) : path;
  const root = listAncestors(realPath).find((folder) => isFile(join(folder, "package.json")));
  if (root === undefined || !OUR_PROGRAMS.test(relative(root, realPath))) return false;
  const name = readPackageName(readSource({ root }, "package.json"));
  return PARTS.some(
    ({ challenge }) => name === `@gossip-glomers/${challenge}` && root.endsWith(`/packages/${challenge}`),
  );
}

/** Tells the solutions of this project from a user's programs. */
import { existsSync, realpathSync } from "node:fs";
import { join } from "node:path";
import { PARTS } from "@gossip-glomers/engine";
import { isFile } from "@gossip-glomers/history/store";
import { listAncestors } from "../../files.ts";
import { readSource } from "../files/source-tree.ts";
import { readPackageName } from "./package-manifest.ts";

/**
 * Whether a file or folder belongs to one of our solution packages, which include the write-ups' attempts.
 * The package's name decides, because a user's monorepo may have a `packages/echo` too.
 */
export function isInOurSolution(path: string): boolean {
  const ancestors = listAncestors(existsSync(path) ? realpathSync(path) : path);
  const root = ancestors.find((folder) => isFile(join(folder, "package.json")));
  if (root === undefined) return false;
  const name = readPackageName(readSource({ root }, "package.json"));
  return PARTS.some(({ challenge }) => name === `@gossip-glomers/${challenge}`);
}

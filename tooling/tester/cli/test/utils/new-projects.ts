/** Creates projects with `glomers new`. */
import { join } from "node:path";
import type { LanguageName } from "@gossip-glomers/programs/templates";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { glomers, type TempDirectory } from "./glomers.ts";

/**
 * TypeScript that calls recent built-in methods. It also uses a type that only the `dom` library declares, which
 * `tsc` includes unless a project sets `lib`.
 */
export const RECENT_METHODS = `
Promise.withResolvers();
new Set([1]).difference(new Set([2]));
new Map().getOrInsert(1, 2);
// @ts-expect-error A browser's globals do not exist in a node.
export const readOrigin = () => origin;
`;

/** Returns the path of the project. */
export async function runNew(
  directory: TempDirectory,
  folder: string,
  language: LanguageName,
  workload: WorkloadName,
  ...flags: readonly string[]
): Promise<string> {
  await glomers(directory.path, "new", folder, "--lang", language, "--workload", workload, ...flags);
  return join(directory.path, folder);
}

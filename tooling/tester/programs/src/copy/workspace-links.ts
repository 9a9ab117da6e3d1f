/**
 * Finds the links by which a package manager installs a workspace's own packages. A copy that linked to the whole
 * `node_modules` would follow them back to the originals.
 */
import { realpathSync } from "node:fs";
import { dirname, join, relative, sep } from "node:path";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { ifAccessible, listEntries } from "@gossip-glomers/trace/file-system";

/** Maps each link of `packages`, a `node_modules` folder, that leads to the project's code to a relative target. */
export function findWorkspaceLinks(packages: string, project: string): ReadonlyMap<string, string> {
  const targetsByLink = new Map<string, string>();
  for (const link of listLinks(packages)) {
    const target = ifAccessible(() => realpathSync(link));
    if (target === undefined || !isWithin(target, project)) continue;
    // pnpm also links to the packages that it has downloaded.
    if (relative(project, target).split(sep).includes("node_modules")) continue;
    targetsByLink.set(link, relative(dirname(link), target) || ".");
  }
  return targetsByLink;
}

function listLinks(folder: string): readonly string[] {
  const links: string[] = [];
  for (const entry of listEntries(folder)) {
    const path = join(folder, entry.name);
    const isGroup = entry.name.startsWith("@") || entry.name === ".bin";
    if (entry.isSymbolicLink()) links.push(path);
    else if (isGroup) links.push(...listLinks(path));
  }
  return links;
}

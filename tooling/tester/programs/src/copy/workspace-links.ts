/**
 * Finds the links and shims by which a package manager installs a workspace's own packages. A copy that linked to the
 * whole `node_modules` would follow them back to the originals.
 */
import { realpathSync } from "node:fs";
import { basename, dirname, join, relative, sep } from "node:path";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import {
  ifAccessible,
  isRegularFile,
  listEntries,
  listNames,
  readHead,
} from "@gossip-glomers/trace/file-system";

/** Captures the script that a shim starts, relative to the shim's folder. Versions of pnpm quote it differently. */
const SHIM_COMMAND = /^\s*exec (?:node|bun|deno) .*?"\$basedir\w*"?\/'?(.+?)["'] "\$@"$/m;

const SHIM_BYTES = 2 ** 15;

/** Maps each link of `packages`, a `node_modules` folder, that leads to the project's code to a relative target. */
export function findWorkspaceLinks(packages: string, project: string): ReadonlyMap<string, string> {
  const targetsByLink = new Map<string, string>();
  for (const link of listLinks(packages)) {
    const target = ifAccessible(() => realpathSync(link));
    if (target === undefined || !isProjectCode(target, project)) continue;
    targetsByLink.set(link, relative(dirname(link), target) || ".");
  }
  return targetsByLink;
}

/** Lists the shims of `packages`, a `node_modules` folder, that start the project's code. */
export function listWorkspaceShims(packages: string, project: string): readonly string[] {
  const folder = join(packages, ".bin");
  const files = listNames(folder).map((name) => join(folder, name));
  return files.filter((file) => findShimTarget(file, project) !== undefined);
}

/**
 * Returns the project's script that `file` starts, if `file` is a shim: a shell script that pnpm writes into
 * `node_modules/.bin` where npm creates a link. A shim finds the script by a relative path, so its copy starts the
 * script's copy.
 */
export function findShimTarget(file: string, project: string): string | undefined {
  if (basename(dirname(file)) !== ".bin" || !isRegularFile(file)) return undefined;
  const script = SHIM_COMMAND.exec(ifAccessible(() => readHead(file, SHIM_BYTES)) ?? "")?.[1];
  if (script === undefined) return undefined;
  const target = ifAccessible(() => realpathSync(join(dirname(file), script)));
  return target !== undefined && isProjectCode(target, project) ? target : undefined;
}

/** pnpm also links to the packages that it has downloaded, which do not count. */
function isProjectCode(path: string, project: string): boolean {
  return isWithin(path, project) && !relative(project, path).split(sep).includes("node_modules");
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

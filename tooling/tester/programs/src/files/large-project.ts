/** Recognises a project that is too large to read whole for every command. */
import { walkProjectFiles } from "@gossip-glomers/host/files/project-files";
import { isSource } from "@gossip-glomers/host/files/source-tree";

export const MAX_FILES = 10_000;
export const MAX_SOURCES = 1_000;

/** Vendored libraries are not searched, because they are large and never refer to the project's files. */
export const VENDORED: RegExp = /(^|\/)(vendor|third[_-]party|deps)\//;

/**
 * Caches the projects found to be large, because a command checks several times. Small projects are not
 * cached, because they may grow in watch mode.
 */
const largeProjects = new Set<string>();

/** Stops counting once a limit is exceeded, so that a huge project takes no longer. */
export function isLargeProject(root: string): boolean {
  if (largeProjects.has(root)) return true;
  let fileCount = 0;
  let sourceCount = 0;
  for (const path of walkProjectFiles(root, { onSkipped: () => largeProjects.add(root) })) {
    fileCount++;
    if (isSource(path) && !VENDORED.test(path)) sourceCount++;
    if (fileCount > MAX_FILES || sourceCount > MAX_SOURCES) largeProjects.add(root);
    if (largeProjects.has(root)) break;
  }
  return largeProjects.has(root);
}

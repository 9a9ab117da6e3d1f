/** Recognises a project that is too large to read whole for every command. */
import { walkProjectFiles } from "@gossip-glomers/host/files/project-files";
import { isSource } from "@gossip-glomers/host/files/source-tree";

export const MAX_FILES = 10_000;
export const MAX_SOURCES = 1_000;

/** Vendored libraries are not searched, because they are large and never refer to the project's files. */
export const VENDORED: RegExp = /(^|\/)(vendor|third[_-]party|deps)\//;

/** A command asks several times. Only this answer is cached, because a small project may grow during a watch. */
const largeProjects = new Set<string>();

/** Stops at the first limit, so the time does not grow with the project. */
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

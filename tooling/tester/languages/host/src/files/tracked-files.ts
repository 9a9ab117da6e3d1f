/** Lists the files that Git tracks. `.gitignore` does not apply to tracked files. */
import { spawnSync } from "node:child_process";
import { dirname, join } from "node:path";
import { statIfPresent } from "@gossip-glomers/trace/file-system";

const TIMEOUT_MS = 10_000;

/**
 * Caches each folder's tracked paths until Git's index changes, because a command scans a folder many times.
 */
const cache = new Map<string, { readonly indexTimeMs: number | null; readonly paths: ReadonlySet<string> }>();

/**
 * Returns the absolute paths of a folder's tracked files and their parent folders. Returns an empty set if
 * Git is unavailable.
 */
export function listTrackedPaths(folder: string, repository: string): ReadonlySet<string> {
  const indexTimeMs = readIndexTime(repository);
  const known = cache.get(folder);
  if (known?.indexTimeMs === indexTimeMs) return known.paths;
  // Disable fsmonitor, through which a repository's config could run an arbitrary command.
  const { status, stdout } = spawnSync("git", ["-c", "core.fsmonitor=", "ls-files", "-z"], {
    cwd: folder,
    encoding: "utf8",
    timeout: TIMEOUT_MS,
    maxBuffer: Number.POSITIVE_INFINITY,
  });
  const files = status === 0 ? stdout.split("\0") : [];
  const paths = new Set<string>();
  for (const file of files) {
    for (let path = join(folder, file); !paths.has(path); path = dirname(path)) paths.add(path);
  }
  cache.set(folder, { indexTimeMs, paths });
  return paths;
}

/** Returns null in a linked worktree, where `.git` is a file. */
function readIndexTime(repository: string): number | null {
  return statIfPresent(join(repository, ".git", "index"))?.mtimeMs ?? null;
}

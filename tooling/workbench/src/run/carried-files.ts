/**
 * Finds a file in which nodes carry state from one run to the next, at an absolute path such as `/tmp/n0.journal`.
 * No view of a folder can hide that file. It differs from a log in that a fresh cluster reads it, which shows in its
 * access time: under `relatime`, the first read after a write updates that time.
 */
import { closeSync, fstatSync, lstatSync, openSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { TOOL_FOLDERS } from "./folder-view.ts";

/** Reaches `app/journal` and `app/n0`. The search goes deeper only in a folder that is named for a node. */
const MAX_DEPTH = 2;

/** Each candidate is held open. */
const MAX_CANDIDATES = 100;

/** Our own temporary folders, which each serve one run. */
const OWN_PREFIX = "glomers-";

interface Search {
  readonly folders: readonly string[];
  readonly nodes: readonly string[];
  readonly sinceMs: number;
  /** Whether the failed run is the only one since then, so that no earlier run can have left a newer file. */
  readonly isFirstRun: boolean;
  /** The absolute path of the folder of runs, which is left out. */
  readonly store: string;
}

/** Returns the files that were read and written since a time. In a cluster, a node's own file has its id in the path. */
export function listCandidateFiles({
  folders,
  nodes,
  sinceMs,
  isFirstRun,
  store,
}: Search): readonly string[] {
  const found = new Set<string>();

  function search(folder: string, depth: number, isNodeFolder: boolean): void {
    for (const entry of tryOrNull(() => readdirSync(folder, { withFileTypes: true })) ?? []) {
      const path = join(folder, entry.name);
      if (path === store || entry.name.startsWith(OWN_PREFIX) || TOOL_FOLDERS.includes(entry.name)) continue;
      const namesNode = isNodeFolder || entry.name.split(/[\W_]/).some((word) => nodes.includes(word));
      if (entry.isDirectory() && (namesNode || depth < MAX_DEPTH)) search(path, depth + 1, namesNode);
      if (!entry.isFile() || (!namesNode && nodes.length > 1)) continue;
      const stats = tryOrNull(() => lstatSync(path));
      if (stats === null || (isFirstRun && stats.birthtimeMs > sinceMs)) continue;
      if (Math.min(stats.atimeMs, stats.mtimeMs, stats.ctimeMs) > sinceMs) found.add(path);
    }
  }

  for (const folder of new Set(folders)) search(folder, 1, false);
  return [...found].slice(0, MAX_CANDIDATES);
}

/**
 * Returns a candidate that a fresh cluster reads and writes, and fails with.
 *
 * @param probe - runs that cluster, and returns whether it has failed
 */
export async function findCarriedFile(
  candidates: readonly string[],
  probe: () => Promise<boolean>,
): Promise<string | null> {
  const files = candidates.flatMap((path) => tryOrNull(() => openFile(path)) ?? []);
  if (files.length === 0) return null;
  try {
    const startedAtMs = performance.now();
    if (!(await probe())) return null;
    const used = files.filter(
      ({ path, descriptor, before }) =>
        fstatSync(descriptor).atimeMs > before.atimeMs && readWriteTime(path) > before.mtimeMs,
    );
    if (used.length === 0) return null;

    // A file that also changes while no node runs belongs to another program.
    const writeTimes = new Map(used.map(({ path }) => [path, readWriteTime(path)]));
    await sleep(performance.now() - startedAtMs);
    return used.find(({ path }) => readWriteTime(path) === writeTimes.get(path))?.path ?? null;
  } finally {
    for (const { descriptor } of files) closeSync(descriptor);
  }
}

/** The descriptor keeps the access time of a file that a node replaces by renaming another. */
function openFile(path: string) {
  const descriptor = openSync(path, "r");
  return { path, descriptor, before: fstatSync(descriptor) };
}

function readWriteTime(path: string): number {
  return tryOrNull(() => lstatSync(path).mtimeMs) ?? 0;
}

/** A file that is gone or unreadable is so for the nodes too. */
function tryOrNull<Result>(access: () => Result): Result | null {
  try {
    return access();
  } catch {
    return null;
  }
}

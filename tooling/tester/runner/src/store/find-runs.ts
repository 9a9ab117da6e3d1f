/** Finds the stored runs that a path on the command line refers to. */

import { existsSync, readdirSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { OptionError } from "@gossip-glomers/engine/data";
import { isNamedLikeHistory, startsLikeHistory } from "@gossip-glomers/trace";
import { disk, findRuns, isAbortedRun, isFile, isRun, readInChunks } from "@gossip-glomers/trace/store";

/**
 * Returns a run's folder. `link` may point to a run or to a store. For a store, returns its latest run.
 *
 * @throws {OptionError} if there is none
 */
export function findLatestRun(link: string, displayName: string): string {
  const path = replaceMissingLink(link);
  if (existsSync(path)) {
    if (isRun(path) && !isAbortedRun(path)) return realpathSync(path);
    const latest = join(path, "latest");
    if (existsSync(latest)) return realpathSync(latest);
    const run = findNewestRun(path);
    if (run !== undefined) return realpathSync(run);
  }
  throw new OptionError(
    `${displayName} contains no run: run glomers test first, or pass the folder of a run`,
  );
}

/**
 * Given `store/latest`, returns `store/current` if that run is newer and was aborted without a history.
 * Otherwise returns null.
 *
 * Maelstrom updates `latest` only after starting the nodes. If Maelstrom is killed, `latest` may therefore
 * still point to an older run.
 */
export function findNewerAbortedRun(path: string): string | null {
  const current = join(dirname(path), "current");
  if (basename(path) !== "latest" || !isAbortedRun(current)) return null;
  return existsSync(path) && realpathSync(path) === realpathSync(current) ? null : current;
}

/**
 * If `path` is a missing `latest` link, returns the run to use instead. Returns other paths unchanged. The
 * link may be missing because the file system does not support symbolic links, for example.
 */
export function replaceMissingLink(path: string): string {
  if (existsSync(path) || basename(path) !== "latest") return path;
  const store = dirname(path);
  const names = disk.list(store);
  if (names === null) return path;
  const hasLinks = names.includes("latest") || names.includes("current");
  return (hasLinks ? findNewerAbortedRun(path) : findNewestRun(store)) ?? path;
}

/** Each run's folder is named after its start time, so sorting by name works across workloads. */
function findNewestRun(store: string): string | undefined {
  return findRuns(store)
    .toSorted((a, b) => basename(a).localeCompare(basename(b), "en"))
    .at(-1);
}

/** Returns the real path of the run that was started last, which may still be in progress. */
export function findCurrentRun(store: string): string | null {
  const link = join(store, "current");
  return existsSync(link) ? realpathSync(link) : null;
}

/**
 * Returns the runs in a folder. If no run has a history, also returns any standalone history files. If `link`
 * is a file, treats it as a history, except that results.edn stands for its folder.
 *
 * @throws {OptionError} if there is nothing to check
 */
export function findRunsOrHistories(link: string): readonly string[] {
  const path = replaceMissingLink(link);
  if (isFile(path)) return basename(path) === "results.edn" ? findRunsOrHistories(dirname(path)) : [path];
  const runs = findRuns(path);
  if (!runs.every(isAbortedRun)) return runs;
  const histories = findHistoryFiles(path);
  // Do not list a folder as an aborted run if it contains history files. It may just have a stray jepsen.log.
  if (histories.length > 0)
    return [...histories, ...runs.filter((run) => !histories.some((file) => dirname(file) === run))];
  if (runs.length > 0) return runs;
  throw new OptionError(
    `${path} contains no run: pass a folder with a history.edn, history.txt, trace.jsonl or jepsen.log, a folder that contains runs, or a history file`,
  );
}

function findHistoryFiles(folder: string): readonly string[] {
  return listPaths(folder)
    .filter((path) => isNamedLikeHistory(basename(path)))
    .filter((path) => isFile(path) && hasOperations(path))
    .sort();
}

function hasOperations(path: string): boolean {
  const [head] = readInChunks(path);
  return head !== undefined && startsLikeHistory(head);
}

/**
 * Lists files recursively, following symbolic links. The `recursive` option of `readdirSync` does not detect
 * link cycles.
 *
 * @param ancestors - the real paths of the parent folders, for detecting link cycles
 */
function listPaths(folder: string, ancestors: readonly string[] = []): readonly string[] {
  const realPath = realpathSync(folder);
  if (ancestors.includes(realPath)) return [];
  return readdirSync(folder).flatMap((name) => {
    const path = join(folder, name);
    const isFolder = existsSync(path) && statSync(path).isDirectory();
    return isFolder ? listPaths(path, [...ancestors, realPath]) : [path];
  });
}

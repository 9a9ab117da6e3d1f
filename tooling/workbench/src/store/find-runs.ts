/** Finds the stored runs that a path on the command line refers to. */

import { existsSync, readdirSync, realpathSync, statSync } from "node:fs";
import { join } from "node:path";
import { OptionError } from "@gossip-glomers/engine/data";
import { findRuns, isFile, isRun } from "@gossip-glomers/history/store";
import { readHead } from "../files.ts";

/** A history has its first operation within this many bytes. */
const SNIFF_BYTES = 4096;

/** Matches `:type :invoke` in EDN and `"type": "invoke"` in JSON, or the same with `info`. */
const OPERATION_TYPE = /type"?\s*:?\s*[:"](invoke|info)\b/;

/**
 * Returns the folder of one run: `path` itself, or the latest run of the store at `path`.
 *
 * @throws {OptionError} if there is none
 */
export function findLatestRun(path: string, displayName: string): string {
  if (existsSync(path)) {
    if (isRun(path)) return realpathSync(path);
    const latest = join(path, "latest");
    if (existsSync(latest)) return realpathSync(latest);
    const run = findRuns(path).at(-1);
    if (run !== undefined) return run;
  }
  throw new OptionError(
    `${displayName} contains no run: run glomers test first, or pass the folder of a run`,
  );
}

/** Returns the real path of the run that was started last, which may still be in progress. */
export function findCurrentRun(store: string): string | null {
  const link = join(store, "current");
  return existsSync(link) ? realpathSync(link) : null;
}

/**
 * Returns the runs in a folder or, if it has none, its history files. A file is taken to be a history.
 *
 * @throws {OptionError} if there is nothing to check
 */
export function findRunsOrHistories(path: string): readonly string[] {
  if (isFile(path)) return [path];
  const runs = findRuns(path);
  if (runs.length > 0) return runs;
  const histories = findHistoryFiles(path);
  if (histories.length > 0) return histories;
  throw new OptionError(
    `${path} contains no run: pass a folder with a history.edn, history.txt or trace.jsonl, a folder that contains runs, or a history file`,
  );
}

/** The extension is not enough, because files such as deps.edn and package.json are not histories. */
function findHistoryFiles(folder: string): readonly string[] {
  return listPaths(folder)
    .filter((path) => /\.(edn|json)$/.test(path))
    .filter((path) => isFile(path) && OPERATION_TYPE.test(readHead(path, SNIFF_BYTES)))
    .sort();
}

/**
 * Follows symbolic links, as the option `recursive` does, which Node 20.0 ignores.
 *
 * @param ancestors - the real paths of the folders above, to which a link may lead back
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

/** Prepares the store's folder. It may already exist and contain the user's files, which we never replace. */
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { OptionError } from "@gossip-glomers/engine/data";
import { isRunLinkOrMissing } from "@gossip-glomers/trace/store";
import { ensureWritableFolder } from "./output-files.ts";

const LINK_NAMES = ["latest", "current"];

const GITIGNORE_HEADER = "# Written by glomers, to keep its runs out of Git.";

/** Lists our files explicitly instead of using `*`, because the folder may also contain source code. */
const IGNORED_FILES = ["/passed.json", "[0-9]*T[0-9]*.[0-9]*/", ...LINK_NAMES, "output*.log"];

/**
 * Creates the store's folder, and makes Git ignore the runs in it.
 *
 * @param displayName - the value of `--store`, for the error message
 * @throws {OptionError} if the folder is not writable, or if a user's file has the name of one of our links
 */
export function prepareStore(path: string, displayName: string): void {
  ensureWritableFolder(path, `--store ${displayName}`, "folder");
  const conflicting = LINK_NAMES.find((name) => !isRunLinkOrMissing(join(path, name)));
  if (conflicting !== undefined) throw createFileConflictError(join(displayName, conflicting));
  ignoreRuns(join(path, ".gitignore"));
}

export function createFileConflictError(path: string): OptionError {
  return new OptionError(
    `${path} is in the way, and glomers did not write it. Move it, or choose another folder with --store`,
  );
}

/** Appends to the user's own `.gitignore`, if there is one. */
function ignoreRuns(path: string): void {
  const existing = existsSync(path) ? readFileSync(path, "utf8") : null;
  if (existing?.includes(GITIGNORE_HEADER)) return;
  const opening = existing === null ? [GITIGNORE_HEADER, "/.gitignore"] : ["", GITIGNORE_HEADER];
  appendFileSync(path, `${[...opening, ...IGNORED_FILES].join("\n")}\n`);
}

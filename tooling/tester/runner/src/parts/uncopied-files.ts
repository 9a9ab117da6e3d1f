/**
 * The process run uses a size-limited copy of the user's files. This module decides whether an omitted file
 * can explain a failure.
 */
import { basename } from "node:path";
import type { FileCopy } from "@gossip-glomers/host/build/executable";
import type { Placeholders } from "../run/placeholders.ts";

export interface UncopiedFile {
  readonly path: string;
  /** True if the nodes tried to read the file. False if we cannot tell. */
  readonly isNeeded: boolean;
}

const MISSING_FILE = /ENOENT|no such file/i;

/**
 * Returns an uncopied file that the nodes may have needed. Null means that the incomplete copy cannot explain
 * the failure.
 *
 * @param errors - the nodes' logs, and the texts of their error replies
 */
export function findUncopiedFile(
  { largeFiles, omitted }: Pick<FileCopy, "largeFiles" | "omitted">,
  placeholders: Pick<Placeholders, "findUse">,
  errors: string,
): UncopiedFile | null {
  const complaints = errors.split("\n").filter((line) => MISSING_FILE.test(line));
  const missedNames = new Set(complaints.flatMap((line) => line.split(/["'/]/)));
  const suspects = [...largeFiles.keys(), ...omitted].filter(
    (path) => placeholders.findUse(path) !== "unread",
  );
  const needed = suspects.find(
    (path) => placeholders.findUse(path) === "read" || missedNames.has(basename(path)),
  );
  const path = needed ?? suspects[0];
  return path === undefined ? null : { path, isNeeded: needed !== undefined };
}

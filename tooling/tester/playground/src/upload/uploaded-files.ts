/** Finds the runs among uploaded files. */
import { readStoredPart, SHRUNK_FOLDER } from "@gossip-glomers/engine/stored";
import { type RunSummary, readSummary } from "@gossip-glomers/report";
import {
  createMemoryFiles,
  isAbortedRun,
  isNamedLikeHistory,
  isRun,
  startsLikeHistory,
} from "@gossip-glomers/trace";

/** File contents by path, such as `store/latest/history.edn`. "Uploaded" files never leave the browser. */
export type UploadedFiles = ReadonlyMap<string, Uint8Array>;

/**
 * Lists the run folders, oldest first. If no run folder contains a history, also lists loose files that may
 * be histories.
 */
export function listRuns(files: UploadedFiles): readonly string[] {
  const fileSystem = createMemoryFiles(files);
  const runFolders = listRunFolders(files);
  const abortedFolders = runFolders.filter((folder) => isAbortedRun(folder, fileSystem));
  const found = [...runFolders];
  if (runFolders.length === 0) {
    // Offer even the files without operations, so that the user learns what is wrong with them.
    found.push(...listHistoryFiles(files));
  } else if (abortedFolders.length === runFolders.length) {
    found.push(...listHistoryFiles(files).filter((path) => hasOperations(path, files)));
  }
  // Ignore a stray jepsen.log next to a store or to history files, so that it does not hide them.
  const strayLogFolders = abortedFolders.filter((folder) =>
    found.some((path) => path.startsWith(`${folder}/`)),
  );
  const candidates = found.filter((path) => !strayLogFolders.includes(path));
  // Skip Maelstrom's `latest` and `current` links, which duplicate the newest runs in an archived store.
  const withoutLinks = candidates.filter((path) => !["latest", "current"].includes(getBaseName(path)));
  const runs = withoutLinks.length > 0 ? withoutLinks : candidates;
  // Sort by name, because a run's folder is named after its start time.
  return runs.sort((a, b) => (getBaseName(a) < getBaseName(b) ? -1 : 1));
}

/** Skips the folders of shrunk runs, because each appears on the page of its original run. */
function listRunFolders(files: UploadedFiles): readonly string[] {
  const fileSystem = createMemoryFiles(files);
  const isShrunkRun = (folder: string): boolean =>
    getBaseName(folder) === SHRUNK_FOLDER && isRun(getDirName(folder), fileSystem);
  const folders = new Set([...files.keys()].map(getDirName));
  return [...folders].filter((folder) => isRun(folder, fileSystem) && !isShrunkRun(folder));
}

function listHistoryFiles(files: UploadedFiles): readonly string[] {
  return [...files.keys()].filter((path) => isNamedLikeHistory(getBaseName(path)));
}

function hasOperations(path: string, files: UploadedFiles): boolean {
  return startsLikeHistory(files.get(path) ?? new Uint8Array());
}

function getBaseName(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

function getDirName(path: string): string {
  return path.slice(0, Math.max(path.lastIndexOf("/"), 0));
}

type StoredVerdict = RunSummary["outcome"];

const VERDICT_BY_EDN: ReadonlyMap<string, StoredVerdict> = new Map([
  ["true", "valid"],
  ["false", "invalid"],
  ["unknown", "unknown"],
]);

/** The overall `:valid?` is the last entry of results.edn, so the rest of the file need not be parsed. */
const VERDICT_TAIL_BYTES = 100;

/** Returns the verdict that a run got when it was made, or undefined if it has no results. */
export function readStoredVerdict(runPath: string, files: UploadedFiles): StoredVerdict | undefined {
  const summary = readSummary(new TextDecoder().decode(files.get(`${runPath}/page.html`)));
  if (summary !== null && !summary.isRejudged) return summary.outcome;
  // Fall back to the run's other files, because Maelstrom and earlier releases store no summary.
  if (readStoredPart(runPath, createMemoryFiles(files))?.finding) return "failed";
  const tail = files.get(`${runPath}/results.edn`)?.subarray(-VERDICT_TAIL_BYTES);
  const [, valid = ""] = /:valid\? :?(\w+)\}\s*$/.exec(new TextDecoder().decode(tail)) ?? [];
  return VERDICT_BY_EDN.get(valid);
}

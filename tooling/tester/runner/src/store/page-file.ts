/** Reads a run's stored HTML report. */
import { existsSync, lstatSync, statSync } from "node:fs";
import { join } from "node:path";
import { PAGE_HEAD_BYTES, type RunSummary, readSummary } from "@gossip-glomers/report";
import { ifAccessible, readHead } from "@gossip-glomers/trace/file-system";
import { isFile } from "@gossip-glomers/trace/store";

export const PAGE_FILE = "page.html";

/** @param runPath - the run's folder, or a history file, whose page is next to it */
export function getPagePath(runPath: string): string {
  return isFile(runPath) ? `${runPath}.html` : join(runPath, PAGE_FILE);
}

/** Whether Maelstrom wrote more to the run's log after we saved the HTML report. */
export function isPageOutdated(directory: string): boolean {
  const log = join(directory, "jepsen.log");
  return existsSync(log) && statSync(log).mtimeMs > statSync(join(directory, PAGE_FILE)).mtimeMs;
}

/** Returns null unless the run has a current page. A symbolic link is ignored, as it may lead out of the store. */
export function readStoredSummary(directory: string): RunSummary | null {
  const page = join(directory, PAGE_FILE);
  if (!lstatSync(page, { throwIfNoEntry: false })?.isFile() || isPageOutdated(directory)) return null;
  // The caller can compute the summary, so an unreadable page is no error.
  return readSummary(ifAccessible(() => readHead(page, PAGE_HEAD_BYTES)) ?? "");
}

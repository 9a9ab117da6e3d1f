/** Reads a run's stored HTML report. */
import { existsSync, lstatSync, statSync } from "node:fs";
import { join } from "node:path";
import type { RunSummary } from "@gossip-glomers/report";
import { readSummary } from "@gossip-glomers/report/html";
import { readHead } from "@gossip-glomers/trace/file-system";

export const PAGE_FILE = "page.html";

/** Enough of a page's start to contain its summary. */
const HEAD_BYTES = 8000;

/** Whether Maelstrom wrote more to the run's log after we saved the HTML report. */
export function isPageOutdated(directory: string): boolean {
  const log = join(directory, "jepsen.log");
  return existsSync(log) && statSync(log).mtimeMs > statSync(join(directory, PAGE_FILE)).mtimeMs;
}

/** Returns null unless the run has a current page. A symbolic link is ignored, as it may lead out of the store. */
export function readStoredSummary(directory: string): RunSummary | null {
  const page = join(directory, PAGE_FILE);
  if (!lstatSync(page, { throwIfNoEntry: false })?.isFile() || isPageOutdated(directory)) return null;
  try {
    return readSummary(readHead(page, HEAD_BYTES));
  } catch {
    // The caller can compute the summary, so a damaged page is no error.
    return null;
  }
}

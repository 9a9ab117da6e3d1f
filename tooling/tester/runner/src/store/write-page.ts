/** Writes the HTML report of a run into the run's folder. */

import { statSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import type { JudgedRun } from "@gossip-glomers/engine";
import {
  hasFormerDefaults,
  printTrace,
  readPartId,
  readShrunkRun,
  readStoredPart,
  SHRUNK_FOLDER,
} from "@gossip-glomers/engine/stored";
import { buildPageData } from "@gossip-glomers/report";
import { renderPage } from "@gossip-glomers/report/html";
import { writeAtomically } from "@gossip-glomers/trace/file-system";
import { disk, readGzippedTrace, traceFile } from "@gossip-glomers/trace/store";
import { startWithThisCopy } from "../cli-name.ts";
import { toBrowserUrl } from "./browser-url.ts";
import { readCaveatFile } from "./caveat-file.ts";
import { readRecordedCode } from "./code-file.ts";
import { buildDebugCommand } from "./debug-command.ts";
import { getPagePath } from "./page-file.ts";

/** A browser cannot load a larger trace. The page of such a run has the findings, but no full timeline. */
const MAX_TRACE_BYTES = 150_000_000;

/** @param runPath - the run's folder, or a history file */
export function renderRunPage(runPath: string, judged: JudgedRun): string {
  const caveat = readCaveatFile(runPath);
  const shrunk = readShrunkRun(runPath, disk);
  const shrunkFolder = join(runPath, SHRUNK_FOLDER);
  const withPart = {
    ...withCurrentCommand(runPath, judged),
    part: readStoredPart(runPath, disk),
    partId: readPartId(runPath, disk),
  };
  const data = buildPageData(withPart, {
    debugCommand: buildDebugCommand(runPath, judged),
    code: readRecordedCode(runPath),
    shrunk: shrunk && withCurrentCommand(shrunkFolder, shrunk),
    shrunkCode: readRecordedCode(shrunkFolder),
  });
  return renderPage(caveat === null ? data : { ...data, caveat }, loadGzippedTrace(runPath, judged));
}

/**
 * Writes the page atomically. It never throws, because a run must get its verdict even without a page.
 *
 * @param runPath - the run's folder, or a history file, in which case the page is written next to it
 * @returns the page's URL, or null if it could not be written
 */
export function writePage(runPath: string, judged: JudgedRun): string | null {
  const path = getPagePath(runPath);
  try {
    writeAtomically(path, renderRunPage(runPath, judged));
    return toBrowserUrl(path);
  } catch {
    return null;
  }
}

/**
 * If an older release stored the run, makes the rerun command use this copy of `glomers`. We add options to
 * such a command to restore old defaults, and the older release does not support them.
 */
function withCurrentCommand(runPath: string, judged: JudgedRun): JudgedRun {
  if (judged.again === null || !hasFormerDefaults(runPath, disk)) return judged;
  return { ...judged, again: startWithThisCopy(judged.again) };
}

/** Returns null if the trace is too large. Maelstrom stores no trace, so one is built from its files. */
function loadGzippedTrace(runPath: string, judged: JudgedRun): Uint8Array | null {
  const file = traceFile(runPath);
  if (file === null) return gzipSync(printTrace(judged));
  // Assume that the unpacked trace is at least twice the size of the gzip file. Unpacking it to check would
  // take another 300 MB of memory.
  if (file.endsWith(".gz") && statSync(file).size > MAX_TRACE_BYTES / 2) return null;
  try {
    return readGzippedTrace(file, MAX_TRACE_BYTES);
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}

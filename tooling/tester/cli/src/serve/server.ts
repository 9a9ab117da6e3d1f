/**
 * The HTTP server of `glomers serve`: a list of a store's runs, and the report of each.
 *
 * A URL names a run, never a file. The name is looked up in the list of runs and is not used as a path,
 * which rules out path traversal.
 */
import { existsSync, lstatSync, readFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import { join } from "node:path";
import type { RunProgress } from "@gossip-glomers/engine/data";
import { hasFormerDefaults, readJudgedRun } from "@gossip-glomers/engine/stored";
import {
  addLinkToRunList,
  renderProgressPage,
  renderRunList,
  renderRunRows,
} from "@gossip-glomers/report/html";
import { measureRun } from "@gossip-glomers/runner/memory/admit-run";
import { PAGE_FILE, readStoredSummary } from "@gossip-glomers/runner/store/page-file";
import { renderRunPage } from "@gossip-glomers/runner/store/write-page";
import { disk } from "@gossip-glomers/trace/store";
import { isAllowedHost, respond } from "./http.ts";
import { RunIndex, readProgress } from "./run-index.ts";

export interface StoreServerConfig {
  /** The store's absolute path. */
  readonly store: string;
  readonly displayName: string;
  /** The accepted values of the `Host` header, or null to accept any. */
  readonly allowedHosts: ReadonlySet<string> | null;
}

export function createStoreServer({ store, displayName, allowedHosts }: StoreServerConfig): Server {
  const runs = new RunIndex(store);
  return createServer(async (request, response) => {
    const { method, url = "/", headers } = request;
    if (allowedHosts !== null && !isAllowedHost(allowedHosts, headers.host)) {
      return respond(response, 403, "This host name is not allowed.");
    }
    if (method !== "GET" && method !== "HEAD") {
      // A 405 must list the supported methods (RFC 9110, 15.5.6).
      response.setHeader("Allow", "GET, HEAD");
      return respond(response, 405, "Only GET requests are supported.");
    }
    try {
      const path = url.replace(/[?#].*$/s, "");
      if (path === "/") return respond(response, 200, renderRunList(displayName, await runs.list()));
      const namesToCheck = new URLSearchParams(url.slice(path.length)).getAll("check");
      if (path === "/rows") return respond(response, 200, renderRunRows(await runs.list(namesToCheck)));
      const encodedName = /^\/run\/(.+?)\/?$/s.exec(path)?.[1];
      const directory = encodedName === undefined ? null : runs.find(decodeURIComponent(encodedName));
      if (directory === null) return respond(response, 404, "Run not found.");
      respond(response, 200, addLinkToRunList(await loadPage(directory)));
    } catch (error) {
      const status = error instanceof URIError ? 400 : 500;
      respond(response, status, error instanceof Error ? error.message : String(error));
    }
  });
}

/** Returns the stored page, or renders one. A symbolic link is ignored, as it may lead out of the store. */
async function loadPage(directory: string): Promise<string> {
  const progress = readProgress(directory);
  if (progress !== null) return renderRunningPage(directory, progress);
  const path = join(directory, PAGE_FILE);
  const isStored = existsSync(path) && lstatSync(path).isFile();
  const render = (): string => renderRunPage(directory, readJudgedRun(directory, disk));
  if (!isStored) return render();
  // A page without a summary is from an earlier release, and may contradict the list. If that release had other
  // defaults, the command on the page would no longer reproduce the run.
  const isCurrent = readStoredSummary(directory) !== null && !hasFormerDefaults(directory, disk);
  if (isCurrent || (await measureRun(directory)).kind !== "fits") return readFileSync(path, "utf8");
  try {
    return render();
  } catch {
    // Fall back to the stored page, which embeds the trace and so works even if other files are corrupt.
    return readFileSync(path, "utf8");
  }
}

function renderRunningPage(directory: string, progress: RunProgress): string {
  try {
    return renderRunPage(directory, { ...readJudgedRun(directory, disk), progress });
  } catch {
    // A file may be half written. If it is still malformed once the run has ended, the page reports it then.
    return renderProgressPage(progress);
  }
}

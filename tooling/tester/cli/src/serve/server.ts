/**
 * The HTTP server of `glomers serve`: a list of a store's runs, and the report of each.
 *
 * A URL names a run, never a file. The name is looked up in the list of runs and is not used as a path,
 * which rules out path traversal.
 */
import { existsSync, lstatSync, readFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import { join } from "node:path";
import { hasFormerDefaults, readJudgedRun } from "@gossip-glomers/engine/stored";
import { renderRunList, renderRunRows } from "@gossip-glomers/report/html";
import { isPageOutdated, PAGE_FILE, renderRunPage } from "@gossip-glomers/runner/store/write-page";
import { disk } from "@gossip-glomers/trace/store";
import { isAllowedHost, respond } from "./http.ts";
import { RunIndex } from "./run-index.ts";

export interface StoreServerConfig {
  /** The store's absolute path. */
  readonly store: string;
  readonly displayName: string;
  /** The accepted values of the `Host` header, or null to accept any. */
  readonly allowedHosts: ReadonlySet<string> | null;
}

export function createStoreServer({ store, displayName, allowedHosts }: StoreServerConfig): Server {
  const runs = new RunIndex(store);
  return createServer((request, response) => {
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
      if (path === "/") return respond(response, 200, renderRunList(displayName, runs.list()));
      if (path === "/rows") return respond(response, 200, renderRunRows(runs.list()));
      const encodedName = /^\/run\/(.+?)\/?$/s.exec(path)?.[1];
      const directory = encodedName === undefined ? null : runs.find(decodeURIComponent(encodedName));
      if (directory === null) return respond(response, 404, "Run not found.");
      respond(response, 200, loadPage(directory));
    } catch (error) {
      const status = error instanceof URIError ? 400 : 500;
      respond(response, status, error instanceof Error ? error.message : String(error));
    }
  });
}

/** Returns the stored page, or renders one. A symbolic link is ignored, as it may lead out of the store. */
function loadPage(directory: string): string {
  const path = join(directory, PAGE_FILE);
  const isStored = existsSync(path) && lstatSync(path).isFile();
  const render = (): string => renderRunPage(directory, readJudgedRun(directory, disk));
  if (!isStored) return render();
  // Serve the stored page, unless it is outdated or comes from a release with different defaults. In the
  // latter case, the command on the page would no longer reproduce the run.
  if (!hasFormerDefaults(directory, disk) && !isPageOutdated(directory)) return readFileSync(path, "utf8");
  try {
    return render();
  } catch {
    // Fall back to the stored page, which embeds the trace and so works even if other files are corrupt.
    return readFileSync(path, "utf8");
  }
}

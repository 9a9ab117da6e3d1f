/**
 * A server with real modules sees its files in a copy of the user's folder, so a path that it computes from
 * `import.meta` leads there. This file loads such a module from the original, which outlives the copy, and which
 * reports can name.
 */
import { existsSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";
import { getCopyRoot, restorePaths } from "@gossip-glomers/host/worker/current-copy";
import type { Packages } from "../run/module-loader.ts";

export function importOriginals(packages: Packages): Packages {
  return {
    ...packages,
    importDynamically: (importer, specifier) => packages.importDynamically(importer, toOriginal(specifier)),
    createRequire(importer) {
      const require = packages.createRequire(restorePaths(toPath(String(importer))));
      return Object.assign((specifier: string): unknown => require(toOriginal(specifier)), require);
    },
  };
}

/** Keeps the path of a module that exists only in the copy, because the server has generated it there. */
function toOriginal(specifier: string): string {
  const path = toPath(specifier);
  if (!path.startsWith(`${getCopyRoot()}/`)) return specifier;
  const original = restorePaths(path);
  if (existsSync(path) && !existsSync(original)) return specifier;
  return path === specifier ? original : pathToFileURL(original).href;
}

function toPath(specifier: string): string {
  return specifier.startsWith("file:") ? fileURLToPath(specifier) : specifier;
}

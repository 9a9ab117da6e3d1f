/**
 * Finds Go's export data: the compiled types of each imported package. A type checker reads this data instead
 * of the package's source.
 */
import { existsSync } from "node:fs";
import { hashPackages } from "./hash-packages.ts";
import { type Overlay, writeOverlay } from "./overlay.ts";
import type { GoPackage, GoProject } from "./project.ts";
import { runGo } from "./toolchain.ts";

/** Maps each import path to the package's export data file in Go's build cache. */
export type ExportData = Readonly<Record<string, string>>;

/** Cached from the latest build, because watch mode rebuilds the same program. */
let latest: { readonly key: string; readonly exports: ExportData } | null = null;

/**
 * Returns the export data, from the cache if possible. The cache key covers only the imports of package
 * `main`, not its code, because no package imports `main`.
 */
export async function findExportData(
  project: GoProject,
  packages: readonly GoPackage[],
  overlay: Overlay,
): Promise<ExportData> {
  const imported = packages.filter(({ Name }) => Name !== "main");
  const imports = packages.map(({ Imports }) => Imports);
  const computeKey = (): string => hashPackages(project, imported, [imports, [...overlay.values()]]);
  const key = computeKey();
  // Check that the cached files still exist, because `go clean -cache` deletes them. The path is empty for
  // package `unsafe`.
  const isPresent = (file: string): boolean => file === "" || existsSync(file);
  if (latest?.key === key && Object.values(latest.exports).every(isPresent)) return latest.exports;
  const exports = await listExportData(project, overlay);
  // Do not cache if a file was saved meanwhile, because the compiler may have read either version.
  latest = computeKey() === key ? { key, exports } : null;
  return exports;
}

/** Compiles all packages. The later `go build` reuses the compiled dependencies. */
async function listExportData(project: GoProject, overlay: Overlay): Promise<ExportData> {
  const { flags, patterns, invocation, scratchFolder, toolchain } = project;
  const noProfile = toolchain.minorVersion >= 21 ? ["-pgo=off"] : [];
  const args = ["list", "-export", "-deps", "-f={{.ImportPath}} {{.Export}}", ...noProfile, ...flags];
  const output = await runGo([...args, writeOverlay(overlay, scratchFolder), ...patterns], invocation);
  const lines = output.trimEnd().split(/\r?\n/);
  // An import path has no spaces, but a file's path may.
  return Object.fromEntries(
    lines.map((line) => [line.slice(0, line.indexOf(" ")), line.slice(line.indexOf(" ") + 1)]),
  );
}

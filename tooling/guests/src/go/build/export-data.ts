/** Finds the compiled types of the packages that a program imports, which a type checker reads in place of their source. */
import { existsSync } from "node:fs";
import { hashPackages } from "./hash-packages.ts";
import { type Overlay, writeOverlay } from "./overlay.ts";
import type { GoPackage, GoProject } from "./project.ts";
import { runGo } from "./toolchain.ts";

/** The file in Go's cache with the types of each package, by its import path. */
export type ExportData = Readonly<Record<string, string>>;

/** Cached from the latest build, because watch mode rebuilds the same program. */
let latest: { readonly key: string; readonly exports: ExportData } | null = null;

/**
 * Returns the export data. No package imports `main`, so edits there reuse the cache unless they change
 * imports.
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
  // `go clean -cache` deletes the files. The package `unsafe` has none.
  const isPresent = (file: string): boolean => file === "" || existsSync(file);
  if (latest?.key === key && Object.values(latest.exports).every(isPresent)) return latest.exports;
  const exports = await listExportData(project, overlay);
  // Do not cache if a file was saved meanwhile, because the compiler may have read either version.
  latest = computeKey() === key ? { key, exports } : null;
  return exports;
}

/** Compiles all packages. The build reuses the dependencies. */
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

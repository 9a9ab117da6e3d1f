/** Explains why a Go program cannot be built for virtual time. */

import { readdirSync } from "node:fs";
import { devNull } from "node:os";
import { join, relative, resolve } from "node:path";
import { InvalidValue, NeedsRealTime } from "@gossip-glomers/engine/data";
import { CompileError, type Diagnostic } from "@gossip-glomers/host/compile-error";
import { readProgramFile } from "@gossip-glomers/host/files/read-sources";
import { type GoPackage, type GoProject, toNativeProject } from "./project.ts";
import { findUnmetRequirement } from "./required-version.ts";
import { listPackageFiles } from "./target.ts";
import { GO_DOWNLOAD_URL, GoCommandError, type GoToolchain, runGo } from "./toolchain.ts";

const BIN_ADVICE = "Build it with go build, and pass the result to --bin.";

const CGO_IMPORT = /^\s*(import\s+)?"C"\s*$/m;

/** Matches errors caused by the build target: system calls, or platform-specific files. */
const PORTABILITY_ERROR = /syscall\.|x\/sys|unix\.|build constraints|missing function body/;

/**
 * Matches one error in Go's output, including its indented continuation lines. The column is optional,
 * because `go.mod` errors omit it.
 */
const DIAGNOSTIC = /^(.+?\.(?:go|mod)):(\d+)(?::(\d+))?: (.*(?:\n\t.*)*)\n?/gm;

/** Matches the package heading above a group of errors. Their paths make it redundant. */
const PACKAGE_HEADING = /^# .*\n?/gm;

const MAX_SUGGESTED_PROGRAMS = 12;

/** @throws {InvalidValue} unless the folder has Go files */
export function requireGoFiles(directory: string): void {
  if (listPackageFiles(directory).length > 0) return;
  throw new InvalidValue(`There are no Go files in this folder itself.${suggestPrograms(directory)}`);
}

/**
 * @throws {InvalidValue} unless the package is `main`. For other packages, Go builds an archive instead of an
 * executable.
 */
export function requireMainPackage(project: GoProject, packages: readonly GoPackage[]): void {
  const name = packages.find(({ DepOnly }) => !DepOnly)?.Name ?? "main";
  if (name === "main") return;
  const suggestion = suggestPrograms(project.invocation.directory);
  throw new InvalidValue(`It is the Go package ${name}, but a program must be package main.${suggestion}`);
}

/** Suggests subfolders that contain a main package, up to two levels deep (`echo`, `cmd/echo`). */
function suggestPrograms(directory: string): string {
  const children = listSubfolders(directory);
  const programs = [...children, ...children.flatMap(listSubfolders)].filter(hasMainPackage).sort();
  if (programs.length === 0) return "";
  const paths = programs.slice(0, MAX_SUGGESTED_PROGRAMS).map((folder) => relative(directory, folder));
  return ` Pass one of its folders: ${paths.join(", ")}${programs.length > paths.length ? ", …" : ""}`;
}

function listSubfolders(directory: string): string[] {
  return readdirSync(directory, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !/^([._]|vendor$|store$)/.test(entry.name))
    .map(({ name }) => join(directory, name));
}

function hasMainPackage(folder: string): boolean {
  return listPackageFiles(folder).some((name) =>
    /^package main\b/m.test(readProgramFile(join(folder, name))),
  );
}

/** @param output - what `go build` printed for the WebAssembly target */
export async function explainBuildFailure(
  project: GoProject,
  packages: readonly GoPackage[],
  output: string,
): Promise<InvalidValue> {
  const skipsFiles = packages.some(({ IgnoredGoFiles = [] }) => IgnoredGoFiles.length > 0);
  const cgoPackage = packages.find(
    (goPackage) => usesCgo(goPackage) && output.includes(goPackage.ImportPath),
  );
  const cgoCause = cgoPackage ?? (/build constraints/.test(output) ? packages.find(usesCgo) : undefined);
  if (cgoCause !== undefined) {
    const reason = `The package ${cgoCause.ImportPath} uses cgo, and virtual time runs only pure Go.`;
    return new NeedsRealTime({ cause: "lack", reason }, `${BIN_ADVICE}\n${output}`);
  }
  if (hasErrorInPatchedLibrary(project, output) && (await buildsNatively(project))) {
    const reason = `This version of glomers cannot run ${project.toolchain.version} in virtual time: its patches to the standard library do not compile.`;
    return new NeedsRealTime({ cause: "lack", reason }, `${BIN_ADVICE}\n${output}`);
  }
  if ((skipsFiles || PORTABILITY_ERROR.test(output)) && (await buildsNatively(project))) {
    const reason =
      "The program compiles for this machine, but not for WebAssembly, which virtual time needs.";
    return new NeedsRealTime({ cause: "lack", reason }, `${BIN_ADVICE}\n${output}`);
  }
  return createGoFailure(project.invocation.directory, project.toolchain, packages, output);
}

/**
 * Checks two folders, because Go may report either a file's original path or the path of our patched copy.
 */
function hasErrorInPatchedLibrary({ goroot, scratchFolder, invocation }: GoProject, output: string): boolean {
  return parseDiagnostics(output, invocation.directory).some(
    ({ path }) => path.startsWith(join(goroot, "src")) || path.startsWith(scratchFolder),
  );
}

/**
 * Creates an error from Go's output. Adds a note if the program requires a newer Go, because old compilers
 * rarely report the version mismatch themselves.
 *
 * @param directory - the working directory of the `go` command
 */
export function createGoFailure(
  directory: string,
  toolchain: GoToolchain,
  packages: readonly GoPackage[],
  output: string,
): InvalidValue {
  const notes: string[] = [];
  const requirement = findUnmetRequirement(toolchain, packages);
  if (requirement !== null) {
    const { source, minorVersion } = requirement;
    notes.push(
      `Your Go may be too old: ${source} asks for Go 1.${minorVersion}. Install that from ${GO_DOWNLOAD_URL}`,
    );
  }
  const diagnostics = parseDiagnostics(output, directory);
  const failure = `It does not compile with ${toolchain.version}`;
  if (diagnostics.length === 0) return new InvalidValue([`${failure}:`, output, ...notes].join("\n"));
  const otherOutput = output.replace(DIAGNOSTIC, "").replace(PACKAGE_HEADING, "").trim();
  return new CompileError(diagnostics, [otherOutput, `${failure}.`, ...notes].join("\n").trim());
}

function parseDiagnostics(output: string, directory: string): readonly Diagnostic[] {
  return Array.from(output.matchAll(DIAGNOSTIC), ([, file = "", line, column = "1", message = ""]) => ({
    path: resolve(directory, file),
    line: Number(line),
    column: Number(column),
    message,
  }));
}

/** Searches `IgnoredGoFiles`, because Go lists cgo files there when cgo is disabled. */
function usesCgo({ Dir = "", IgnoredGoFiles = [] }: GoPackage): boolean {
  return IgnoredGoFiles.some((name) => CGO_IMPORT.test(readProgramFile(join(Dir, name))));
}

async function buildsNatively(project: GoProject): Promise<boolean> {
  const { invocation, flags, patterns } = toNativeProject(project);
  try {
    await runGo(["build", "-o", devNull, ...flags, ...patterns], invocation);
    return true;
  } catch (error) {
    if (error instanceof GoCommandError) return false;
    throw error;
  }
}

/** Decides whether a path is a Go program, and what to pass to `go build` for it. */

import { readdirSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { InvalidValue } from "@gossip-glomers/engine/data";
import { readProgramFile } from "@gossip-glomers/host/files/read-sources";

const MAIN_FUNCTION = /^func\s+main\s*\(/m;

/** The tag that keeps a file, usually a script, out of its folder's package. */
const IGNORE_CONSTRAINT = /^\/\/go:build\s+ignore\s*$/m;

/** Platform-specific files. Go skips them in a package, but not when they are named on the command line. */
const FOR_ANOTHER_SYSTEM = /_(linux|darwin|windows|freebsd|amd64|arm64)\.go$/;

export interface GoTarget {
  /** The program's folder, without symbolic links, where `go` runs. */
  readonly directory: string;
  /** The names of the program's files. Null if it is the whole package in the folder. */
  readonly files: readonly string[] | null;
}

/** A folder with a package.json counts as Go only if it directly contains Go files. */
export function isGoProgram(path: string): boolean {
  if (!statSync(path).isDirectory()) return path.endsWith(".go") || basename(path) === "go.mod";
  const names = readdirSync(path);
  if (names.some(isSourceFile)) return true;
  return !names.includes("package.json") && (names.includes("go.mod") || names.includes("go.work"));
}

/**
 * Resolves a path to the files to build. Given a file, we usually build its whole package. If the folder
 * contains several programs, we exclude the other files that define `main`.
 */
export function resolveTarget(path: string): GoTarget {
  const isFolder = statSync(path).isDirectory();
  const directory = realpathSync(isFolder ? path : dirname(path));
  if (isFolder || !path.endsWith(".go")) return { directory, files: null };

  const file = basename(path);
  if (!isSourceFile(file)) throw new InvalidValue(`go build skips ${file}. Pass the program's folder.`);
  const read = (name: string): string => readProgramFile(join(directory, name));
  if (IGNORE_CONSTRAINT.test(read(file))) return { directory, files: [file] };

  const siblings = listPackageFiles(directory).filter((name) => name !== file);
  const helpers = siblings.filter((name) => !MAIN_FUNCTION.test(read(name)));
  const isOneOfSeveral = MAIN_FUNCTION.test(read(file)) && helpers.length < siblings.length;
  return { directory, files: isOneOfSeveral ? [file, ...helpers] : null };
}

/** Returns the package's folder, or null if the path does not resolve to a whole package. */
export function findGoPackage(path: string): string | null {
  if (path.endsWith(".go") && !isSourceFile(basename(path))) return null;
  const { directory, files } = resolveTarget(path);
  return files === null ? directory : null;
}

/** Approximates Go's file selection, for commands that need an explicit file list. */
export function listPackageFiles(directory: string): string[] {
  const isIncluded = (name: string): boolean =>
    !FOR_ANOTHER_SYSTEM.test(name) && !IGNORE_CONSTRAINT.test(readProgramFile(join(directory, name)));
  return readdirSync(directory).filter(isSourceFile).filter(isIncluded).sort();
}

function isSourceFile(name: string): boolean {
  return name.endsWith(".go") && !name.endsWith("_test.go") && !/^[._]/.test(name);
}

/** Warns when a successful build differs from the program that the user expects. */
import { join } from "node:path";
import { toUserPath } from "@gossip-glomers/host/files/read-sources";
import { readHead } from "@gossip-glomers/trace/file-system";
import { SYMBOL_TABLE_SIGNATURES } from "../run/symbol-table.ts";
import { type GoPackage, type GoProject, isOwnPackage, listPackages, toNativeProject } from "./project.ts";
import { findUnmetRequirement } from "./required-version.ts";
import { GO_DOWNLOAD_URL, GoCommandError, type GoToolchain } from "./toolchain.ts";

/**
 * Since Go 1.22, each loop iteration has its own variables. Older releases compile the same code with shared
 * variables, and give no warning.
 */
const LOOP_VARIABLES_MINOR_VERSION = 22;

const SYSTEM_IN_NAME = /_(linux|darwin)(_\w+)?\.go$/;
const SYSTEM_IN_CONSTRAINT = /^\/\/go:build\b.*\b(unix|linux|darwin)\b/m;

/** How much of a file to search for a `//go:build` line. Leaves room for a licence header. */
const HEAD_BYTES = 4_096;

const MAX_NAMED_FILES = 3;

/** @param directory - the user's working directory */
export async function listBuildNotices(
  project: GoProject,
  packages: readonly GoPackage[],
  directory: string,
): Promise<string[]> {
  const skippedFiles = await listSkippedSystemFiles(project, packages, directory);
  const notices = [describeOldLoops(project, packages), describeSkippedFiles(skippedFiles)];
  return notices.filter((notice) => notice !== null);
}

/** Lists the checks that are unavailable because this Go release differs from the known ones. */
export function listReleaseNotices(
  { version }: GoToolchain,
  libraryLosses: readonly string[],
  binary: Uint8Array,
): string[] {
  const losses = [...libraryLosses];
  const bytes = Buffer.from(binary.buffer, binary.byteOffset, binary.length);
  if (!SYMBOL_TABLE_SIGNATURES.some((signature) => bytes.includes(Buffer.from(signature)))) {
    losses.push("messages have no source lines, and races through encoding/json and fmt are not checked");
  }
  return losses.map((loss) => `with ${version}, ${loss}. Update glomers, or use an older Go.`);
}

function describeOldLoops({ toolchain }: GoProject, packages: readonly GoPackage[]): string | null {
  if (toolchain.minorVersion >= LOOP_VARIABLES_MINOR_VERSION) return null;
  const requirement = findUnmetRequirement(toolchain, packages);
  if (requirement === null || requirement.minorVersion < LOOP_VARIABLES_MINOR_VERSION) return null;
  return (
    `the program is built with ${toolchain.version}, but ${requirement.source} asks for Go ` +
    `1.${requirement.minorVersion}. So the iterations of a loop share its variables, which can break correct ` +
    `code. Install a newer Go from ${GO_DOWNLOAD_URL}`
  );
}

function describeSkippedFiles(files: readonly string[]): string | null {
  if (files.length === 0) return null;
  const names = files.slice(0, MAX_NAMED_FILES).join(", ");
  const rest = files.length > MAX_NAMED_FILES ? ` and ${files.length - MAX_NAMED_FILES} more` : "";
  return (
    `virtual time builds with GOOS=js, and so without ${names}${rest}, which go build uses on this machine. ` +
    "To test that code, use --bin."
  );
}

/**
 * Lists the OS-specific files that a native build uses but our build skipped. The user's files come first. We
 * ignore CPU-specific files, because they are only faster variants. We also ignore files constrained only by
 * `!js`, because their authors have already allowed for GOOS=js.
 */
async function listSkippedSystemFiles(
  project: GoProject,
  packages: readonly GoPackage[],
  directory: string,
): Promise<string[]> {
  const namesByPath = new Map<string, string>();
  const dependencies = packages.filter((goPackage) => !isOwnPackage(goPackage));
  for (const goPackage of [...packages.filter(isOwnPackage), ...dependencies]) {
    const { Dir = "", ImportPath, IgnoredGoFiles = [] } = goPackage;
    for (const file of IgnoredGoFiles) {
      const path = join(Dir, file);
      if (!isOsSpecific(path)) continue;
      namesByPath.set(path, isOwnPackage(goPackage) ? toUserPath(path, directory) : `${ImportPath}/${file}`);
    }
  }
  // Avoid another `go` call in the common case.
  if (namesByPath.size === 0) return [];
  const nativePaths = await listNativeFiles(project);
  return [...namesByPath].filter(([path]) => nativePaths.has(path)).map(([, name]) => name);
}

function isOsSpecific(path: string): boolean {
  if (path.endsWith("_test.go")) return false;
  return SYSTEM_IN_NAME.test(path) || SYSTEM_IN_CONSTRAINT.test(readHead(path, HEAD_BYTES));
}

async function listNativeFiles(project: GoProject): Promise<ReadonlySet<string>> {
  try {
    const packages = await listPackages(toNativeProject(project));
    return new Set(packages.flatMap(({ Dir = "", GoFiles = [] }) => GoFiles.map((name) => join(Dir, name))));
  } catch (error) {
    // Ignore the failure, because virtual time does not need a native build.
    if (error instanceof GoCommandError) return new Set();
    throw error;
  }
}

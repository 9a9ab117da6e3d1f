/** Resolves a `--module` path (a folder, a `Cargo.toml` or a source file) to a Cargo binary. */
import { basename, dirname, join } from "node:path";
import { InvalidValue, shellQuote } from "@gossip-glomers/engine";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import { isWithin, listEntries, listProjectFiles } from "@gossip-glomers/host/files/project-files";
import { isFolder, isRegularFile, listAncestors } from "@gossip-glomers/trace/file-system";
import { type CargoBinary, hasManifest, listBinaries, MANIFEST } from "./crate.ts";

/** Whether the path is a Rust source file, manifest or folder. */
export function isRustProgram(path: string): boolean {
  if (!isFolder(path)) return path.endsWith(".rs") || basename(path) === MANIFEST;
  return hasManifest(path) || listEntries(path).some(({ name }) => name.endsWith(".rs"));
}

/**
 * @param path - absolute
 * @param directory - the working directory, for relative paths in errors
 * @throws {InvalidValue} unless the path identifies exactly one binary
 */
export function findCargoBinary(path: string, directory: string): CargoBinary {
  const place = basename(path) === MANIFEST ? dirname(path) : path;
  const crates = listAncestors(place).filter(hasManifest);
  if (crates.length === 0)
    throw new InvalidValue(`Must belong to a Cargo project, and no ${MANIFEST} is beside or above it`);

  // Look upwards for the nearest crate that has a binary at this path. If no crate does, search the workspace
  // members below the path.
  const isInPlace = ({ entry, folder }: CargoBinary): boolean => folder === place || isWithin(entry, place);
  const own = crates
    .map((folder) => listCrateBinaries(folder).filter(isInPlace))
    .find((found) => found.length > 0);
  const binaries = own ?? listBinariesBelow(place);
  const [only] = binaries.length === 1 ? binaries : (own ?? []).filter(({ isDefault }) => isDefault);
  if (only !== undefined) return only;

  const choices = binaries.length > 0 ? binaries : crates.flatMap(listCrateBinaries);
  if (choices.length === 0)
    throw new InvalidValue("Must be a Cargo project with a binary, such as src/main.rs");
  const problem = binaries.length > 0 ? "It has several binaries" : "It is not the main file of a binary";
  const options = choices.map(({ entry }) => `  --module ${shellQuote(displayPath(entry, directory))}`);
  throw new InvalidValue([`${problem}. Choose one:`, ...options].join("\n"));
}

/** Returns null unless the path identifies exactly one Rust binary. */
export function tryCargoBinary(path: string, directory: string): CargoBinary | null {
  try {
    return isRustProgram(path) ? findCargoBinary(path, directory) : null;
  } catch (error) {
    if (error instanceof InvalidValue) return null;
    throw error;
  }
}

/** Lists the binaries of all crates in and below a folder. */
export function listBinariesBelow(path: string): readonly CargoBinary[] {
  if (!isFolder(path)) return [];
  const manifests = listProjectFiles(path).filter((file) => basename(file) === MANIFEST);
  return manifests.flatMap((manifest) => listCrateBinaries(join(path, dirname(manifest))));
}

function listCrateBinaries(folder: string): readonly CargoBinary[] {
  const binFolder = join(folder, "src/bin");
  const inBinFolder = listEntries(binFolder).map(({ name }) =>
    name.endsWith(".rs") ? join(binFolder, name) : join(binFolder, name, "main.rs"),
  );
  return listBinaries(folder, [join(folder, "src/main.rs"), ...inBinFolder].filter(isRegularFile));
}

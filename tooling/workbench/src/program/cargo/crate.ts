/**
 * Reads a crate's binaries, by the rules in "Cargo Targets" of The Cargo Book. `cargo metadata` would know them
 * too, but may download a toolchain, and finding programs must not run anything.
 */
import { existsSync } from "node:fs";
import { basename, join, relative } from "node:path";
import { parse } from "smol-toml";
import { listAncestors } from "../../files.ts";
import { isWithin } from "../files/project-files.ts";
import { readSource } from "../files/source-tree.ts";

export const MANIFEST = "Cargo.toml";

export type Table = Readonly<Record<string, unknown>>;

/** All paths are absolute. */
export interface CargoBinary {
  readonly name: string;
  /** The file with its `main`. */
  readonly entry: string;
  /** The name of its package. */
  readonly crate: string;
  /** The folder of its package. */
  readonly folder: string;
  /** The folder of its workspace, or else of its package. */
  readonly workspace: string;
  /** Whether the manifest names it as `default-run`. */
  readonly isDefault: boolean;
}

/**
 * @param sources - the absolute paths of the files among which Cargo's conventions may find binaries
 * @param directory - the working directory. For a crate inside it, the search for a workspace ends there.
 */
export function listBinaries(
  folder: string,
  sources: readonly string[],
  directory: string,
): readonly CargoBinary[] {
  const manifest = readManifest(folder);
  const { name: crate, "default-run": defaultName }: Table = Object(manifest.package);
  if (typeof crate !== "string") return [];

  const namesByEntry = new Map<string, string>();
  for (const path of sources) {
    const inCrate = relative(folder, path);
    const name = inCrate === "src/main.rs" ? crate : /^src\/bin\/([^/]+?)(\/main)?\.rs$/.exec(inCrate)?.[1];
    if (name !== undefined) namesByEntry.set(path, name);
  }
  const declarations: readonly unknown[] = Array.isArray(manifest.bin) ? manifest.bin : [];
  for (const declaration of declarations) {
    const { name, path = "src/main.rs" }: Table = Object(declaration);
    if (typeof name !== "string" || typeof path !== "string") continue;
    const isInferred = !("path" in Object(declaration)) && [...namesByEntry.values()].includes(name);
    if (!isInferred) namesByEntry.set(join(folder, path), name);
  }

  const workspace = findWorkspace(folder, directory);
  return Array.from(namesByEntry, ([entry, name]) => ({
    name,
    entry,
    crate,
    folder,
    workspace,
    isDefault: name === defaultName,
  }));
}

export function hasManifest(folder: string): boolean {
  return existsSync(join(folder, MANIFEST));
}

function findWorkspace(folder: string, directory: string): string {
  const isSearched = (parent: string): boolean => !isWithin(folder, directory) || isWithin(parent, directory);
  const parents = listAncestors(folder).filter(isSearched).filter(hasManifest);
  return parents.find((parent) => "workspace" in readManifest(parent)) ?? folder;
}

/** Cargo explains a syntax error best, so a damaged manifest only declares nothing. */
function readManifest(folder: string): Table {
  try {
    return parse(readSource({ root: folder }, MANIFEST));
  } catch {
    return { package: { name: basename(folder) } };
  }
}

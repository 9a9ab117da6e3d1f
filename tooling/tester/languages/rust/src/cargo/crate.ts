/**
 * Lists a crate's binaries, following "Cargo Targets" in The Cargo Book. Avoids `cargo metadata`, which may
 * download a toolchain: program discovery must not run anything.
 */
import { existsSync, realpathSync } from "node:fs";
import { basename, join, relative, resolve } from "node:path";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { readSource } from "@gossip-glomers/host/files/source-tree";
import { listAncestors } from "@gossip-glomers/trace/file-system";
import { parse } from "smol-toml";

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
  /** The real path of the workspace root, or of the package if there is no workspace. rustc runs there. */
  readonly workspace: string;
  /** Whether the manifest names it as `default-run`. */
  readonly isDefault: boolean;
}

/**
 * @param sources - absolute paths to check against Cargo's conventions for binaries, such as `src/bin/x.rs`
 */
export function listBinaries(folder: string, sources: readonly string[]): readonly CargoBinary[] {
  const manifest = readManifest(folder);
  const { name: crate, "default-run": defaultName, workspace: namedRoot }: Table = Object(manifest.package);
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

  const workspace = findWorkspace(realpathSync(folder), namedRoot);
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

export function isWorkspace(folder: string): boolean {
  return hasManifest(folder) && "workspace" in readManifest(folder);
}

/** @param namedRoot - the manifest's `package.workspace` */
function findWorkspace(folder: string, namedRoot: unknown): string {
  if (typeof namedRoot === "string") return resolve(folder, namedRoot);
  return listAncestors(folder).find((parent) => isWorkspace(parent) && !excludes(parent, folder)) ?? folder;
}

/** A path in `members` wins over one in `exclude`. */
function excludes(root: string, folder: string): boolean {
  const { exclude, members }: Table = Object(readManifest(root).workspace);
  const covers = (paths: unknown): boolean =>
    Array.isArray(paths) && paths.some((path) => isWithin(folder, resolve(root, String(path))));
  return covers(exclude) && !covers(members);
}

/** Treats an invalid manifest as a bare package, and leaves it to Cargo to report the syntax error. */
function readManifest(folder: string): Table {
  try {
    return parse(readSource({ root: folder }, MANIFEST));
  } catch {
    return { package: { name: basename(folder) } };
  }
}

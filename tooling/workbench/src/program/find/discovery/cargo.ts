/**
 * Finds Cargo's binaries, by the rules in "Cargo Targets" of The Cargo Book. `cargo metadata` would know them
 * too, but may download a toolchain, and finding programs must not run anything.
 */
import { existsSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { parse } from "smol-toml";
import { isWithin } from "../../files/project-files.ts";
import { readSource, type SourceTree } from "../../files/source-tree.ts";
import { type Candidate, createSourceLaunch, type Launch, listProjectFolders } from "./candidate.ts";
import { canReply, mentionsProtocol, readCodeSigns } from "./code-signs.ts";

const MANIFEST = "Cargo.toml";

const MODULE_DECLARATION = /\bmod\s+\w+\s*;|\binclude!/;

/** A path that may lead into the crate's library or a dependency, as opposed to `std::io` or `String::new`. */
const OUTWARD_PATH = /(?<![\w:])(::)?(?!std::)[a-z_]\w*::|\buse\s+(?!std\b)|\bextern crate\b/;

type Table = Readonly<Record<string, unknown>>;

interface Crate {
  readonly name: string;
  readonly folder: string;
  /** The folder of its workspace, or else its own. */
  readonly workspace: string;
}

export function findCargoPrograms(tree: SourceTree): readonly Candidate[] {
  const manifests = tree.manifests.filter((path) => basename(path) === MANIFEST);
  return manifests.flatMap((manifest) => findCratePrograms(tree, manifest));
}

function findCratePrograms(tree: SourceTree, manifestPath: string): readonly Candidate[] {
  const folder = dirname(manifestPath);
  const manifest = readManifest(tree, folder);
  const { name }: Table = Object(manifest.package);
  if (typeof name !== "string") return [];
  const isWorkspace = (parent: string): boolean => "workspace" in readManifest(tree, parent);
  const workspace = listProjectFolders(tree, manifestPath, MANIFEST).find(isWorkspace) ?? folder;
  const crate = { name, folder, workspace };

  const binaries = listBinaries(tree, crate, manifest);
  const workspaceFiles = tree.sources
    .filter((path) => path.endsWith(".rs") && isWithin(path, workspace))
    .map((path) => ({ path, text: readSource(tree, path) }));
  const modules = workspaceFiles.filter(({ path }) => isWithin(path, folder) && !binaries.has(path));
  const workspaceHasProtocol = workspaceFiles.some(({ text }) => mentionsProtocol(text));
  return [...binaries].map(([entry, binary]) => {
    const text = readSource(tree, entry);
    const hasModules = MODULE_DECLARATION.test(text);
    const usesOtherCode = hasModules || OUTWARD_PATH.test(text);
    const signs = readCodeSigns({ path: entry, text }, usesOtherCode ? modules : []);
    // A library that several binaries share declares the messages of them all.
    const isShownByEntry = binaries.size > 1 && !hasModules && signs.entryWorkloads.length > 0;
    return {
      ...signs,
      workloads: isShownByEntry ? signs.entryWorkloads : signs.workloads,
      // Serde derives `init_ok` from `InitOk`, and the envelope may be in another crate.
      isNode: signs.isNode || workspaceHasProtocol,
      canReply: signs.canReply || (usesOtherCode && canReply(workspaceFiles)),
      entry,
      launch: planBuild(tree, crate, entry, binary),
      fallback: null,
      binaryNames: [binary],
    };
  });
}

/** Builds in the crate's folder, where Cargo finds its `.cargo/config.toml`, and with the owner's profile. */
function planBuild({ root }: SourceTree, crate: Crate, entry: string, binary: string): Launch {
  const target = join(crate.workspace, "target");
  const isDebug = existsSync(join(root, target, "debug")) && !existsSync(join(root, target, "release"));
  // Line numbers trace a panic to the node's code. Asked of every package, they would recompile the dependencies.
  const release = ["--release", "--config", `profile.release.package.${crate.name}.debug=1`];
  const words = ["cargo", "build", ...(isDebug ? [] : release), `--bin=${binary}`];
  const usualPath = join(target, isDebug ? "debug" : "release", binary);
  return createSourceLaunch(entry, usualPath, { words, folder: crate.folder, cargoBinary: binary });
}

/** Returns the names of a crate's binaries, by their source files. */
function listBinaries(tree: SourceTree, crate: Crate, manifest: Table): ReadonlyMap<string, string> {
  const binaries = new Map<string, string>();
  for (const path of tree.sources) {
    const inCrate = relative(crate.folder, path);
    const name =
      inCrate === "src/main.rs" ? crate.name : /^src\/bin\/([^/]+?)(\/main)?\.rs$/.exec(inCrate)?.[1];
    if (name !== undefined) binaries.set(path, name);
  }
  const declarations: readonly unknown[] = Array.isArray(manifest.bin) ? manifest.bin : [];
  for (const declaration of declarations) {
    const { name, path = "src/main.rs" }: Table = Object(declaration);
    if (typeof name !== "string" || typeof path !== "string") continue;
    const isInferred = !("path" in Object(declaration)) && [...binaries.values()].includes(name);
    if (!isInferred) binaries.set(join(crate.folder, path), name);
  }
  return binaries;
}

/** Cargo explains a syntax error best, so a damaged manifest only declares nothing. */
function readManifest(tree: SourceTree, folder: string): Table {
  try {
    return parse(readSource(tree, join(folder, MANIFEST)));
  } catch {
    return { package: { name: basename(join(tree.root, folder)) } };
  }
}

/** Returns the executable that `cargo build --message-format json…` reports on stdout, or null. */
export function findCargoExecutable(stdout: string, binary: string): string | null {
  for (const line of stdout.split("\n")) {
    if (!line.startsWith("{") || !line.includes('"executable":"')) continue;
    const { target, executable }: Table = JSON.parse(line);
    const { name }: Table = Object(target);
    if (name === binary && typeof executable === "string") return executable;
  }
  return null;
}

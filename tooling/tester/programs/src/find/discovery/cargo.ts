/** Finds Cargo's binaries. */
import { basename, dirname, join, relative } from "node:path";
import { createLaunch } from "@gossip-glomers/host/build/launch";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { listProjectFolders, readSource, type SourceTree } from "@gossip-glomers/host/files/source-tree";
import { isWorkspace, listBinaries, MANIFEST } from "@gossip-glomers/rust/cargo/crate";
import { tryCargoBinary } from "@gossip-glomers/rust/cargo/find-binary";
import { planProcessLaunch } from "@gossip-glomers/rust/cargo/plan-build";
import type { Candidate } from "./candidate.ts";
import { canReply, readCodeTraits, readFileTraits, type SourceText } from "./code-traits.ts";

const MODULE_DECLARATION = /\bmod\s+\w+\s*;|\binclude!/;

/**
 * Matches Rust paths that may refer to the crate's library or a dependency. Does not match `std::io` or
 * `String::new`.
 */
const OUTWARD_PATH = /(?<![\w:])(::)?(?!std::)[a-z_]\w*::|\buse\s+(?!std\b)|\bextern crate\b/;

export function findCargoPrograms(tree: SourceTree): readonly Candidate[] {
  const manifests = tree.manifests.filter((path) => basename(path) === MANIFEST);
  if (manifests.length === 0) return [];
  const rustFiles = tree.sources
    .filter((path) => path.endsWith(".rs"))
    .map((path) => ({ path, text: readSource(tree, path) }));
  return manifests.flatMap((manifest) => findCratePrograms(tree, manifest, rustFiles));
}

function findCratePrograms(
  tree: SourceTree,
  manifestPath: string,
  rustFiles: readonly SourceText[],
): readonly Candidate[] {
  const folder = dirname(manifestPath);
  const { root } = tree;
  const binaries = listBinaries(
    join(root, folder),
    rustFiles.filter(({ path }) => isWithin(path, folder)).map(({ path }) => join(root, path)),
  );
  if (binaries.length === 0) return [];
  const parents = listProjectFolders(tree, manifestPath, MANIFEST);
  const workspace = parents.find((parent) => isWorkspace(join(root, parent))) ?? folder;
  const entries = new Set(binaries.map(({ entry }) => relative(root, entry)));
  const workspaceFiles = rustFiles.filter(({ path }) => isWithin(path, workspace));
  const modules = workspaceFiles.filter(({ path }) => isWithin(path, folder) && !entries.has(path));
  const workspaceTraits = workspaceFiles.map(readFileTraits);
  const workspaceHasProtocol = workspaceTraits.some(({ isNode }) => isNode);
  return binaries.map((binary) => {
    const entry = relative(root, binary.entry);
    const text = readSource(tree, entry);
    const hasModules = MODULE_DECLARATION.test(text);
    const usesOtherCode = hasModules || OUTWARD_PATH.test(text);
    const traits = readCodeTraits({ path: entry, text }, usesOtherCode ? modules : []);
    // If the crate has several binaries, detect each binary's workloads from its entry file alone. The shared
    // library would mislead us, because it declares every binary's messages.
    const isShownByEntry = binaries.length > 1 && !hasModules && traits.entryWorkloads.length > 0;
    // Check that `--module ENTRY` finds this binary. The lookup fails if the manifest declares an entry file
    // outside the crate's folder.
    const isNamedByEntry = tryCargoBinary(binary.entry, root)?.folder === binary.folder;
    return {
      ...traits,
      workloads: isShownByEntry ? traits.entryWorkloads : traits.workloads,
      // Search the whole workspace for mentions of the protocol. This crate may lack the text `init_ok`, because
      // Serde derives it from `InitOk`. The message envelope may also be defined in another crate.
      isNode: traits.isNode || workspaceHasProtocol,
      canReply: traits.canReply || (usesOtherCode && canReply(workspaceTraits)),
      entry,
      launch: planProcessLaunch(binary, root),
      fallback: null,
      ...(isNamedByEntry && { challengeLaunch: createLaunch("module", entry) }),
      binaryNames: [binary.name],
    };
  });
}

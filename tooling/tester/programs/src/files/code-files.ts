/** Lists the files to search for programs. */
import { dirname, join } from "node:path";
import { isWithin, listProjectFiles } from "@gossip-glomers/host/files/project-files";
import { createSourceTree, isSource, readSource } from "@gossip-glomers/host/files/source-tree";
import { mentionsProtocol } from "../find/discovery/code-traits.ts";
import { listTemplateFiles } from "../find/discovery/template.ts";

/** Folders with third-party code or tests. */
export const VENDOR_OR_TEST_FOLDERS: RegExp = /(^|\/)(vendor|third_party|deps|tests?|__tests__|testdata)\//;

const RETIRED_FOLDERS = /(^|\/)(archived?|backups?|old)\//;

/**
 * Lists the project's files, using `.gitignore` to skip build output.
 *
 * Some users add their solutions to `.gitignore` to keep them private. So we include ignored sources in two
 * cases: a template's files are ignored, or all code that uses the Maelstrom protocol is ignored.
 */
export function listCodeFiles(root: string, onSkipped?: () => void): readonly string[] {
  const files = listProjectFiles(root, { withTracked: true, onSkipped });
  const templateFiles = listTemplateFiles(root);
  const hasTemplateFiles = templateFiles.every((path) => files.includes(path));
  if (hasTemplateFiles && speaksProtocol(root, files)) return files;
  const { sources, manifests } = createSourceTree(root, listProjectFiles(root, { withIgnored: true }));
  if (hasTemplateFiles && !speaksProtocol(root, sources)) return files;
  return [...new Set([...templateFiles, ...files, ...sources, ...manifests])];
}

function speaksProtocol(root: string, files: readonly string[]): boolean {
  return selectLiveFiles(files).some(
    (path) => isSource(path) && mentionsProtocol(readSource({ root }, path)),
  );
}

/** Excludes third-party code, tests, backups and Maelstrom's demos. */
export function selectLiveFiles(files: readonly string[]): readonly string[] {
  return omitMaelstrom(files).filter(
    (path) => !VENDOR_OR_TEST_FOLDERS.test(path) && !RETIRED_FOLDERS.test(path),
  );
}

/** Excludes the demos and docs of a Maelstrom release, which many users unpack in their repository. */
export function omitMaelstrom(files: readonly string[]): readonly string[] {
  const demos = files.filter((path) => /(^|\/)demo\/ruby\/echo\.rb$/.test(path));
  const releasePaths = demos.flatMap((path) => {
    const maelstrom = dirname(dirname(dirname(path)));
    return ["demo", "doc", "README.md"].map((name) => join(maelstrom, name));
  });
  return files.filter((path) => !releasePaths.some((prefix) => isWithin(path, prefix)));
}

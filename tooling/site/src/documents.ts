/** The Markdown pages that the documentation tests check, and that the site shows. */
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { listPackages } from "@gossip-glomers/release/published";

export const root: string = resolve(import.meta.dirname, "../../..");

export interface Document {
  readonly path: string;
  readonly text: string;
}

const listPages = (folder: string): readonly string[] =>
  listFolder(join(root, folder))
    .filter((name) => name.endsWith(".md"))
    .map((name) => join(folder, name));

/** Lists the READMEs of the actions, the packages, and the folders that group packages. */
function listReadmes(): readonly string[] {
  const actions = listFolder(join(root, ".github/actions")).map((name) => join(".github/actions", name));
  const packages = listPackages(root).flatMap(({ path }) => [dirname(path), path]);
  return [...actions, ...new Set(packages)]
    .map((folder) => join(folder, "README.md"))
    .filter((path) => existsSync(join(root, path)));
}

const readDocument = (path: string): Document => ({ path, text: readFileSync(join(root, path), "utf8") });

export const documents: readonly Document[] = [
  "README.md",
  "CONTRIBUTING.md",
  ...["docs", "docs/guides", "docs/reference", "docs/internals"].flatMap(listPages),
  ...listPages("packages/protocol/docs"),
  ...listReadmes(),
].map(readDocument);

/** The changelogs are on the site, but the documentation tests skip them, because they name removed options. */
export const changelogs: readonly Document[] = listPackages(root)
  .map(({ path }) => join(path, "CHANGELOG.md"))
  .filter((path) => existsSync(join(root, path)))
  .map(readDocument);

/** Derives an anchor from a heading as GitHub does. */
export function toAnchor(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-");
}

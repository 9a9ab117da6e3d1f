/** The Markdown pages that the documentation tests check, and that the site shows. */
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";

export const root: string = resolve(import.meta.dirname, "../../..");

export interface Document {
  readonly path: string;
  readonly text: string;
}

const listPages = (folder: string): readonly string[] =>
  listFolder(join(root, folder))
    .filter((name) => name.endsWith(".md"))
    .map((name) => join(folder, name));

const listReadmes = (folder: string): readonly string[] =>
  listFolder(join(root, folder))
    .map((name) => join(folder, name, "README.md"))
    .filter((path) => existsSync(join(root, path)));

export const documents: readonly Document[] = [
  "README.md",
  "CONTRIBUTING.md",
  ...["docs", "docs/guides", "docs/reference", "docs/internals"].flatMap(listPages),
  ...listPages("packages/protocol/docs"),
  ...[".github/actions", "packages", "tooling"].flatMap(listReadmes),
].map((path) => ({ path, text: readFileSync(join(root, path), "utf8") }));

/** Derives an anchor from a heading as GitHub does. */
export function toAnchor(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-");
}

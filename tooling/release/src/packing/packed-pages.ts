/**
 * Adapts a package's Markdown pages for its tarball, so that their links work and their text applies to npm.
 */
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import type { Manifest } from "./published.ts";
import { relink } from "./relink.ts";

export interface Edit {
  /** Relative to the package's folder. */
  readonly file: string;
  readonly before: string;
  readonly after: string;
}

const ALWAYS_PACKED = ["README.md", "LICENSE"];

export function relinkPages(
  root: string,
  folder: string,
  { files = [], repository }: Manifest,
): readonly Edit[] {
  const toRepositoryPath = (file: string): string => relative(root, join(folder, file));
  const packed = [...ALWAYS_PACKED, ...files].map(toRepositoryPath);
  const hasFile = (path: string): boolean => packed.some((entry) => `${path}/`.startsWith(`${entry}/`));
  const baseUrl = repository?.url.replace(/^git\+(.*)\.git$/, "$1/blob/main");

  const docs = files.includes("docs") ? listFolder(join(folder, "docs")) : [];
  const pages = ["README.md", ...docs.filter(isPage).map((name) => join("docs", name))];
  return pages.flatMap((file) => {
    const before = readFileSync(join(folder, file), "utf8");
    // Keep the "Not on npm yet" note when a user packs from a clone. `repository` is then undefined, because
    // only `.ci/ready-to-publish` sets it.
    const text = repository === undefined ? before : removeUnpublishedNote(before);
    const after = relink(text, { page: toRepositoryPath(file), hasFile, baseUrl });
    return after === before ? [] : [{ file, before, after }];
  });
}

/** Removes the quoted paragraph that says how to install a package until it is on npm. */
export function removeUnpublishedNote(page: string): string {
  return page.replace(/^> \*\*Not on npm yet\.\*\*.*\n(>.*\n)*\n?/gm, "");
}

/** Lists the links in an installed package or a project that lead to no file. */
export function listDeadLinks(folder: string, files: readonly string[]): readonly string[] {
  const dead: string[] = [];
  for (const page of files.filter(isPage)) {
    const text = readFileSync(join(folder, page), "utf8");
    for (const [, target = ""] of text.matchAll(/\]\((?!https?:)([^)#\s]+)[^)\s]*\)/g)) {
      if (!existsSync(join(folder, dirname(page), target))) dead.push(`${target} in ${page}`);
    }
  }
  return dead;
}

function isPage(file: string): boolean {
  return file.endsWith(".md");
}

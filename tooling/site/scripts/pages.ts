/** The repository's Markdown pages, with their links fitted to the site. */
import { posix } from "node:path";
import { relink } from "@gossip-glomers/config/relink";
import { type Document, documents } from "../../ci/test/documents.ts";

const { GITHUB_SERVER_URL, GITHUB_REPOSITORY } = process.env;

/** Only a workflow knows the repository's address. Without it, a link to a source file becomes its path. */
const baseUrl = GITHUB_REPOSITORY ? `${GITHUB_SERVER_URL}/${GITHUB_REPOSITORY}/blob/main` : undefined;

/** GitHub Pages leaves out hidden folders. */
const toSitePath = (path: string): string => path.replace(/^\.github\//, "github/");

const sitePaths = new Set(documents.map(({ path }) => toSitePath(path)));

/** Returns the site's page for a path in the repository. As on GitHub, a folder stands for its README. */
export function findPage(path: string): string | undefined {
  const candidates = [path, posix.join(path, "README.md")].map(toSitePath);
  return candidates.find((candidate) => sitePaths.has(candidate));
}

const isPicture = (path: string): boolean => /\.(png|svg)$/.test(path);

const isOnSite = (path: string): boolean => isPicture(path) || findPage(path) !== undefined;

export const pages: readonly Document[] = documents.map(({ path, text }) => ({
  path: toSitePath(path),
  text: relink(text, { page: path, hasFile: isOnSite, baseUrl }),
}));

/** The repository's Markdown pages, with their links fitted to the site. */
import { posix } from "node:path";
import { relink } from "@gossip-glomers/config/relink";
import { type Document, documents } from "../../ci/test/documents.ts";

const { GITHUB_SERVER_URL = "https://github.com", GITHUB_REPOSITORY } = process.env;

/** Only a workflow knows the repository's address. Without it, a link to a source file becomes its path. */
export const repositoryUrl = GITHUB_REPOSITORY ? `${GITHUB_SERVER_URL}/${GITHUB_REPOSITORY}` : undefined;

const baseUrl = repositoryUrl && `${repositoryUrl}/blob/main`;

/** GitHub Pages leaves out hidden folders. */
const toSitePath = (path: string): string => path.replace(/^\.github\//, "github/");

const sitePaths = new Set(documents.map(({ path }) => toSitePath(path)));

/** Returns the site's page for a path in the repository. As on GitHub, a folder stands for its README. */
export function findPage(path: string): string | undefined {
  const candidates = [path, posix.join(path, "README.md")].map(toSitePath);
  return candidates.find((candidate) => sitePaths.has(candidate));
}

/** Returns the address at which GitHub edits a page's source. Generated pages, such as the API's, have none. */
export function findEditUrl(sitePath: string): string | undefined {
  const source = documents.find(({ path }) => toSitePath(path) === sitePath);
  return repositoryUrl && source && `${repositoryUrl}/edit/main/${source.path}`;
}

const isPicture = (path: string): boolean => /\.(png|svg)$/.test(path);

const isOnSite = (path: string): boolean => isPicture(path) || findPage(path) !== undefined;

export const pages: readonly Document[] = documents.map(({ path, text }) => ({
  path: toSitePath(path),
  text: relink(text, { page: path, hasFile: isOnSite, baseUrl }),
}));

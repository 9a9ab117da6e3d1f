/** The repository's Markdown pages, with links rewritten for the site. */
import { posix } from "node:path";
import { relink } from "@gossip-glomers/release/relink";
import { changelogs, type Document, documents } from "../src/documents.ts";

const { GITHUB_SERVER_URL = "https://github.com", GITHUB_REPOSITORY } = process.env;

/** Known only in GitHub Actions. Without it, links to source files only name their path. */
export const repositoryUrl = GITHUB_REPOSITORY ? `${GITHUB_SERVER_URL}/${GITHUB_REPOSITORY}` : undefined;

/** Stands for the repository's address if that is unknown. `markdown.ts` turns such links into tooltips. */
export const UNKNOWN_REPOSITORY = "repository:";

const baseUrl = repositoryUrl === undefined ? UNKNOWN_REPOSITORY : `${repositoryUrl}/blob/main`;

/** Renames `.github`, because GitHub Pages omits hidden folders. */
const toSitePath = (path: string): string => path.replace(/^\.github\//, "github/");

const sources = [...documents, ...changelogs];

const sitePaths = new Set(sources.map(({ path }) => toSitePath(path)));

/** Returns the site's page for a path in the repository. As on GitHub, a folder stands for its README. */
export function findPage(path: string): string | undefined {
  const candidates = [path, posix.join(path, "README.md")].map(toSitePath);
  return candidates.find((candidate) => sitePaths.has(candidate));
}

/** Returns a page's GitHub edit URL. Generated pages, such as the API reference, have none. */
export function findEditUrl(sitePath: string): string | undefined {
  const source = sources.find(({ path }) => toSitePath(path) === sitePath);
  return repositoryUrl && source && `${repositoryUrl}/edit/main/${source.path}`;
}

const isPicture = (path: string): boolean => /\.(png|svg)$/.test(path);

const isOnSite = (path: string): boolean => isPicture(path) || findPage(path) !== undefined;

export const pages: readonly Document[] = sources.map(({ path, text }) => ({
  path: toSitePath(path),
  text: relink(text, { page: path, hasFile: isOnSite, baseUrl }),
}));

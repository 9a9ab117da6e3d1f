/**
 * Recognises the node of a project from `glomers new`. A file's name is not enough: in many repositories,
 * `node.py` is the library.
 */
import { existsSync } from "node:fs";
import { join, normalize } from "node:path";
import { readSource } from "@gossip-glomers/host/files/source-tree";
import { TEMPLATE_LIBRARY_OPENING } from "@gossip-glomers/host/template-library";
import { TEMPLATES } from "../../templates.ts";

/**
 * Matches the title that `glomers new` generates. The README contains it, and so do most node
 * files.
 */
const TITLE = /A node for Maelstrom's workload `?([\w-]+)/;

/** The title of an `--empty` node. It is meant for beginners, so it does not mention Maelstrom. */
const EMPTY_NODE_TITLE = /A node for ([\w-]+), made by glomers new\./;

/**
 * The first words of each support file. They identify a template even after the user rewrites the node and
 * the README.
 */
const SUPPORT_FILE_OPENINGS = [
  TEMPLATE_LIBRARY_OPENING,
  "Package maelstrom runs a node: it reads and writes",
  "Runs the server on stdin and stdout: for real time",
];

/** Paths are relative to the root of the search. */
export interface Template {
  readonly folder: string;
  /**
   * The path of the README. We generated the command in it, so that command says nothing about the user's
   * intent.
   */
  readonly readme: string;
  /** The node and its support files. */
  readonly files: readonly string[];
  /** The project's original workload. Null if the user has removed the titles that named it. */
  readonly workload: string | null;
}

/** Returns the `glomers new` project that has `entry` as its node, or null. */
export function identifyTemplate(root: string, entry: string): Template | null {
  const language = TEMPLATES.find(({ source }) => `/${entry}`.endsWith(`/${source}`));
  if (language === undefined || !existsSync(join(root, entry))) return null;
  const { source, supportFiles } = language;
  const folder = normalize(`${entry.slice(0, -source.length)}.`);
  const read = (name: string): string => readSource({ root }, join(folder, name));
  const isOurs = (text: string): boolean => SUPPORT_FILE_OPENINGS.some((opening) => text.includes(opening));

  const readme = read("README.md");
  const readmeTitle = readme.includes(`\`${source}\``) ? TITLE.exec(readme) : null;
  const node = read(source);
  const title = readmeTitle ?? TITLE.exec(node) ?? EMPTY_NODE_TITLE.exec(node);
  if (title === null && !supportFiles.map(read).some(isOurs)) return null;
  const paths = [source, ...supportFiles]
    .filter((name) => !name.startsWith("."))
    .map((name) => join(folder, name));
  return {
    folder,
    readme: join(folder, "README.md"),
    files: paths.filter((path) => existsSync(join(root, path))),
    workload: title?.[1] ?? null,
  };
}

/** Returns the template's files if `root` is a `glomers new` project. */
export function listTemplateFiles(root: string): readonly string[] {
  return TEMPLATES.flatMap(({ source }) => identifyTemplate(root, source)?.files ?? []);
}

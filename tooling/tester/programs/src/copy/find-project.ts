/**
 * Finds the folder to copy. A package reaches its siblings through a workspace's links, and a Python script reaches
 * its project through an editable install. So a copy of the current folder alone would mix copies with originals.
 */
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join, matchesGlob, normalize, relative } from "node:path";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { ifAccessible, isRegularFile, listAncestors, readIfPresent } from "@gossip-glomers/trace/file-system";

const PYTHON_MANIFESTS = ["pyproject.toml", "setup.py"];
const MANIFESTS = ["package.json", "Cargo.toml", ...PYTHON_MANIFESTS];

/** These capture the list of a workspace's members. */
const PNPM_MEMBERS = /^packages:(.*(?:\r?\n(?:[ \t#-].*)?)*)/m;
const UV_MEMBERS = /^\[tool\.uv\.workspace\][\s\S]*?^members\s*=\s*\[([^\]]*)/m;

/** Matches a comment, or captures an item of a list in YAML or TOML. */
const LIST_ITEM = /#.*|"([^"]*)"|'([^']*)'|([^\s,[\]]+)/g;

/**
 * Returns the root of the workspace that lists the package around `directory`, or else of the Python project around
 * it, or else `directory`. A manifest in the home folder does not count, because it is usually there by accident.
 */
export function findProject(directory: string, home: string = homedir()): string {
  const ancestors = listAncestors(directory).filter((folder) => !isWithin(home, folder));
  const member = ancestors.find(isPackage);
  if (member === undefined) return directory;
  const workspace = ancestors.find((folder) => !isWithin(folder, member) && hasMember(folder, member));
  return workspace ?? (hasAnyFile(member, PYTHON_MANIFESTS) ? member : directory);
}

export function isPackage(folder: string): boolean {
  return hasAnyFile(folder, MANIFESTS);
}

function hasAnyFile(folder: string, names: readonly string[]): boolean {
  return names.some((name) => existsSync(join(folder, name)));
}

function hasMember(workspace: string, member: string): boolean {
  const path = relative(workspace, member);
  const matches = (pattern: string): boolean => matchesGlob(path, normalize(pattern).replace(/\/$/, ""));
  const patterns = listMemberPatterns(workspace);
  const isExcluded = patterns.some((pattern) => pattern.startsWith("!") && matches(pattern.slice(1)));
  return !isExcluded && patterns.some(matches);
}

function listMemberPatterns(workspace: string): readonly string[] {
  const read = (name: string): string => {
    const path = join(workspace, name);
    // Reading a FIFO would block.
    return isRegularFile(path) ? readIfPresent(path) : "";
  };
  return [
    ...parseNpmMembers(read("package.json")),
    ...parseList(read("pnpm-workspace.yaml"), PNPM_MEMBERS),
    ...parseList(read("pyproject.toml"), UV_MEMBERS),
  ];
}

/** Yarn and Bun use the same field as npm. Yarn 1 also accepts an object. */
function parseNpmMembers(manifest: string): readonly string[] {
  const workspaces: unknown = ifAccessible(() => JSON.parse(manifest).workspaces);
  const patterns: unknown = Array.isArray(workspaces) ? workspaces : Object(workspaces).packages;
  return Array.isArray(patterns) ? patterns.filter((pattern) => typeof pattern === "string") : [];
}

function parseList(text: string, listPattern: RegExp): readonly string[] {
  const list = listPattern.exec(text)?.[1] ?? "";
  const items = list.matchAll(LIST_ITEM).map((match) => match[1] ?? match[2] ?? match[3]);
  return items.toArray().filter((item) => item !== undefined);
}

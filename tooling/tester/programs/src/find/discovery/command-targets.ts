/**
 * Finds the program that a user's Maelstrom command refers to. The command usually names an executable, such
 * as `~/go/bin/maelstrom-counter`, which may be outdated or on another machine, so we look for its source.
 */
import { basename, dirname, join, normalize } from "node:path";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { listProjectFolders, readSource, type SourceTree } from "@gossip-glomers/host/files/source-tree";
import type { Candidate } from "./candidate.ts";
import { canDetectWorkload, NO_TRAITS } from "./code-traits.ts";
import type { MaelstromCommand } from "./maelstrom-commands.ts";

export interface CommandTarget {
  readonly command: MaelstromCommand;
  readonly candidate: Candidate;
}

/** Matches a path inside the project. Rejects variables, and anything that Make would parse as an option. */
const PLAIN_PATH = /^\w[\w+-]*([./][\w+-]+)*$/;

/**
 * Returns a target for each program that the command may refer to. The result may include a program outside
 * `candidates`.
 */
export function findCommandTargets(
  command: MaelstromCommand,
  candidates: readonly Candidate[],
  tree: SourceTree,
): readonly CommandTarget[] {
  // Skip nodes that implement other workloads. A README often keeps an old command after the user has
  // overwritten the code that it tested.
  const nodes = candidates.filter((candidate) => candidate.isNode && mayHandle(candidate, command.workload));
  const folder = dirname(command.file);
  const nearby = nodes.filter(({ entry }) => isWithin(entry, folder));
  const named = keepBestMatches(candidates, command.bin, ({ entry }) => [entry]).find(({ entry }) =>
    `/${command.bin}`.endsWith(`/${basename(entry)}`),
  );
  const wrapperWords =
    named === undefined || named.isNode ? [] : readSource(tree, named.entry).split(/[\s"']+/);

  // Use the first search with a result. They are ordered by strength of evidence: paths, builds, then
  // mentions.
  const searches = [
    // `--bin` names a source file in the command's folder.
    () => keepBestMatches(nearby, command.bin, ({ entry }) => [entry]),
    // The command's folder contains exactly one node.
    () => (folder !== "." && nearby.length === 1 ? nearby : []),
    // The command names a source elsewhere.
    () => keepBestMatches(nodes, command.bin, ({ entry }) => [entry]),
    // The command names a wrapper script, which names the source.
    () => keepMentioned(nodes, wrapperWords),
    // The executable's build command mentions the source.
    () => keepOne(keepMentioned(nodes, command.builders)),
    // Building one of the nodes produces a file with the name in `--bin`.
    () => keepBuildersOf(nearby, command),
    () => keepBuildersOf(nodes, command),
    // The lines around the command name the source.
    () => keepMentioned(nodes, command.context),
  ];
  for (const search of searches) {
    const found = search();
    if (found.length > 0) return found.map((candidate) => ({ command, candidate }));
  }

  const onlyNode = candidates.filter(({ isNode }) => isNode).length === 1 ? nodes[0] : undefined;
  if (onlyNode !== undefined) return [{ command, candidate: onlyNode }];

  // Fall back to a program whose code we cannot recognise. The searches have already rejected every node.
  const fallback = offerMakeTarget(command, tree, named) ?? named;
  return fallback === undefined || fallback.isNode ? [] : [{ command, candidate: fallback }];
}

/** Discards an ambiguous match, as when a Makefile builds every program to the same file. */
function keepOne(candidates: readonly Candidate[]): readonly Candidate[] {
  return candidates.length === 1 ? candidates : [];
}

/**
 * Whether a program may handle `workload`, judging by its code. Also returns true if detection cannot tell:
 * either `workload` is not from the challenges, or the code mentions no message types.
 */
function mayHandle({ workloads, declaredWorkloads }: Candidate, workload: string): boolean {
  if (!canDetectWorkload(workload) || workloads.length === 0) return true;
  return workloads.includes(workload) || declaredWorkloads.includes(workload);
}

/**
 * Keeps the nodes whose executable name matches the command. If several match, prefers the nodes mentioned in
 * or just before the command.
 */
function keepBuildersOf(
  nodes: readonly Candidate[],
  { bin, context }: MaelstromCommand,
): readonly Candidate[] {
  const listOutputs = ({ entry, binaryNames }: Candidate): readonly string[] =>
    binaryNames.map((name) => join(dirname(dirname(entry)), name));
  const builders = keepBestMatches(nodes, bin.replace(/\.(exe|out|jar|[cm]?js)$/, ""), listOutputs);
  const mentioned = keepMentioned(builders, context);
  return mentioned.length > 0 ? mentioned : builders;
}

/**
 * Keeps the candidates that share the most trailing path segments with `path`. At least the last segment must
 * match.
 */
function keepBestMatches(
  candidates: readonly Candidate[],
  path: string,
  listPaths: (candidate: Candidate) => readonly string[],
): readonly Candidate[] {
  const scores = candidates.map((candidate) =>
    Math.max(0, ...listPaths(candidate).map((own) => countSharedElements(own, path))),
  );
  const best = Math.max(1, ...scores);
  return candidates.filter((_, index) => scores[index] === best);
}

function countSharedElements(path: string, other: string): number {
  const elements = path.split("/").reverse();
  const otherElements = other.split("/").reverse();
  const firstDifference = elements.findIndex((element, index) => element !== otherElements[index]);
  return firstDifference === -1 ? elements.length : firstDifference;
}

/** Keeps the candidates whose entry or folder is among the words, as in `go build ./cmd/echo`. */
function keepMentioned(candidates: readonly Candidate[], words: readonly string[]): readonly Candidate[] {
  const paths = words.map((word) => `/${word.replace(/[;/]+$/, "")}`);
  const keep = (getPath: (candidate: Candidate) => string): readonly Candidate[] =>
    candidates.filter((candidate) => paths.some((path) => path.endsWith(`/${getPath(candidate)}`)));
  const byEntry = keep(({ entry }) => entry);
  return byEntry.length > 0 ? byEntry : keep(({ entry }) => dirname(entry));
}

/**
 * Proposes building with the user's Makefile, for languages that we cannot build ourselves. We never run this
 * build automatically, because a Makefile can do anything.
 *
 * @param existing - the existing file that `bin` names, if any. A script needs no build.
 */
function offerMakeTarget(
  { file, bin }: MaelstromCommand,
  tree: SourceTree,
  existing: Candidate | undefined,
): Candidate | undefined {
  const [folder] = listProjectFolders(tree, file, "Makefile");
  const target = normalize(bin);
  if (folder === undefined || !PLAIN_PATH.test(target)) return undefined;
  if (existing !== undefined && readSource(tree, existing.entry).startsWith("#!")) return undefined;
  const entry = join(folder, target);
  if (!PLAIN_PATH.test(entry)) return undefined;
  const rules = Array.from(
    readSource(tree, join(folder, "Makefile")).matchAll(/^(\w[^\s:=]*):(?!=)/gm),
    ([, name]) => name,
  );
  const words = ["make", ...(folder === "." ? [] : ["-C", folder])];
  // Omit the target if it is the first rule, which is Make's default.
  if (rules.indexOf(target) > 0) words.push(target);
  const start = { kind: "bin", file: entry } as const;
  const launch = { options: { ...start, build: words.join(" ") }, start, build: { words, folder: "." } };
  return { ...NO_TRAITS, entry, launch, fallback: null, binaryNames: [] };
}

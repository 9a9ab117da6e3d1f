/** The checkers can be audited one folder at a time: no folder of `src` depends on itself through others. */
import { readFileSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { expect, test } from "vitest";

const SOURCE = join(import.meta.dirname, "../src");

type ImportGraph = ReadonlyMap<string, ReadonlySet<string>>;

/**
 * Builds the import graph of a folder's top-level files and subfolders, including type imports. Each
 * subfolder's whole tree is one vertex.
 */
function readImportGraph(folder: string): ImportGraph {
  const topLevelEntry = (path: string): string => path.split(sep)[0] ?? path;
  const graph = new Map<string, Set<string>>();
  for (const path of listFolder(folder, { recursive: true })) {
    if (!path.endsWith(".ts") || path.endsWith(".test.ts")) continue;
    const importer = topLevelEntry(path);
    const imported = graph.get(importer) ?? new Set<string>();
    for (const [, specifier = ""] of readFileSync(join(folder, path), "utf8").matchAll(/ from "(\.[^"]+)"/g))
      imported.add(topLevelEntry(join(dirname(path), specifier)));
    imported.delete(importer);
    graph.set(importer, imported);
  }
  return graph;
}

function findEntriesOnCycles(graph: ImportGraph): readonly string[] {
  return [...graph.keys()].filter((start) => {
    // A Set also iterates over what is added meanwhile, so this loop computes the transitive closure.
    const reachable = new Set(graph.get(start));
    for (const entry of reachable) for (const next of graph.get(entry) ?? []) reachable.add(next);
    return reachable.has(start);
  });
}

const FOLDERS = listFolder(SOURCE, { recursive: true }).filter((path) => !path.endsWith(".ts"));

test.each([".", ...FOLDERS])("the files and folders in src/%s have no import cycles", (folder) => {
  expect(findEntriesOnCycles(readImportGraph(join(SOURCE, folder)))).toEqual([]);
});

test("an import of the entry point from a folder would be found as a cycle", () => {
  const graph = new Map(readImportGraph(SOURCE)).set("run", new Set(["index.ts"]));
  expect(findEntriesOnCycles(graph)).toEqual(expect.arrayContaining(["run", "results", "index.ts"]));
});

/**
 * Round-trips the EDN files that Maelstrom wrote: reading and printing each must give the same text. The
 * files come from test/corpus, and from the folder `GLOMERS_CORPUS` if it is set.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { describe, expect, test } from "vitest";
import { prettyEdn, printEdn } from "./print.ts";
import { readEdn } from "./read.ts";

const PACKAGE = join(import.meta.dirname, "../..");
const SAMPLE = join(PACKAGE, "test/corpus");
const CORPUS = process.env.GLOMERS_CORPUS ?? "";

function findFiles(root: string, name: string): readonly string[] {
  if (!existsSync(root)) return [];
  return listFolder(root, { recursive: true })
    .filter((path) => path.endsWith(`/${name}`))
    .sort()
    .map((path) => join(root, path));
}

describe.each([SAMPLE, CORPUS].filter((root) => existsSync(root)))("Maelstrom's files in %s", (root) => {
  test("include at least one results.edn", () => {
    expect(findFiles(root, "results.edn")).not.toHaveLength(0);
  });

  test.each(findFiles(root, "results.edn"))("%s round-trips through prettyEdn", (path) => {
    const text = readFileSync(path, "utf8");
    expect(`${prettyEdn(readEdn(text))}\n`).toBe(text);
  });

  test.each(findFiles(root, "history.edn"))("every line of %s round-trips through printEdn", (path) => {
    const lines = readFileSync(path, "utf8").split("\n").filter(Boolean);
    // One comparison for all lines: half a million calls of `expect` would take longer than the reading.
    expect(lines.filter((line) => printEdn(readEdn(line)) !== line)).toStrictEqual([]);
  });
});

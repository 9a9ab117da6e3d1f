/**
 * Comments cite docs/internals/MAELSTROM.md by section, as in `MAELSTROM.md 10.7 and 14.2`. Those sections
 * must exist.
 */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { listPackages } from "@gossip-glomers/release/published";
import { expect, test } from "vitest";

const root = resolve(import.meta.dirname, "../../..");
const page = readFileSync(join(root, "docs/internals/MAELSTROM.md"), "utf8");

/** Lists the citable names: `10`, `10.7` and `2.6` (item 6 of the list in section 2). */
function listSections(text: string): ReadonlySet<string> {
  const sections = new Set<string>();
  let chapter = "";
  for (const line of text.split("\n")) {
    const heading = /^#{2,3} (\d+(?:\.\d+)?)\.? /.exec(line)?.[1];
    const item = /^(\d+)\. /.exec(line)?.[1];
    if (heading !== undefined) {
      sections.add(heading);
      chapter = heading;
    } else if (item !== undefined) sections.add(`${chapter}.${item}`);
  }
  return sections;
}

/** Returns the section numbers that a source file cites, in the format of `listSections`. */
function findCitations(source: string): readonly string[] {
  const text = source.replace(/\s*\n\s*(?:\*|\/\/)?\s*/g, " ");
  const citation = /MAELSTROM\.md(?: sections?)?((?:(?:,| and)? \d+(?:\.\d+)?)+)/g;
  return [...text.matchAll(citation)].flatMap(([, list = ""]) => list.match(/\d+(?:\.\d+)?/g) ?? []);
}

const sources = listPackages(root).flatMap(({ path }) =>
  ["src", "test", "bench", "scripts"].flatMap((folder) => listSourceFiles(join(path, folder))),
);

function listSourceFiles(folder: string): readonly string[] {
  try {
    return listFolder(join(root, folder), { recursive: true })
      .filter((name) => /\.m?[jt]s$/.test(name))
      .map((name) => join(folder, name));
  } catch {
    return [];
  }
}

test("every section of MAELSTROM.md that a comment cites exists", () => {
  const sections = listSections(page);
  const cited = sources.flatMap((path) =>
    findCitations(readFileSync(join(root, path), "utf8")).map((section) => ({ path, section })),
  );
  expect(cited.length).toBeGreaterThan(50);
  expect(cited.filter(({ section }) => !sections.has(section))).toEqual([]);
});

test("no comment in packages/ cites MAELSTROM.md, which the packages do not ship", () => {
  const published = sources.filter((path) => path.startsWith("packages/") && !path.endsWith(".test.ts"));
  expect(published).not.toEqual([]);
  const citing = published.filter((path) => readFileSync(join(root, path), "utf8").includes("MAELSTROM.md"));
  expect(citing).toEqual([]);
});

test.each([
  ["(MAELSTROM.md 10.8, 15.4)", ["10.8", "15.4"]],
  ["(MAELSTROM.md sections\n * 4.2, 2.6 and 16)", ["4.2", "2.6", "16"]],
  ["(MAELSTROM.md section 4.1. The envelope is closed)", ["4.1"]],
])("%j is read as %j", (comment, sections) => expect(findCitations(comment)).toEqual(sections));

/** Checks the docs for broken links, diagrams and excerpts, and for text that would be wrong on npm. */
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { publishedPackages } from "@gossip-glomers/release/published";
import { documents, root, toAnchor } from "@gossip-glomers/site/documents";
import { expect, test } from "vitest";
import { matchesExcerpt, parseExcerpts } from "./samples.ts";

const listAnchors = (text: string): readonly string[] =>
  [...text.matchAll(/^#+ (.*)$/gm)].map(([, heading = ""]) => toAnchor(heading));

const anchors = new Map(documents.map(({ path, text }) => [path, listAnchors(text)]));

test.each(documents)("every link in $path has a target", ({ path, text }) => {
  const links = [...text.matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)\s]+))?\)/g)];
  const dead = links.filter(([, target = "", anchor]) => {
    const page = target === "" ? path : relative(root, join(root, dirname(path), target));
    if (!existsSync(join(root, page))) return true;
    // GitHub shows a folder's README below its files.
    if (anchor === "readme" && existsSync(join(root, page, "README.md"))) return false;
    return anchor !== undefined && anchors.get(page)?.includes(anchor) !== true;
  });
  expect(dead.map(([link]) => link)).toEqual([]);
});

test.each(documents)("every excerpt in $path is in its source file", ({ path, text }) => {
  const outdated = parseExcerpts(text).filter(({ file, content }) => {
    const source = readFileSync(join(root, dirname(path), file), "utf8");
    return !matchesExcerpt(source, content);
  });
  expect(outdated).toEqual([]);
});

test.each(documents)("no sequence diagram in $path has a semicolon", ({ text }) => {
  // Mermaid reads a semicolon as the end of a line, and would show an error instead of the diagram.
  const diagrams = [...text.matchAll(/```mermaid\n(sequenceDiagram\n.*?)```/gs)].map(
    ([, diagram]) => diagram,
  );
  for (const diagram of diagrams) expect(diagram).not.toContain(";");
});

test.each(publishedPackages(root))("the README of $manifest.name holds once it is on npm", ({ folder }) => {
  expect(readFileSync(join(folder, "README.md"), "utf8")).not.toMatch(/not on npm|\bCLONE\b/);
});

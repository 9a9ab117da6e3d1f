import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { listDeadLinks, relinkPages } from "./packed-pages.ts";

const MANIFEST = { name: "log", version: "1.0.0", files: ["dist"] };
const REPOSITORY = { url: "git+https://example.com/log.git" };

function createPackage(readme: string) {
  const root = mkdtempSync(join(tmpdir(), "glomers-pages-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = join(root, "log");
  mkdirSync(folder);
  writeFileSync(join(folder, "README.md"), readme);
  return { root, folder };
}

test("links to packed files, to the web and within code stay as they are", () => {
  const { root, folder } = createPackage("[a](dist/a.js) [b](https://fly.io) [c](#c) `on[type](body)`");
  expect(relinkPages(root, folder, MANIFEST)).toEqual([]);
});

test("a link to a file that is not packed names its path, or leads to the repository's address", () => {
  const { root, folder } = createPackage("See [`a`](distant/a.md#top).");
  expect(listDeadLinks(folder, ["README.md"])).toEqual(["distant/a.md in README.md"]);
  expect(relinkPages(root, folder, MANIFEST)[0]?.after).toBe(
    "See `a` (`log/distant/a.md` in the repository).",
  );
  expect(relinkPages(root, folder, { ...MANIFEST, repository: REPOSITORY })[0]?.after).toBe(
    "See [`a`](https://example.com/log/blob/main/log/distant/a.md#top).",
  );
});

test("the note that a package is not on npm stays, unless the package is packed for publication", () => {
  const { root, folder } = createPackage("Install:\n\n> **Not on npm yet.** Use\n> a clone.\n\n> A quote.\n");
  expect(relinkPages(root, folder, MANIFEST)).toEqual([]);
  expect(relinkPages(root, folder, { ...MANIFEST, repository: REPOSITORY })[0]?.after).toBe(
    "Install:\n\n> A quote.\n",
  );
});

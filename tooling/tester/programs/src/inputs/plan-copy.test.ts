import { truncateSync } from "node:fs";
import { join, relative } from "node:path";
import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { planCopy, QUICK_COPY } from "./plan-copy.ts";
import { findInputScope } from "./scope.ts";

/** The node is in `mine`. The file `mine/large.bin` is far too large to copy. */
async function listCopy(code: string, files: Files, seesProject = true) {
  const root = createProject({ "mine/node.mjs": `process.stdin; ${code}`, "mine/large.bin": "", ...files });
  truncateSync(join(root, "mine/large.bin"), 100 * 2 ** 20);
  const directory = join(root, "mine");
  const scope = await findInputScope(
    { kind: "module", file: "node.mjs", args: [] },
    join(root, "store"),
    directory,
  );
  const copy = planCopy(scope, { sources: [], seesProject, homes: [join(root, "home")], limits: QUICK_COPY });
  return (
    copy?.files
      .map((path) => relative(root, path))
      .filter((path) => !path.startsWith(".."))
      .sort() ?? null
  );
}

it("has the project, but no packages, large files or neighbours", async () => {
  const files = {
    "mine/.gitignore": "data",
    "mine/.env": "",
    "mine/data/n0.json": "",
    "mine/node_modules/a/index.js": "",
    "other/secret.txt": "",
    "home/secret.txt": "",
  };
  expect(await listCopy("", files)).toEqual(["mine/.env", "mine/data/n0.json", "mine/node.mjs"]);
});

const NAMES = 'join("..", "shared", "a.json"); read("~/b.txt"); join(home, ".config", "c.txt");';
const AROUND = { "shared/a.json": "", "home/b.txt": "", "home/.config/c.txt": "", "home/.config/d.txt": "" };

it("has the files around the project that the code spells out", async () => {
  expect(await listCopy(NAMES, AROUND)).toEqual([
    "home/.config/c.txt",
    "home/b.txt",
    "mine/node.mjs",
    "shared/a.json",
  ]);
});

it("has only those of the home if the process starts in an empty folder", async () => {
  expect(await listCopy('read("~/b.txt");', AROUND, false)).toEqual(["home/b.txt"]);
});

it("is refused if a file that the code names is too large", async () => {
  expect(await listCopy('read("large.bin");', {})).toBeNull();
});

it("has the project's code before its other files", async () => {
  const data = Object.fromEntries(
    Array.from({ length: QUICK_COPY.maxEntries }, (_, index) => [`mine/data/${index}.txt`, ""]),
  );
  expect(await listCopy("", { ...data, "mine/plugins/a.mjs": "" })).toContain("mine/plugins/a.mjs");
});

it("has the project's settings before the files of a large folder", async () => {
  const data = Object.fromEntries(
    Array.from({ length: QUICK_COPY.maxEntries }, (_, index) => [`mine/data/${index}.txt`, ""]),
  );
  const settings = { "mine/settings.toml": "", "mine/topologies/tree.json": "" };
  expect(await listCopy("", { ...data, ...settings })).toEqual(expect.arrayContaining(Object.keys(settings)));
});

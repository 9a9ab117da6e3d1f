import { linkSync, truncateSync } from "node:fs";
import { join, relative } from "node:path";
import { createProject, writeFiles } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { describeOmissions } from "./omissions.ts";
import { LIMITS, planCopy, planModuleCopy } from "./plan-copy.ts";

/** The files are sparse, and take no space. */
function createFolder(megabytesByFile: Readonly<Record<string, number>>): string {
  const folder = createProject({});
  for (const [name, megabytes] of Object.entries(megabytesByFile)) {
    writeFiles(folder, { [name]: "" });
    truncateSync(join(folder, name), megabytes * 2 ** 20);
  }
  return folder;
}

async function listOmitted(folder: string, program = "node.py"): Promise<readonly string[]> {
  const { omitted } = await planCopy(folder, [join(folder, program)]);
  return [...omitted].map((path) => relative(folder, path)).sort();
}

it.each<[string, Record<string, number>, string[]]>([
  ["nothing from a folder that fits", { a: 250, "b/c": 250 }, []],
  ["only as many of the largest entries as it must", { a: 200, "b/c": 150, "b/d": 150, e: 250, f: 1 }, ["b"]],
  ["every entry that is too large", { a: 700, "b/c": 300, "b/d": 300, e: 1 }, ["a", "b"]],
  ["a huge file without the code beside it", { "lib/model.bin": 700, "lib/a.py": 1 }, ["lib/model.bin"]],
  [
    "a package's build output without its code",
    { "rust/Cargo.toml": 0, "rust/target/a": 300, "rust/target/b": 300 },
    ["rust/target"],
  ],
  [
    "a large cache without the packages beside it",
    { "node_modules/.cache/a": 300, "node_modules/.cache/b": 300, "node_modules/c/index.js": 700 },
    ["node_modules/.cache"],
  ],
])("a copy omits %s", async (_, files, omitted) => {
  expect(await listOmitted(createFolder(files))).toEqual(omitted);
});

it("a copy keeps the program, even in the largest folder", async () => {
  const folder = createFolder({ "work/node.py": 1, "work/a": 400, "work/b": 300 });
  expect(await listOmitted(folder, "work/node.py")).toEqual(["work/a"]);
});

it("a module's copy covers the workspace only if the module is in it", async () => {
  const root = createProject({
    "package.json": { workspaces: ["echo"] },
    "echo/package.json": {},
    "a.mjs": "",
  });
  const directory = join(root, "echo");
  expect((await planModuleCopy(directory, join(root, "a.mjs"))).folder).toBe(root);
  const outside = join(createProject({ "a.mjs": "" }), "a.mjs");
  expect((await planModuleCopy(directory, outside)).folder).toBe(directory);
});

it("a copy omits a folder with too many files, or only its data files if the program is there", async () => {
  const folder = createFolder({ "mail/0": 0, "mail/.env": 0, "mail/util.py": 0, "mail/lib/a.py": 0 });
  // Hard links are the quickest files to create.
  for (let index = 1; index < LIMITS.entries; index++)
    linkSync(join(folder, "mail/0"), join(folder, `mail/${index}`));
  expect(await listOmitted(folder)).toEqual(["mail"]);
  const plan = await planCopy(join(folder, "mail"), []);
  expect(plan.omitted.size).toBe(LIMITS.entries);
  expect(describeOmissions(plan)).toMatch(/leaves out ("\d+", ){9}"\d+" and 19,990 more/);
});

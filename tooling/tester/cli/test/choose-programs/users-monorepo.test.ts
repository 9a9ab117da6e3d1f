/**
 * A user's repository may also contain `packages/echo`. The stricter targets apply only to this project's
 * solutions.
 */

import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { glomers } from "../utils/glomers.ts";

const TARGET = "msgs/op ≤";

type Files = Readonly<Record<string, string>>;

/** Returns the table of `--list`, which has either the guessed programs or the solutions' targets. */
async function list(files: Files, ...flags: readonly string[]): Promise<string> {
  const folder = createProject({
    "package.json": "{}",
    "packages/g-counter/package.json": '{ "name": "@me/g-counter", "bin": "main.js" }',
    "packages/g-counter/main.js": 'reply("init_ok dest in_reply_to add_ok delta");',
    ...files,
  });
  return (await glomers(folder, "challenges", "--list", ...flags)).out;
}

it.each([[[]], [["--virtual"]]])("a user's monorepo has its programs guessed, with %j", async (flags) => {
  const table = await list({}, ...flags);
  expect(table).toContain("packages/g-counter/main.js");
  expect(table).not.toContain(TARGET);
});

it.each([
  [[], "dist/bin.js"],
  [["--virtual"], "dist/index.js"],
])("with %j, a package that has two programs runs its %s", async (flags, file) => {
  const node = 'reply("init_ok dest in_reply_to add_ok delta");';
  const server = `export function server() { ${node} }`;
  const manifest = { name: "@me/g-counter", bin: "dist/bin.js", exports: "./dist/index.js" };
  const files = {
    "packages/g-counter/package.json": JSON.stringify(manifest),
    "packages/g-counter/index.js": server,
    "packages/g-counter/dist/bin.js": node,
    "packages/g-counter/dist/index.js": server,
  };
  const table = await list(files, ...flags);
  expect(table).toContain(`packages/g-counter/${file}`);
  expect(table).not.toContain(TARGET);
});

it.each<[reason: string, files: Files, flags: readonly string[]]>([
  ["--solutions", {}, ["--solutions"]],
  ["glomers.json", { "glomers.json": '{ "solutions": true, "parts": {} }' }, []],
  ["our name", { "packages/g-counter/package.json": '{ "name": "@gossip-glomers/g-counter" }' }, []],
])("a monorepo has the solutions' targets because of %s", async (_, files, flags) => {
  expect(await list(files, ...flags)).toContain(TARGET);
});

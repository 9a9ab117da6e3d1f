import { readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createFolder, glomers } from "../utils/built-cli.ts";

const SERVER = `import { copy } from "copy";
export function server(node) {
  node.on({ type: "echo", replyType: "echo_ok" }, ({ echo }) => ({ echo: copy(echo) }));
}`;

it("a command reuses the compiled packages and launcher, until a package changes", () => {
  const cacheHome = createFolder();
  const folder = createFolder({
    "package.json": '{ "type": "module" }',
    "server.js": SERVER,
    "node_modules/copy/package.json": '{ "type": "module" }',
    "node_modules/copy/index.js": "export const copy = (text) => text;",
  });
  const command = "test -w echo --module server.js --node-count 1 --time-limit 1 --seed 1";
  const runTest = () => glomers(folder, command, { XDG_CACHE_HOME: cacheHome });
  const cache = join(cacheHome, "glomers/packages");
  const listInodes = () => readdirSync(cache).map((name) => statSync(join(cache, name)).ino);

  expect(runTest()).toMatchObject({ code: 0, err: "" });
  const inodes = listInodes();
  expect(inodes).toHaveLength(2);
  expect(runTest()).toMatchObject({ code: 0, err: "" });
  expect(listInodes()).toEqual(inodes);

  writeFileSync(join(folder, "node_modules/copy/index.js"), 'export const copy = (text) => "no";');
  expect(runTest().code).toBe(1);
});

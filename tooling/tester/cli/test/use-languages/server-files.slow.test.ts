/** An isolated server reads the real files, and changes only copies on its simulated disk. */
import { existsSync, readFileSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { glomers } from "../utils/glomers.ts";
import { createLibraryProject, writeEchoServer } from "../utils/simulate-projects.ts";

const IMPORTS = 'import assert from "node:assert"; import fs from "node:fs";';

/** Runs the statements as each of two nodes starts. A node that throws fails the run. */
async function expectToHold(statements: string, prepare: (folder: string) => void = () => {}) {
  const server = writeEchoServer("", `${IMPORTS}\n${statements}`);
  const folder = createLibraryProject({ "server.mjs": server, "data/a.txt": "a", "data/deep/b.txt": "b" });
  prepare(folder);
  const args = "test -w echo --module server.mjs --node-count 2 --time-limit 1 --seed 1".split(" ");
  const { code, out, err } = await glomers(folder, ...args);
  expect(code, out + err).toBe(exitCode.valid);
  expect(out + err).not.toContain("real modules");
  expect(readFileSync(join(folder, "data/deep/b.txt"), "utf8")).toBe("b");
}

test.each([
  [
    "appends to a copy of a real file, which no other node sees",
    `fs.appendFileSync("data/deep/b.txt", "c");
    assert.equal(fs.readFileSync("data/deep/b.txt", "utf8"), "bc");`,
  ],
  [
    "lists real files together with its own, and without those it deleted",
    `fs.writeFileSync("data/new.txt", "");
    fs.unlinkSync("data/a.txt");
    assert.deepEqual(fs.readdirSync("data"), ["deep", "new.txt"]);`,
  ],
  [
    "takes a real folder's files along when it renames the folder",
    `fs.renameSync("data", "moved");
    assert.equal(fs.readFileSync("moved/deep/b.txt", "utf8"), "b");
    assert(!fs.existsSync("data"));`,
  ],
  [
    "finds a folder empty after it has deleted and created it",
    `assert.throws(() => fs.rmdirSync("data"), { code: "ENOTEMPTY" });
    fs.rmSync("data", { recursive: true });
    fs.mkdirSync("data");
    assert.deepEqual(fs.readdirSync("data"), []);`,
  ],
  [
    "sees one file through its module's URL and its working directory",
    `fs.writeFileSync(new URL("data/deep/b.txt", import.meta.url), "new");
    assert.equal(fs.readFileSync("data/deep/b.txt", "utf8"), "new");`,
  ],
])("a server %s", (_, statements) => expectToHold(statements));

test("a server reads and replaces a real file that is larger than its disk", () =>
  expectToHold(
    `assert.equal(fs.statSync("data/a.txt").size, 2 ** 30);
    assert.equal(fs.readSync(fs.openSync("data/a.txt"), Buffer.alloc(8), 0, 8, 2 ** 29), 8);
    fs.writeFileSync("data/a.txt", "small");
    assert.equal(fs.readFileSync("data/a.txt", "utf8"), "small");`,
    (folder) => truncateSync(join(folder, "data/a.txt"), 2 ** 30),
  ));

test.each([
  ["kill", exitCode.valid],
  ["power-loss", exitCode.invalid],
])(
  "after a %s, a server with an unsynced log in its working directory exits with %i",
  async (fault, expected) => {
    const folder = createLibraryProject({
      "server.mjs": `import fs from "node:fs";
      import { broadcast } from "@gossip-glomers/protocol";
      fs.appendFileSync("values.log", "");
      export const server = (node) => node.serve(broadcast, {
        topology() {},
        broadcast: ({ message }) => fs.appendFileSync("values.log", message + " "),
        read: () => ({ messages: fs.readFileSync("values.log", "utf8").split(" ").slice(0, -1).map(Number) }),
      });`,
    });
    const args = "test -w broadcast --module server.mjs --node-count 1 --time-limit 5 --rate 20 --seed 1";
    const { code, out } = await glomers(folder, ...args.split(" "), "--at", `3-4s ${fault} n0`);
    expect(code, out).toBe(expected);
    expect(existsSync(join(folder, "values.log"))).toBe(false);
  },
);

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { glomers } from "../../../test/utils/glomers.ts";

describe("a draft from --save", () => {
  const BROADCAST = '"broadcast_ok"';

  async function save(files: Files) {
    const folder = createProject(files);
    await glomers(folder, "challenges", "--save");
    const path = join(folder, "glomers.json");
    return { folder, path, text: readFileSync(path, "utf8") };
  }

  it.each([
    ["Echo/test.sh", '"$(pwd)/bin/Echo"', '"bin": "Echo/bin/Echo", "build": ""'],
    [
      "README.md",
      "$HOME/.cabal/bin/echo -- fast",
      '"bin": "~/.cabal/bin/echo", "build": "", "args": ["fast"]',
    ],
    ["lib/echo.ex", "./main fast --rate 5", '"bin": "main", "build": "", "args": ["fast"]'],
    ["README.md", "./main` to test it", '"bin": "main", "build": ""'],
    [".github/workflows/ci.yml", "./out/echo", '"bin": "out/echo", "build": ""'],
    ["test.sh", "$(cabal list-bin echo)", '"bin": "", "build": ""'],
  ])("has the executable that %s names as %s", async (file, bin, fields) => {
    const { text } = await save({ "Echo/Main.hs": "", [file]: `maelstrom test -w echo --bin ${bin}` });
    expect(text).toContain(`// Draft for 1: a command in ${file}:1 runs it.\n    // "1": { ${fields} },\n`);
  });

  it("does not run until it is finished, and is written once", async () => {
    const { folder, path, text } = await save({
      "ids.mjs": '"init_ok dest in_reply_to generate_ok"',
      "Main.hs": "",
      "test.sh": "maelstrom test -w echo --bin out/echo",
    });
    await glomers(folder, "challenges", "--save");
    expect(readFileSync(path, "utf8")).toBe(text);
    const list = () => glomers(folder, "challenges", "--list");
    expect((await list()).out).toMatch(/^1 +not attempted/m);
    const uncommented = text.replace('// "1"', '"1"');
    writeFileSync(path, uncommented);
    expect((await list()).err).toContain("glomers.json:5: Fill in the command");
    writeFileSync(path, uncommented.replace('""', '"cabal build"'));
    expect((await list()).out).toMatch(/^1 +--bin out\/echo --build 'cabal build'/m);
  });

  it("names every candidate of a tie, and gives none of them a part", async () => {
    const { text } = await save({ "x.mjs": BROADCAST, "y.mjs": BROADCAST });
    expect(text.split("\n").slice(2, -3)).toEqual([
      "    // Draft for 3a-3e: these 2 fit equally well. Fill in the parts of each.",
      '    // "": { "module": "x.mjs" },',
      '    // "": { "module": "y.mjs" },',
    ]);
  });

  it("stays a comment although a file's name has a line break", async () => {
    const { folder } = await save({ "Main.hs": "", "a\nb.sh": "maelstrom test -w echo --bin out/echo" });
    expect((await glomers(folder, "challenges", "--list")).code).toBe(0);
  });
});

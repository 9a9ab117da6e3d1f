import { realMachine } from "@gossip-glomers/maelstrom";
import { describe, expect, it } from "vitest";
import { examineGlomers, examineGo } from "./requirements.ts";

const here = realMachine({ env: {}, platform: process.platform, home: "/", directory: process.cwd() });

describe("examineGlomers", () => {
  it("passes on the machine that runs the tests", async () => {
    expect((await examineGlomers(here)).map(({ check, state }) => [check, state])).toEqual([
      ["Node", "ok"],
      ["store", "ok"],
      ["temporary folder", "ok"],
    ]);
  });

  it("fails if a folder is missing or not writable", async () => {
    const locked = await examineGlomers({
      ...here,
      mayWrite: async (path) => path !== here.temporaryDirectory,
    });
    expect(locked.map(({ state }) => state)).toEqual(["ok", "ok", "failed"]);
    const gone = await examineGlomers({ ...here, fileKind: async () => "missing" });
    expect(gone[1]?.what).toBe(`${process.cwd()} is not a folder`);
  });
});

describe("examineGo", () => {
  it.each([
    ["go version go1.22.3 linux/amd64", "ok", "go1.22.3, for --module with a Go program"],
    ["go version go1.18.1 linux/amd64", "warning", "this is go1.18.1"],
    [null, "warning", "there is no working go command on the PATH"],
  ])("judges %s as %s", async (text, state, what) => {
    const run = async () => (text === null ? null : { code: 0, text });
    expect(await examineGo({ ...here, which: async () => "/bin/go", run })).toMatchObject({ state, what });
  });
});

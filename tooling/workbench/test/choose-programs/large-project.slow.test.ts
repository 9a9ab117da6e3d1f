/** A known program in a large project costs no search, and its edits are still noticed. */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { createProject, type Files, writeFiles } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it, vi } from "vitest";
import { MAX_SOURCES } from "../../src/program/files/large-project.ts";
import { InputWatcher } from "../../src/program/inputs/input-watcher.ts";
import { findInputScope } from "../../src/program/inputs/scope.ts";
import { glomers } from "../utils/glomers.ts";

const FOLDER_COUNT = 30;

/** The first third of the folders is enough to make the project large. */
const UNRELATED_FILES: Files = Object.fromEntries(
  Array.from({ length: 3 * MAX_SOURCES }, (_, index) => [
    `unrelated/${index % FOLDER_COUNT}/tool${index}.${["js", "py", "go", "ts"][index % 4]}`,
    "run(1)",
  ]),
);

const SERVER = `import { repeat } from "./lib/repeat.mjs";
// The node answers init, and sets dest and in_reply_to.
const echo = { type: "echo", replyType: "echo_ok", checkRequest: null, checkReply: null };
export function server(node) {
  node.on(echo, (body) => ({ echo: repeat(body.echo) }));
}`;

function createLargeProject(files: Files = {}): string {
  return createProject({
    ...UNRELATED_FILES,
    "package.json": "{}",
    "server.mjs": SERVER,
    "lib/repeat.mjs": 'export const repeat = (text) => text; // "../limits.json"',
    "limits.json": "{}",
    ...files,
  });
}

/** Lists the unrelated files that `action` reads, with repeats, and the unrelated folders that it lists. */
async function traceReads(action: () => Promise<unknown>) {
  const spies = [vi.spyOn(fs, "readFileSync"), vi.spyOn(fs, "readdirSync")];
  syncBuiltinESMExports();
  try {
    await action();
    const [files = [], folders = []] = spies.map(({ mock }) =>
      mock.calls.map(([path]) => String(path)).filter((path) => /\/unrelated\/\d/.test(path)),
    );
    return { files, folders: new Set(folders) };
  } finally {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  }
}

async function expectNoSearch(folder: string, line: string): Promise<string> {
  let out = "";
  const { files, folders } = await traceReads(async () => {
    const result = await glomers(folder, ...line.split(" "));
    expect(result.code, result.out + result.err).toBe(0);
    out = result.out;
  });
  expect(files, line).toEqual([]);
  expect(folders.size, line).toBeLessThan(FOLDER_COUNT / 2);
  return out;
}

describe("no command searches a large project", () => {
  it("for a named or remembered program", async () => {
    const folder = createLargeProject();
    expect(await expectNoSearch(folder, "challenges 1 --module server.mjs")).toMatch(
      /^glomers challenges 2$/m,
    );
    await expectNoSearch(folder, "challenges 1");
    expect(await expectNoSearch(folder, "challenges 1 --list")).toMatch(/^1 +passed /m);
    writeFiles(folder, { "lib/repeat.mjs": "export const repeat = (text) => text;" });
    expect(await expectNoSearch(folder, "challenges 1 --list")).toMatch(/^1 +changed /m);
  });

  it("for a configured program, also if it is named by its source", async () => {
    const parts = { 1: { module: "server.mjs" }, 3: { bin: "gossip/main.go" } };
    const folder = createLargeProject({
      "glomers.json": JSON.stringify({ parts }),
      "gossip/main.go": "package main\nfunc main() {}",
    });
    await expectNoSearch(folder, "challenges 1");
    expect(await expectNoSearch(folder, "challenges --list")).toContain("built with go");
    const { files } = await traceReads(() => glomers(folder, "doctor"));
    expect(files).toEqual([]);
  });
});

it("a project from glomers new --library reads none of the files added to it", async () => {
  const parent = createProject({});
  await glomers(parent, "new", "mine", "--library");
  const folder = join(parent, "mine");
  writeFiles(folder, UNRELATED_FILES);
  expect(await expectNoSearch(folder, "challenges 1 --module server.ts")).toMatch(/^glomers new /m);
});

it("a command that must search a large project reads each file once", async () => {
  const folder = createLargeProject();
  const { files } = await traceReads(async () => {
    expect((await glomers(folder, "challenges", "1")).out).toContain("Program  --module server.mjs");
  });
  expect(files).toHaveLength(Object.keys(UNRELATED_FILES).length);
});

describe("a watch in a large project", () => {
  const PROGRAMS: Files = {
    "computed.mjs": "await import(process.argv[2]);",
    "node.py": "import wire",
    "shared/wire.py": "from deep import codec",
    "shared/deep/codec.py": "",
    "go.mod": "module example",
    "cmd/main.go": "package main\nfunc main() {}",
  };

  it.each([
    ["server.mjs", "server.mjs lib/repeat.mjs limits.json", "unrelated/0/tool0.js node.py"],
    ["computed.mjs", "unrelated/0/tool0.js lib/new.mjs", "node.py"],
    ["node.py", "node.py shared/wire.py shared/deep/codec.py", "unrelated/1/tool1.py server.mjs"],
    ["cmd", "cmd/main.go cmd/new.go go.mod unrelated/2/tool2.go", "node.py"],
  ])("of %s notices edits of %s, but not of %s", async (file, noticed, ignored) => {
    const folder = createLargeProject(PROGRAMS);
    const scope = await findInputScope({ kind: "module", file, args: [] }, join(folder, "store"), folder);
    const watcher = new InputWatcher([scope]);
    function isNoticed(path: string): boolean {
      watcher.read();
      const before = JSON.stringify(watcher.read());
      fs.appendFileSync(join(folder, path), "\n");
      return JSON.stringify(watcher.read()) !== before;
    }
    expect(`${noticed} ${ignored}`.split(" ").filter(isNoticed)).toEqual(noticed.split(" "));
  });

  it("reads no unrelated file after a save", async () => {
    const folder = createLargeProject();
    const subject = { kind: "module", file: "server.mjs", args: [] } as const;
    const watcher = new InputWatcher([await findInputScope(subject, join(folder, "store"), folder)]);
    watcher.read();
    writeFiles(folder, { "server.mjs": `${SERVER}\n` });
    expect(await traceReads(async () => watcher.read())).toEqual({ files: [], folders: new Set() });
  });
});

/** A known program in a large project costs no search, and its edits are still noticed. */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { MAX_SOURCES } from "@gossip-glomers/programs/files/large-project";
import { InputWatcher } from "@gossip-glomers/programs/inputs/input-watcher";
import { findInputScope } from "@gossip-glomers/programs/inputs/scope";
import { createProject, type Files, writeFiles } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it, vi } from "vitest";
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

it("a project from glomers new --library reads none of the files added to it", {
  tags: "nightly",
}, async () => {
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
    "node.py": "#!/usr/bin/env python3\nimport wire",
    "shared/wire.py": "from deep import codec",
    "shared/deep/codec.py": "",
    "shared/settings.json": "{}",
    "dev.json": "{}",
    ".gitignore": "private.js\n*.db",
    "private.js": "",
    "store/passed.json": "{}",
    "go.mod": "module example",
    "cmd/suffix.dat": "",
    "cmd/hash.c": "",
    "cmd/main.go": "package main\nfunc main() {}",
  };

  /** Enough reads to check every batch of the project. */
  const READ_COUNT = 6;

  /** Returns a function that makes a change, and counts the reruns that it would cause. */
  async function watch(file: string, folder: string): Promise<(change: () => void) => number> {
    const scope = await findInputScope({ kind: "module", file, args: [] }, join(folder, "store"), folder);
    const watcher = new InputWatcher([scope]);
    const readStates = () => Array.from({ length: READ_COUNT }, () => JSON.stringify(watcher.read()));
    let states = readStates();
    return (change) => {
      const before = states.at(-1);
      change();
      states = readStates();
      return new Set([before, ...states]).size - 1;
    };
  }

  it.each([
    ["server.mjs", "server.mjs lib/repeat.mjs limits.json dev.json unrelated/9/tool999.ts private.js"],
    ["node.py", "node.py shared/wire.py shared/deep/codec.py shared/settings.json unrelated/3/new.sh"],
    ...includeIfNightly(
      ["computed.mjs", "unrelated/0/tool0.js lib/new.mjs lib/new.txt"],
      ["cmd", "cmd/main.go cmd/new.go go.mod cmd/suffix.dat cmd/hash.c"],
    ),
  ])("of %s reruns once for each edit of %s, but not for output", async (file, inputs) => {
    const folder = createLargeProject(PROGRAMS);
    const countReruns = await watch(file, folder);
    const edit = (path: string) => () => fs.appendFileSync(join(folder, path), "\n");
    for (const path of inputs.split(" ")) expect(countReruns(edit(path)), path).toBe(1);
    for (const path of ["n0.log", "n0.db", "store/passed.json"])
      expect(countReruns(edit(path)), path).toBe(0);
  });

  it("reruns for a removed source, but not for one that keeps being written unchanged", async () => {
    const folder = createLargeProject();
    const countReruns = await watch("server.mjs", folder);
    const path = join(folder, "unrelated/0/tool0.js");
    expect(countReruns(() => fs.writeFileSync(path, "generated"))).toBe(1);
    expect(countReruns(() => fs.utimesSync(path, 1, 1))).toBe(0);
    expect(countReruns(() => fs.rmSync(path))).toBe(1);
  });

  it("notices at once an edit of a source that an imported Python module names", async () => {
    const folder = createLargeProject({ ...PROGRAMS, "shared/wire.py": 'open("unrelated/9/tool999.ts")' });
    const subject = { kind: "module", file: "node.py", args: [] } as const;
    const watcher = new InputWatcher([await findInputScope(subject, join(folder, "store"), folder)]);
    const before = watcher.read();
    writeFiles(folder, { "unrelated/9/tool999.ts": "edited again" });
    expect(watcher.read().code).not.toBe(before.code);
  });

  it("reads no unrelated file after a save", async () => {
    const folder = createLargeProject();
    const subject = { kind: "module", file: "server.mjs", args: [] } as const;
    const watcher = new InputWatcher([await findInputScope(subject, join(folder, "store"), folder)]);
    watcher.read();
    writeFiles(folder, { "server.tmp": `${SERVER}\n` });
    fs.renameSync(join(folder, "server.tmp"), join(folder, "server.mjs"));
    expect(await traceReads(async () => watcher.read())).toEqual({ files: [], folders: new Set() });
  });
});

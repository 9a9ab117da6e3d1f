/** The tester is this process's parent. `test/restarts.slow.test.ts` has real processes and wrappers. */
import { spawnSync } from "node:child_process";
import {
  chmodSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
} from "node:fs";
import os from "node:os";
import { join } from "node:path";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { DataDirectory } from "./data-directory.ts";
import { openTemporaryFolder, type Start } from "./temporary-folder.ts";

let root: string;

beforeEach(() => {
  root = mkdtempSync(join(os.tmpdir(), "journal-test-"));
  vi.spyOn(os, "tmpdir").mockReturnValue(root);
  return () => rmSync(root, { recursive: true });
});

/** Starts n0 of three nodes, which recovers its journal and appends the sender of its `init`. */
function start(initSender: string, overrides: Partial<Start> = {}) {
  const errors: string[] = [];
  const identity = { program: "a/program", nodeId: "n0", nodeCount: 3, initSender, ...overrides };
  const folder = openTemporaryFolder(identity, (text) => errors.push(text));
  const directory = new DataDirectory(folder.path, { program: null, syncs: false, warn: expect.fail });
  const { file, records } = directory.open(identity.nodeId, "log");
  file.append([JSON.stringify(initSender)]);
  onTestFinished(() => directory.close());
  return { path: folder.path, records, errors, kill: () => directory.close() };
}

function startAndKill(initSender: string, overrides?: Partial<Start>) {
  const node = start(initSender, overrides);
  node.kill();
  return node;
}

test("each restart finds what the node has saved", () => {
  expect(startAndKill("c2")).toMatchObject({ records: [], errors: [] });
  expect(startAndKill("c3")).toMatchObject({ records: ["c2"], errors: [] });
  expect(startAndKill("c17")).toMatchObject({ records: ["c2", "c3"], errors: [] });
});

test.each(["c0", "c2", "a person"])("the tester's next test starts empty, if %s sends init", (sender) => {
  startAndKill("c1");
  startAndKill("c9");
  expect(startAndKill(sender)).toMatchObject({ records: [], errors: [] });
  expect(startAndKill("c9").records).toEqual([sender]);
  expect(readdirSync(root)).toHaveLength(1);
});

test("a single node whose init always comes from c1 always starts empty, without an error", () => {
  startAndKill("c1", { nodeCount: 1 });
  expect(startAndKill("c1", { nodeCount: 1 })).toMatchObject({ records: [], errors: [] });
});

test.each([{ nodeId: "n1" }, { program: "another" }])(
  "a first start with %j leaves our folder alone",
  (other) => {
    startAndKill("c0");
    startAndKill("c1", other);
    expect(startAndKill("c7").records).toEqual(["c0"]);
    expect(startAndKill("c8", other).records).toEqual(["c1"]);
  },
);

test("a restart that finds no folder logs an error, and keeps its data from then on", () => {
  const { records, errors } = startAndKill("c7");
  expect(records).toEqual([]);
  expect(errors).toEqual([
    expect.stringMatching(/n0 seems to have restarted.*journal-test-.*GLOMERS_DATA_DIR/),
  ]);
  expect(startAndKill("c8")).toMatchObject({ records: ["c7"], errors: [] });
});

test("of two tests that one tester runs at once, a restart finds its own, and never guesses", () => {
  const first = start("c0");
  const second = start("c1");
  first.kill();
  expect(startAndKill("c7").records).toEqual(["c0"]);
  second.kill();
  expect(startAndKill("c8")).toMatchObject({ records: [], errors: [expect.any(String)] });
});

test("another tester's folder is never read, and is removed once that tester has ended", () => {
  const moveToTester = (path: string, pid: number): string => {
    const newPath = path.replace(/@\d+@/, `@${pid}@`);
    renameSync(path, newPath);
    return newPath;
  };
  const ofRunningTester = moveToTester(startAndKill("c0").path, process.pid);
  const ofEndedTester = moveToTester(startAndKill("c0").path, spawnSync("true").pid);
  expect(startAndKill("c7").records).toEqual([]);
  expect(existsSync(ofRunningTester)).toBe(true);
  expect(existsSync(ofEndedTester)).toBe(false);
});

test("the folder is private", () => {
  expect(statSync(startAndKill("c0").path).mode & 0o777).toBe(0o700);
});

test.each([
  { kind: "a folder that others can write", tamper: (path: string) => chmodSync(path, 0o777) },
  {
    kind: "another user's folder",
    tamper: (path: string) => vi.spyOn(process, "geteuid").mockReturnValue(statSync(path).uid + 1),
  },
  {
    kind: "a symbolic link",
    tamper(path: string) {
      renameSync(path, join(root, "target"));
      symlinkSync(join(root, "target"), path);
    },
  },
])("$kind is neither read nor removed", ({ tamper }) => {
  const { path } = startAndKill("c0");
  tamper(path);
  expect(startAndKill("c7")).toMatchObject({ records: [], errors: [expect.any(String)] });
  startAndKill("c0");
  expect(readdirSync(path)).toEqual(["log@n0.jsonl"]);
});

test("a temporary directory that cannot be used is named", () => {
  vi.spyOn(os, "tmpdir").mockReturnValue(join(root, "missing"));
  expect(() => start("c0")).toThrow(`${join(root, "missing")} cannot be read or written`);
});

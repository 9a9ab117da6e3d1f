import { Random } from "@gossip-glomers/simulator/host";
import { expect, test } from "vitest";
import { MemoryDisk } from "./memory-disk.ts";
import { ProcessFiles } from "./process-files.ts";

const SEEDS = 200;

interface Program {
  write(path: string, text: string, position?: number): void;
  sync(path: string): void;
  readonly files: ProcessFiles;
}

/** Returns every state in which power losses leave the data directory, as in `a=new b=`. */
function listOutcomes(run: (program: Program) => void): string[] {
  const disk = new MemoryDisk(() => 0);
  const files = new ProcessFiles(disk);
  run({
    files,
    write(path, text, position) {
      const descriptor = files.open(path, { write: true, create: true, append: position === undefined });
      files.write(descriptor, new TextEncoder().encode(text), position ?? null);
    },
    sync: (path) => files.fsync(files.open(path, { read: true })),
  });
  const outcomes = new Set<string>();
  for (let seed = 0; seed < SEEDS; seed++) {
    const copy = disk.clone();
    const lost = copy.losePower(Random.fromSeed(seed));
    const outcome = describeFiles(copy);
    if (lost.length === 0) expect(outcome).toBe(describeFiles(disk));
    // Whatever has survived is on the disk for good.
    expect(copy.losePower(Random.fromSeed(seed + 1))).toEqual([]);
    outcomes.add(outcome);
  }
  return [...outcomes].sort();
}

function describeFiles(disk: MemoryDisk): string {
  const files = disk.listDataFiles().map(({ path, content }) => `${path}=${Buffer.from(content)}`);
  return files.sort().join(" ");
}

function createDurably({ write, sync }: Program, path: string, text: string): void {
  write(path, text);
  sync(path);
  sync(".");
}

test("a link may be lost until its directory is synced, and shows the same content as the other name", () => {
  const outcomes = listOutcomes((program) => {
    createDurably(program, "a", "x");
    program.files.link("a", "b");
    program.write("b", "y");
  });
  expect(outcomes).toEqual(["a=x", "a=x b=x", "a=xy", "a=xy b=xy"]);
});

test("appends after the last sync are lost from the end, and may be torn", () => {
  const outcomes = listOutcomes((program) => {
    createDurably(program, "log", "a");
    program.write("log", "bc");
    program.write("log", "d");
  });
  expect(outcomes).toEqual(["log=a", "log=ab", "log=abc", "log=abcd"]);
});

test("a lost overwrite or truncation brings the old bytes back", () => {
  const outcomes = listOutcomes((program) => {
    createDurably(program, "state", "abcdefgh");
    program.write("state", "XY", 1);
    program.files.truncate("state", 0);
  });
  expect(outcomes).toEqual(["state=", "state=aXYdefgh", "state=aXcdefgh", "state=abcdefgh"]);
});

test("a synced file may vanish until its directory is synced", () => {
  const outcomes = listOutcomes(({ write, sync }) => {
    write("log", "a");
    sync("log");
  });
  expect(outcomes).toEqual(["", "log=a"]);
});

test.each([
  { syncs: ["new", "."], outcomes: ["state=2"] },
  { syncs: ["new"], outcomes: ["new=2 state=1", "state=1", "state=2"] },
  { syncs: ["."], outcomes: ["state=", "state=2"] },
])("a rename is atomic, and keeps what is synced: $syncs", ({ syncs, outcomes }) => {
  const actual = listOutcomes((program) => {
    createDurably(program, "state", "1");
    program.write("new", "2");
    if (syncs.includes("new")) program.sync("new");
    program.files.rename("new", "state");
    if (syncs.includes(".")) program.sync(".");
  });
  expect(actual).toEqual(outcomes);
});

test("an installed directory survives, and does not make an earlier one durable", () => {
  const lostPaths = new Set<string>();
  for (let seed = 0; seed < SEEDS; seed++) {
    const disk = new MemoryDisk(() => 0);
    const files = new ProcessFiles(disk);
    files.mkdir("/data/own");
    files.install(() => files.mkdir("/app"));
    for (const { path } of disk.losePower(Random.fromSeed(seed))) lostPaths.add(path);
  }
  expect([...lostPaths]).toEqual(["/data/own"]);
});

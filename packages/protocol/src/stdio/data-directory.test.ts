import { appendFileSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, beforeEach, describe, expect, test } from "vitest";
import { interceptSyncs, VolatileDisk } from "../../test/volatile-disk.ts";
import { DataDirectory } from "./data-directory.ts";
import { formatLine, HEADER } from "./journal-format.ts";

let disk: VolatileDisk;

beforeAll(interceptSyncs);
beforeEach(() => {
  disk = new VolatileDisk();
  return () => disk.remove();
});

/** Starts a process that saves each record with a sync of its own. */
function save(...records: unknown[]): void {
  const journal = disk.openJournal();
  for (const record of records) {
    journal.append(record);
    disk.sync();
  }
}

function recover(): unknown[] {
  return disk.openJournal().recover();
}

describe("a power loss", () => {
  test("keeps the synced records", () => {
    save("größer", { nested: [null, "\n\0"] });
    disk.losePower();
    expect(recover()).toEqual(["größer", { nested: [null, "\n\0"] }]);
  });

  test("keeps a journal that is still empty", () => {
    save();
    disk.losePower();
    expect(recover()).toEqual([]);
  });

  test("keeps the records and the file name that a process recovered from the page cache", () => {
    writeFileSync(disk.path, HEADER + formatLine(["1"], 2));
    expect(recover()).toEqual([1]);
    disk.losePower();
    expect(recover()).toEqual([1]);
  });

  test("keeps a replacement, and the records after it", () => {
    save("old");
    const journal = disk.openJournal();
    const large = ["a", "b", "c"].map((letter) => letter.repeat(600_000));
    journal.replace(large);
    journal.append("same sync");
    disk.sync();
    journal.append("later");
    disk.sync();
    disk.losePower();
    expect(recover()).toEqual([...large, "same sync", "later"]);
    expect(readdirSync(disk.directory)).toEqual(["log@n0.jsonl"]);
  });

  test.each([0, 0.5, 0.99])("drops all records of a write of which it keeps a share of %d", (keptShare) => {
    save(1);
    const journal = disk.openJournal();
    journal.append(2);
    journal.append(3);
    disk.isFailing = true;
    expect(() => disk.sync()).toThrow("EIO");
    disk.losePower(keptShare);
    save(4);
    expect(recover()).toEqual([1, 4]);
  });
});

test("a crash during a replacement keeps the old records", () => {
  save("old");
  disk.openJournal().replace(["a long replacement that is never renamed"]);
  disk.isFailing = true;
  expect(() => disk.sync()).toThrow("EIO");
  const journal = disk.openJournal();
  expect(journal.recover()).toEqual(["old"]);
  journal.replace(["new"]);
  disk.sync();
  expect(recover()).toEqual(["new"]);
});

test("a damaged file is named, and left as it is", () => {
  save(1, 2);
  appendFileSync(disk.path, "garbage\nand a torn line");
  const content = readFileSync(disk.path);
  expect(recover).toThrow(`${disk.path} is damaged in line 4`);
  expect(readFileSync(disk.path)).toEqual(content);
});

test("nodes that share a folder have separate files in it, whatever their IDs", () => {
  const directory = new DataDirectory(disk.directory);
  const owners = [
    ["n0", "log"],
    ["n1", "log"],
    ["b@c", "a"],
    ["c", "a@b"],
    ["../n0", "../log"],
  ] as const;
  for (const [index, [nodeId, name]] of owners.entries())
    directory.open(nodeId, name).file.append([`${index}`]);
  expect(owners.map(([nodeId, name]) => directory.open(nodeId, name).records)).toEqual([
    [0],
    [1],
    [2],
    [3],
    [4],
  ]);
  expect(readdirSync(disk.directory)).toHaveLength(owners.length);
});

test("a missing folder is an error that names the variable", () => {
  const directory = new DataDirectory(join(disk.directory, "missing"));
  expect(() => directory.open("n0", "log")).toThrow(/GLOMERS_DATA_DIR names .*missing/);
});

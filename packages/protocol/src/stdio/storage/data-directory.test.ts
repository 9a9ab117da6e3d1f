import {
  appendFileSync,
  chmodSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { beforeAll, beforeEach, describe, expect, test } from "vitest";
import { interceptSyncs, VolatileDisk } from "../../../test/volatile-disk.ts";
import { DataDirectory } from "./data-directory.ts";
import { END_MARKER, formatHeader, formatLine } from "./journal-format.ts";

const OPTIONS = { program: null, syncs: true, warn: expect.fail };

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

test("a private journal stays private after a restart", () => {
  save(1);
  chmodSync(disk.path, 0o600);
  expect(recover()).toEqual([1]);
  expect(statSync(disk.path).mode & 0o777).toBe(0o600);
});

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
    writeFileSync(disk.path, formatHeader(null) + formatLine(["1"], 2) + END_MARKER);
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
    disk.endProcess();
    expect(readdirSync(disk.directory)).toEqual(["log@n0.jsonl"]);
    expect(disk.warnings).toEqual([]);
  });

  test("keeps a large batch of appends, whose lines are synced one by one", () => {
    const journal = disk.openJournal();
    const large = ["a", "ö", "c"].map((letter) => letter.repeat(600_000));
    for (const record of large) journal.append(record);
    disk.syncCount = 0;
    disk.sync();
    expect(disk.syncCount).toBe(3);
    disk.losePower();
    expect(recover()).toEqual(large);
  });

  test.each([0, 0.5, 0.97])("drops all records of a write of which it keeps a share of %d", (keptShare) => {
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

test("whatever recovery cuts off is kept in a new file, and logged once", () => {
  const cutOff = [Buffer.from('{"records":[3'), Buffer.alloc(4_096)];
  save(1, 2);
  for (const bytes of cutOff) {
    writeFileSync(disk.path, Buffer.concat([readFileSync(disk.path).subarray(0, -1), bytes]));
    expect(recover()).toEqual([1, 2]);
  }
  expect(recover()).toEqual([1, 2]);
  expect([1, 2].map((number) => readFileSync(`${disk.path}.torn-${number}`))).toEqual(cutOff);
  expect(disk.warnings).toEqual([
    expect.stringContaining(`after line 3. The remaining bytes (13) were moved to ${disk.path}.torn-1`),
    expect.stringContaining(`after line 3. The remaining bytes (4096) were moved to ${disk.path}.torn-2`),
  ]);
});

test("a file that has lost whole lines at its end opens with a warning", () => {
  save(1, 2);
  const content = readFileSync(disk.path);
  writeFileSync(disk.path, content.subarray(0, content.lastIndexOf('{"records"')));
  expect(recover()).toEqual([1]);
  expect(disk.warnings).toEqual([expect.stringContaining(`${disk.path} breaks off after line 2`)]);
});

test("a journal belongs to the first program with a name that opens it", () => {
  save(1);
  expect(disk.openJournal("txn").recover()).toEqual([1]);
  const content = readFileSync(disk.path);
  for (const other of ["broadcast", null]) {
    expect(() => disk.openJournal(other)).toThrow(`${disk.path} belongs to the program "txn"`);
  }
  expect(readFileSync(disk.path)).toEqual(content);
  expect(disk.openJournal("txn").recover()).toEqual([1]);
});

test.each(["EINVAL", "ENOTSUP"])("a journal works where a directory's sync fails with %s", (code) => {
  disk.directorySyncError = code;
  save(1);
  expect(recover()).toEqual([1]);
});

test("an error of the system names the file", () => {
  const expected = `${disk.path} cannot be read or written: `;
  const journal = disk.openJournal();
  disk.isFailing = true;
  journal.append(1);
  expect(() => disk.sync()).toThrow(`${expected}EIO`);
  journal.replace([]);
  expect(() => disk.sync()).toThrow(`${expected}EIO`);
  disk.directorySyncError = "EIO";
  expect(recover).toThrow(`${expected}EIO`);
});

test("a folder in the place of the file is named", () => {
  mkdirSync(disk.path);
  expect(recover).toThrow(`${disk.path} cannot be read or written: EISDIR`);
});

test("nodes that share a folder have separate files in it, whatever their IDs", () => {
  const directory = new DataDirectory(disk.directory, OPTIONS);
  const owners = [
    ["n0", "log"],
    ["n1", "log"],
    ["b@c", "a"],
    ["c", "a@b"],
    ["../n0", "../log"],
  ] as const;
  for (const [index, [nodeId, name]] of owners.entries())
    directory.open(nodeId, name).file.append([`${index}`]);
  directory.close();
  expect(owners.map(([nodeId, name]) => directory.open(nodeId, name).records)).toEqual([
    [0],
    [1],
    [2],
    [3],
    [4],
  ]);
  directory.close();
  expect(readdirSync(disk.directory)).toHaveLength(owners.length);
});

test("a missing folder is an error that names the variable", () => {
  const directory = new DataDirectory(join(disk.directory, "missing"), OPTIONS);
  expect(() => directory.open("n0", "log")).toThrow(/GLOMERS_DATA_DIR names .*missing/);
});

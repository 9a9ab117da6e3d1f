import { appendFileSync } from "node:fs";
import { beforeAll, beforeEach, expect, test } from "vitest";
import type { Change } from "../../examples/raft/state.ts";
import { Disk, interceptSyncs } from "./disk.ts";

const FIRST: Change = { kind: "entries", index: 1, entries: [{ term: 1, command: "größer" }] };
const SECOND: Change = { kind: "term", term: 2, votedFor: "n1" };

let disk: Disk;

beforeAll(interceptSyncs);
beforeEach(() => {
  disk = new Disk();
  return () => disk.remove();
});

test.each([FIRST, SECOND])("a saved change of $kind survives a power loss", (change) => {
  disk.open().save(change);
  disk.losePower();
  expect(disk.open().recovered).toEqual([change]);
});

test("an unsynced change survives a power loss once it has been recovered", () => {
  appendFileSync(disk.path, `${JSON.stringify(FIRST)}\n`);
  disk.open();
  disk.losePower();
  expect(disk.open().recovered).toEqual([FIRST]);
});

test.each(['{"kind":"te', JSON.stringify(SECOND)])("the torn last line %s is dropped", (tornLine) => {
  disk.open().save(FIRST);
  appendFileSync(disk.path, tornLine);
  const storage = disk.open();
  expect(storage.recovered).toEqual([FIRST]);
  storage.save(SECOND);
  expect(disk.open().recovered).toEqual([FIRST, SECOND]);
});

test("a damaged line before the end is an error", () => {
  appendFileSync(disk.path, `{"kind\n${JSON.stringify(FIRST)}\n`);
  expect(() => disk.open()).toThrow();
});

test("a failed sync halts the node", () => {
  const storage = disk.open();
  disk.isFailing = true;
  expect(() => storage.save(FIRST)).toThrow("halted");
});

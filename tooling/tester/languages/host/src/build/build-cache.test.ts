import { readdirSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { useTempDirectories } from "../../test/temp-directories.ts";
import { BuildCache } from "./build-cache.ts";

const createDirectory = useTempDirectories();

test("a full cache evicts the entry that was used least recently", () => {
  const folder = createDirectory().path;
  const cache = new BuildCache(folder, 25);
  for (const [secondsSinceEpoch, key] of ["read", "unread"].entries()) {
    cache.write(key, new Uint8Array(10));
    utimesSync(join(folder, key), secondsSinceEpoch, secondsSinceEpoch);
  }
  expect(cache.read("read")).toHaveLength(10);
  cache.write("new", new Uint8Array(10));
  expect(readdirSync(folder).sort()).toEqual(["new", "read"]);
});

test("a cache whose folder cannot be created stays empty, without an error", () => {
  const file = join(createDirectory().path, "file");
  writeFileSync(file, "");
  const cache = new BuildCache(join(file, "cache"));
  cache.write("key", new Uint8Array(1));
  expect(cache.read("key")).toBeNull();
});

test("an entry that exceeds the capacity is dropped, and evicts nothing", () => {
  const folder = createDirectory().path;
  const cache = new BuildCache(folder, 25);
  cache.write("small", new Uint8Array(10));
  utimesSync(join(folder, "small"), 0, 0);
  cache.write("large", new Uint8Array(26));
  expect(readdirSync(folder)).toEqual(["small"]);
});

test("an empty file counts as missing", () => {
  const folder = createDirectory().path;
  writeFileSync(join(folder, "key"), "");
  expect(new BuildCache(folder).read("key")).toBeNull();
});

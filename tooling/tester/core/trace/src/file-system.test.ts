import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import {
  hasExecuteBit,
  isFolder,
  isRegularFile,
  listNames,
  readBytes,
  readIfPresent,
  writeAtomically,
} from "./file-system.ts";

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "glomers-files-"));
  writeFileSync(join(folder, "file"), "abcdef");
});
afterEach(() => rmSync(folder, { recursive: true }));

test.each(["missing", "file/below", "loop", "null\0byte"])("the path %j counts as missing", (name) => {
  symlinkSync("loop", join(folder, "loop"));
  const path = join(folder, name);
  expect([isRegularFile(path), isFolder(path), hasExecuteBit(path)]).toEqual([false, false, false]);
  expect(listNames(path)).toEqual([]);
  expect(readIfPresent(path)).toBe("");
});

test("a range ends at its limit, or at the end of the file", () => {
  expect(readBytes(join(folder, "file"), 2).toString()).toBe("ab");
  expect(readBytes(join(folder, "file"), 100, 4).toString()).toBe("ef");
});

test("an atomic write replaces the file, and sets its mode", () => {
  const path = join(folder, "file");
  writeAtomically(path, "new", 0o755);
  expect(readFileSync(path, "utf8")).toBe("new");
  expect(hasExecuteBit(path)).toBe(true);
});

test("an atomic write that fails leaves no temporary file", () => {
  mkdirSync(join(folder, "taken"));
  expect(() => writeAtomically(join(folder, "taken"), "new")).toThrow();
  expect(listNames(folder).sort()).toEqual(["file", "taken"]);
});

import { existsSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { makeFolder } from "./file-writing.ts";
import { adviseOnSystemError } from "./store-error.ts";

function systemError(code: string): Error {
  return Object.assign(new Error(`${code}: refused`), { code });
}

test("too many open files are not blamed on the folder", () => {
  expect(adviseOnSystemError(systemError("EMFILE"), "choose another folder")).toMatch(
    /^a process may have no more files open here \(ulimit -n\), .* raise that limit, or take fewer nodes$/,
  );
});

test.each([
  ["ENFILE", /all programs of this machine together/],
  ["ENAMETOOLONG", /shorter names/],
  ["ENOSPC", /make room/],
  ["EDQUOT", /make room/],
])("%s has its own advice", (code, advice) => {
  expect(adviseOnSystemError(systemError(code), "fallback")).toMatch(advice);
});

test("any other error gets the caller's advice", () => {
  expect(adviseOnSystemError(systemError("EACCES"), "fallback")).toBe("fallback");
  expect(adviseOnSystemError("a text", "fallback")).toBe("fallback");
});

function createTempFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "make-folder-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

test("makeFolder creates missing ancestors, and accepts an existing folder", () => {
  const path = join(createTempFolder(), "a", "b", "c");
  makeFolder(path);
  makeFolder(path);
  expect(statSync(path).isDirectory()).toBe(true);
});

test("makeFolder throws the system error if a file is in the way", () => {
  const folder = createTempFolder();
  writeFileSync(join(folder, "a"), "");
  expect(() => makeFolder(join(folder, "a", "b"))).toThrow("EEXIST");
});

test.skipIf(!existsSync("/proc/self"))("makeFolder throws instead of looping below /proc", () => {
  expect(() => makeFolder("/proc/nothing/here")).toThrow(/ENOENT|EACCES|EPERM/);
});

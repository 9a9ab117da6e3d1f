import { expect, test } from "vitest";
import { findUncopiedFile } from "./uncopied-files.ts";

const path = "/project/table.bin";

test.each([
  ["unread", null],
  ["read", { path, isNeeded: true }],
  ["unknown", { path, isNeeded: false }],
] as const)("a large file is needed only if its placeholder was read: %s", (use, expected) => {
  const copy = { largeFiles: new Map([[path, 2 ** 30]]), omitted: [] };
  expect(findUncopiedFile(copy, { findUse: () => use }, "TypeError")).toEqual(expected);
});

test.each([
  ["ENOENT: no such file or directory, open './table.bin'", true],
  ["ENOENT: no such file or directory, open './stable.bin'", false],
  ["skipping 'table.bin'\nTypeError", false],
])("an omitted file is needed only if an error reports it as missing: %j", (errors, isNeeded) => {
  const copy = { largeFiles: new Map<string, number>(), omitted: [path] };
  expect(findUncopiedFile(copy, { findUse: () => "unknown" }, errors)).toEqual({ path, isNeeded });
});

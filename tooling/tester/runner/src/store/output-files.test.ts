import { mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { writeOutputFile } from "./output-files.ts";

test("a write that fails leaves no temporary file behind", () => {
  const folder = mkdtempSync(join(tmpdir(), "glomers-files-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  // The temporary file can be written, but not renamed to the path of a folder.
  const file = { flag: "--summary", path: join(folder, "summary.md") };
  mkdirSync(file.path);
  expect(() => writeOutputFile(file, "text")).toThrow("is not writable");
  expect(readdirSync(folder)).toEqual(["summary.md"]);
});

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { applyTemporarily, undoEdits } from "./temporary-edits.ts";

test("undoing restores the edited files, except one that has been modified since", () => {
  const folder = mkdtempSync(join(tmpdir(), "glomers-edits-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, "node_modules"));
  const files = ["a.md", "b.md"];
  const readFiles = (): string[] => files.map((file) => readFileSync(join(folder, file), "utf8"));

  const edits = files.map((file) => ({ file, before: "original", after: "packed" }));
  applyTemporarily(folder, edits);
  expect(readFiles()).toEqual(["packed", "packed"]);

  writeFileSync(join(folder, "b.md"), "modified");
  undoEdits(folder);
  expect(readFiles()).toEqual(["original", "modified"]);
});

import { existsSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { RunFolders } from "../src/host/process/run-folders.ts";

function createFolders(): RunFolders {
  const folders = new RunFolders();
  onTestFinished(folders.remove);
  return folders;
}

test("nodes with awkward names get distinct directories inside the run's folder", () => {
  const folders = createFolders();
  const directories = ["n1", "..", ".", "../n1", "a/b", "a_b"].map((node) =>
    folders.prepareDataDirectory(node),
  );
  expect(new Set(directories).size).toBe(6);
  expect(new Set(directories.map(dirname)).size).toBe(1);
});

test("a program that may rely on Maelstrom's working directory keeps it", () => {
  const folders = createFolders();
  const project = mkdtempSync(join(tmpdir(), "project-"));
  onTestFinished(() => rmSync(project, { recursive: true }));
  const prepare = (program: string, ...args: string[]) => folders.prepareWorkingDirectory(program, args);

  expect(prepare(join(tmpdir(), "node.sh"))).toBe(tmpdir());
  expect(prepare(process.execPath, basename(project))).toBe(tmpdir());
  expect(prepare(process.execPath, `--config=${basename(project)}`)).toBe(tmpdir());
  expect(prepare(process.execPath, project, "--verbose", "")).not.toBe(tmpdir());
});

test("links are not followed, and files beyond the limit are named instead of kept", () => {
  const folders = createFolders();
  const directory = folders.prepareDataDirectory("n0");
  writeFileSync(join(directory, "large"), "x".repeat(11));
  writeFileSync(join(directory, "small"), "x");
  symlinkSync(import.meta.dirname, join(directory, "link"));

  const files = folders.readFiles(true, 10);
  expect(files.map(({ path }) => path)).toEqual(["data/n0/small", "not-kept.txt"]);
  expect(String(files[1]?.content)).toContain("data/n0/large");

  folders.remove();
  expect(existsSync(directory)).toBe(false);
});

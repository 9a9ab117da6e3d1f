/**
 * Other files must not be mistaken for files that a node wrote. A repeated run cannot see such files, so a
 * failing part could end up "not judged".
 */
import { closeSync, openSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TestSubject } from "@gossip-glomers/programs/resolved-subject";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, onTestFinished, test, vi } from "vitest";
import { listWrittenFiles, withHiddenFiles } from "./folder-view.ts";

function createSubject() {
  const cwd = createProject({ file: "" });
  const file = join(cwd, "file");
  return { file, subject: { kind: "bin", file: "node", args: [], cwd } as const, store: join(cwd, "store") };
}

test("a file that is dated in the future does not count as written", () => {
  const { file, subject, store } = createSubject();
  const inAnHour = new Date(Date.now() + 3_600_000);
  utimesSync(file, inAnHour, inAnHour);
  expect(listWrittenFiles(subject, statSync(file).ctimeMs, store)).toEqual([]);
});

test("code that an editor or a build saves does not count as written", () => {
  const { file, subject, store } = createSubject();
  writeFileSync(join(subject.cwd, "node.py"), "");
  writeFileSync(join(subject.cwd, "node"), "", { mode: 0o755 });
  expect(listWrittenFiles(subject, 0, store)).toEqual([file]);
});

test.each([true, false])("a run with hidden files reports whether it wrote any: %s", async (writes) => {
  const { file, subject } = createSubject();
  writeFileSync(join(subject.cwd, "settings"), "");
  const onWritten = vi.fn();
  async function run(view: TestSubject): Promise<void> {
    if (writes && view.kind === "bin") writeFileSync(join(view.cwd ?? "", "file"), "", { flag: "wx" });
  }
  await withHiddenFiles(subject, [file], run, onWritten);
  expect(onWritten).toHaveBeenCalledTimes(writes ? 1 : 0);
});

test("the file that takes our own output does not count as written", () => {
  const { file, subject, store } = createSubject();
  const descriptor = openSync(join(subject.cwd, "out.log"), "w");
  onTestFinished(() => closeSync(descriptor));
  expect(listWrittenFiles(subject, 0, store, [descriptor])).toEqual([file]);
});

import { mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { DataDirectory } from "./data-directory.ts";
import { JournalLock } from "./journal-lock.ts";
import { processTable } from "./process-table.ts";

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "journal-test-"));
  return () => rmSync(folder, { recursive: true });
});

function startProcess() {
  const directory = new DataDirectory(folder, { program: null, syncs: false, warn: expect.fail });
  onTestFinished(() => directory.close());
  return { ...directory.open("n0", "log"), exit: () => directory.close() };
}

test("a second process is refused and told who holds the journal, and the first one goes on", () => {
  const first = startProcess();
  expect(startProcess).toThrow(`${join(folder, "log@n0.jsonl")} is in use by process ${process.pid}`);
  first.file.append(["10"]);
  first.exit();
  expect(readdirSync(folder)).toEqual(["log@n0.jsonl"]);
  expect(startProcess().records).toEqual([10]);
});

test("the lock of a crashed process is removed, even if another process has its ID by now", () => {
  mkdirSync(join(folder, `log@n0.jsonl.lock-${process.pid}-abcdef/draft`), { recursive: true });
  startProcess().exit();
  expect(readdirSync(folder)).toEqual(["log@n0.jsonl"]);
});

describe("a holder that the second process cannot see", () => {
  beforeEach(() => {
    vi.spyOn(processTable, "hasOpen").mockReturnValue(false);
  });

  test.each(["append", "replace"] as const)("fails to %s, and damages nothing", (method) => {
    const first = startProcess();
    first.file.append(["1"]);
    const second = startProcess();
    second.file.append(["2"]);
    expect(() => first.file[method](["10"])).toThrow("log@n0.jsonl has been taken over");
    first.exit();
    second.file.append(["3"]);
    expect(startProcess().records).toEqual([1, 2, 3]);
  });

  test("fails to replace the file, even if it loses the lock just after checking it", () => {
    const first = startProcess();
    first.file.append(["1"]);
    vi.spyOn(JournalLock.prototype, "assertHeld").mockImplementationOnce(() =>
      startProcess().file.append(["2"]),
    );
    expect(() => first.file.replace(["10"])).toThrow("log@n0.jsonl cannot be read or written");
    expect(startProcess().records).toEqual([1, 2]);
  });
});

import { existsSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { readFromProc, readFromPs, readProcess } from "./read-process.ts";

describe.each([
  { read: readFromProc, needs: "/proc/self" },
  { read: readFromPs, needs: "/bin/ps" },
])("$read.name", ({ read, needs }) => {
  test.runIf(existsSync(needs))("finds a process's parent, and a stable ID", () => {
    const { id, parentPid } = read(process.pid);
    expect(parentPid).toBe(process.ppid);
    expect(id).toMatch(new RegExp(`^${process.pid}-.*\\d$`));
    expect(read(process.pid).id).toBe(id);
  });
});

test("a process that does not exist has no description", () => {
  expect(readProcess(2 ** 30)).toBeUndefined();
});

/** A checker's search is synchronous, and must still show progress and obey signals. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { bin, createTempDirectory, environment } from "../utils/glomers.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());

/** Many concurrent writes and reads, then two reads that disagree. Each key exhausts its budget. */
function undecidableHistory(keys: number): string {
  const lines: string[] = [];
  for (let key = 0; key < keys; key++) {
    const record = (process: number, type: string, f: string, value: number | "nil") =>
      lines.push(`{:process ${process}, :type :${type}, :f :${f}, :value [${key} ${value}]}`);
    for (const type of ["invoke", "ok"]) {
      for (let value = 0; value < 30; value++) {
        record(value, type, "write", value);
        record(100 + value, type, "read", type === "ok" ? value : "nil");
      }
    }
    for (const value of [0, 1]) {
      record(0, "invoke", "read", "nil");
      record(0, "ok", "read", value);
    }
  }
  return lines.join("\n");
}

test.concurrent.each(["SIGINT", "SIGTERM"] as const)(
  "check shows progress, and %s ends it",
  async (signal) => {
    const file = join(directory.path, `${signal}.edn`);
    writeFileSync(file, undecidableHistory(10));
    const child = spawn(process.execPath, [bin, "check", "-w", "lin-kv", file], { env: environment });
    const closed = once(child, "close");
    const [progress] = await once(child.stderr.setEncoding("utf8"), "data");
    child.kill(signal);
    expect(progress).toMatch(/^Checking for \d+ s: /);
    expect(await closed).toEqual([null, signal]);
  },
);

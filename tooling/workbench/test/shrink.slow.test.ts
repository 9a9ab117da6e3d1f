/** `glomers shrink`, and the shrinking at the end of a sweep. */
import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join, matchesGlob } from "node:path";
import { promisify } from "node:util";
import { afterAll, describe, expect, it } from "vitest";
import { configDefaults } from "vitest/config";
import { exitCode } from "../src/cli/exit-code.ts";
import {
  createTempDirectory,
  environment,
  fixture,
  glomers,
  readStoredText,
  type TempDirectory,
} from "./glomers.ts";

const scratches: TempDirectory[] = [];
afterAll(() => {
  for (const folder of scratches) folder.remove();
});

function createScratch(): string {
  const made = createTempDirectory();
  scratches.push(made);
  return made.path;
}

const variant = (name: string): string => fixture(`../variants/${name}.mjs`);

/** The budget is real time, and a busy machine would use up the default one before the run is small. */
const AMPLE_BUDGET = ["--budget", "3600"];

/** Reads the shrunk run's numbers of nodes, operations, faults and messages from the report. */
function parseSize(out: string): readonly number[] {
  const size = /in \d+ runs: (\d+) nodes?, (\d+) operations?, (\d+) faults?, (\d+) messages?\.$/m.exec(out);
  return size?.slice(1).map(Number) ?? [];
}

it.each([
  ["broadcast", "broadcast"],
  ["kafka", "kafka"],
  ["txn-rw-register", "txn"],
  ["unique-ids", "unique-ids"],
])("the %s variant is valid without a seeded bug", async (workload, module) => {
  const sweep = ["sweep", "-w", workload, "--module", variant(module), "--seeds", "3"];
  expect((await glomers(createScratch(), ...sweep)).out).toMatch(/^3 seeds: 3 valid/m);
});

describe("shrinking", () => {
  it.each([
    ["broadcast", "broadcast", "tells-once", [2, 4, 1, 15]],
    ["kafka", "kafka", "offset-race", [2, 10, 1, 15]],
    ["txn-rw-register", "txn", "interleaves", [2, 3, 1, 15]],
    ["unique-ids", "unique-ids", "block-race", [2, 2, 0, 10]],
  ])("gets a failure of %s (%s, bug %s) within its size bounds", async (workload, module, bug, bound) => {
    const path = createScratch();
    const words = ["-w", workload, "--module", variant(module), "--max-failures", "1", ...AMPLE_BUDGET];
    const { code, out } = await glomers(path, "sweep", ...words, "--", "--bug", bug);
    expect(code).toBe(exitCode.invalid);
    const size = parseSize(out);
    expect(size).toHaveLength(4);
    for (const [index, max] of bound.entries()) expect(size[index]).toBeLessThanOrEqual(max);
  });

  it("stores the run with its replay command and a failing regression test", async () => {
    const path = createScratch();
    const sweep = ["sweep", "-w", "broadcast", "--module", fixture("send-once.mjs"), "--max-failures", "1"];
    await glomers(path, ...sweep, "--budget", "0");
    const { code, out, err } = await glomers(path, "shrink", "store/latest");
    expect([code, err]).toEqual([exitCode.invalid, ""]);
    const [, file = ""] = /until the bug is fixed: node (.*)$/m.exec(out) ?? [];
    const [, store = "", command = ""] = /^Store +(.*)\nAgain +glomers (.*)$/m.exec(out) ?? [];

    const words = [...command.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare ?? "");
    expect((await glomers(path, ...words, "--store", "other")).code).toBe(exitCode.invalid);
    const trace = (folder: string) => readStoredText(join(path, folder, "trace.jsonl"));
    expect(trace("other/latest")).toBe(trace(store));

    // The summary is read on other machines, so its command has the whole script.
    const summary = await glomers(path, "failures");
    const script = /glomers test -w broadcast .* --at '[^']* broadcast \d+'/;
    expect([summary.code, summary.out]).toEqual([exitCode.invalid, expect.stringMatching(script)]);

    const run = promisify(execFile)(process.execPath, [file], { cwd: path, env: environment });
    await expect(run).rejects.toMatchObject({ stdout: expect.stringMatching(/INVALID .*never/) });
    // A test runner's default patterns must not pick the file up.
    expect(configDefaults.include.filter((pattern) => matchesGlob(file, pattern))).toEqual([]);
  });

  it("accepts a run that was made with --no-color", async () => {
    const path = createScratch();
    const script = ["0-1s cut n0", "0.5s n0 broadcast 7", "0.7s n1 read"].flatMap((line) => ["--at", line]);
    const args = ["-w", "broadcast", "--module", fixture("send-once.mjs"), "--node-count", "3", ...script];
    const made = await glomers(path, "test", "--no-color", ...args);
    expect([made.code, made.err]).toEqual([exitCode.invalid, ""]);
    const { code, out, err } = await glomers(path, "shrink", "store/latest");
    expect([code, err]).toEqual([exitCode.invalid, ""]);
    expect(out).toContain("This test fails until the bug is fixed");
  });

  it("names the invariants in the command that continues after the budget", async () => {
    const path = createScratch();
    const rules =
      'export default { silent: () => ({ message }) => ({ text: "Sent.", messages: [message] }) };';
    writeFileSync(join(path, "rules.mjs"), rules);
    const invariants = ["--invariants", "rules.mjs"];
    await glomers(
      path,
      "test",
      "-w",
      "echo",
      "--module",
      variant("echo"),
      "--time-limit",
      "1",
      ...invariants,
    );
    const { out } = await glomers(path, "shrink", "store/latest", "--budget", "0.000001", ...invariants);
    expect(out).toContain("glomers shrink --invariants rules.mjs --budget");
  });

  it("leaves a valid run alone, and rejects a missing run", async () => {
    const path = createScratch();
    await glomers(path, "test", "-w", "echo", "--module", variant("echo"), "--time-limit", "1");
    const valid = await glomers(path, "shrink", "store/latest");
    expect([valid.code, valid.out]).toEqual([
      exitCode.valid,
      expect.stringContaining("does not fail, so there is nothing to shrink"),
    ]);
    const missing = await glomers(path, "shrink", "17");
    expect([missing.code, missing.err]).toEqual([
      exitCode.badArguments,
      expect.stringContaining("no folder 17"),
    ]);
  });
});

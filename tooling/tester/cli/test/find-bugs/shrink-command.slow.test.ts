/** `glomers shrink`, end to end. */

import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join, matchesGlob } from "node:path";
import { promisify } from "node:util";
import { describe, expect, it } from "vitest";
import { configDefaults } from "vitest/config";
import { exitCode } from "../../src/terminal/exit-code.ts";
import {
  environment,
  fixture,
  glomers,
  readStoredText,
  useTempDirectories,
  variant,
} from "../utils/glomers.ts";
import { readFindings, toPattern } from "../utils/wording.ts";

const createDirectory = useTempDirectories();

describe("shrinking", () => {
  it("stores the run with its replay command and a failing regression test", async () => {
    const { path } = createDirectory();
    const sweep = ["sweep", "-w", "broadcast", "--module", fixture("send-once.mjs"), "--max-failures", "1"];
    await glomers(path, ...sweep, "--node-counts", "2", "--time-limit", "1", "--budget", "0", "--jobs", "1");
    const { code, out, err } = await glomers(path, "shrink", "store/latest");
    expect([code, err]).toEqual([exitCode.invalid, ""]);
    const [, file = ""] = /: node (.*)$/m.exec(out) ?? [];
    const [, store = "", command = ""] = /^More +glomers check (.*)\nAgain +glomers (.*)$/m.exec(out) ?? [];

    const words = [...command.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare ?? "");
    expect((await glomers(path, ...words, "--store", "other")).code).toBe(exitCode.invalid);
    const trace = (folder: string) => readStoredText(join(path, folder, "trace.jsonl"));
    expect(trace("other/latest")).toBe(trace(store));

    // The summary is read on other machines, so its command has the whole script.
    const summary = await glomers(path, "failures");
    const script = /glomers test -w broadcast .* --at '[^']* broadcast \d+'/;
    expect([summary.code, summary.out]).toEqual([exitCode.invalid, expect.stringMatching(script)]);

    const run = promisify(execFile)(process.execPath, [file], { cwd: path, env: environment });
    const [finding] = await readFindings(path, store);
    expect(finding?.story.phrases.headline.id).toBe("value-missing");
    const stdout = expect.stringMatching(toPattern("INVALID", finding?.story.headline ?? ""));
    await expect(run).rejects.toMatchObject({ stdout });
    // A test runner's default patterns must not pick the file up.
    expect(configDefaults.include.filter((pattern) => matchesGlob(file, pattern))).toEqual([]);
  });

  it("accepts a run that was made with --no-color", async () => {
    const { path } = createDirectory();
    const script = ["0-1s cut n0", "0.5s n0 broadcast 7", "0.7s n1 read"].flatMap((line) => ["--at", line]);
    const args = ["-w", "broadcast", "--module", fixture("send-once.mjs"), "--node-count", "3", ...script];
    const made = await glomers(path, "test", "--no-color", ...args);
    expect([made.code, made.err]).toEqual([exitCode.invalid, ""]);
    const { code, out, err } = await glomers(path, "shrink", "store/latest");
    expect([code, err]).toEqual([exitCode.invalid, ""]);
    expect(out).toMatch(/: node \S+$/m);
  });

  it("names the invariants in the command that continues after the budget", async () => {
    const { path } = createDirectory();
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
});

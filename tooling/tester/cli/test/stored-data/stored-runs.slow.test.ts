import { cpSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createFolder, glomers } from "../utils/built-cli.ts";

/** This run's `run.json` records its command, but not its options. */
function copyOlderRun(): string {
  const folder = createFolder();
  cpSync(join(import.meta.dirname, "older-run"), join(folder, "run"), { recursive: true });
  // The command names variants/broadcast.mjs, and selects its bug after `--`.
  symlinkSync(join(import.meta.dirname, "../variants"), join(folder, "variants"));
  return folder;
}

it("check judges an older run", () => {
  expect(glomers(copyOlderRun(), "check run").code).toBe(1);
});

it("shrink repeats an older run with its arguments", () => {
  // The budget ends the search right after the first repeat.
  const { code, out, err } = glomers(copyOlderRun(), "shrink run --budget 0.000001");
  expect([code, err]).toEqual([1, ""]);
  expect(out).toMatch(/^Again .* -- --bug tells-once$/m);
});

it("shrink reduces an older run to a few operations", { tags: "nightly" }, () => {
  const { code, out, err } = glomers(copyOlderRun(), "shrink run --budget 3600");
  expect([code, err]).toEqual([1, ""]);
  expect(out).toContain("2 nodes, 3 operations, 1 fault");
  expect(out).toMatch(/^Again .* -- --bug tells-once$/m);
});

it("check lists the code that a run has stored", () => {
  const folder = createFolder();
  cpSync(join(import.meta.dirname, "run-with-code"), join(folder, "run"), { recursive: true });
  expect(glomers(folder, "check run").out).toMatch(/main\.go:25 +return n\.Reply/);
});

it("the command that failures prints for a sweep's run repeats it", () => {
  const folder = createFolder();
  cpSync(join(import.meta.dirname, "swept-run"), join(folder, "old/run"), { recursive: true });
  cpSync(join(import.meta.dirname, "swept-run/race.mjs"), join(folder, "race.mjs"));
  const [, command = ""] =
    /^(?:glomers|node \S+) (test .*)$/m.exec(glomers(folder, "failures old").out) ?? [];
  expect(glomers(folder, command).code).toBe(1);
});

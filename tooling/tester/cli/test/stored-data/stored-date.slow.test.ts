/** A `run.json` without a date means that the run started on 1 January 2026. This run fails only in that year. */
import { cpSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createFolder } from "../utils/built-cli.ts";
import { runLine } from "../utils/glomers.ts";

function copyRun(): string {
  const folder = createFolder();
  cpSync(join(import.meta.dirname, "run-of-2026"), join(folder, "run"), { recursive: true });
  cpSync(join(folder, "run/ids.mjs"), join(folder, "ids.mjs"));
  return folder;
}

it("the command that debug prints repeats a stored run with its date", async () => {
  const folder = copyRun();
  const [command = ""] = /test -.*/.exec((await runLine(folder, "debug run n0")).err) ?? [];
  expect((await runLine(folder, command)).code).toBe(1);
});

it("shrink repeats a stored run with its date", async () => {
  expect((await runLine(copyRun(), "shrink run")).code).toBe(1);
});

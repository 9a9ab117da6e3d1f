/**
 * The heuristic that guesses each part's program is frozen, because every change to it has broken somebody's
 * repository. `recorded-guesses.json` holds the guesses for our fixtures, and is append-only. We avoid a
 * Vitest snapshot, because `-u` could rewrite it.
 */

import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createProject, type Files, writeFiles } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { NONE_FOUND, NOT_ATTEMPTED } from "../../src/challenges/print/render-program-table.ts";
import { glomers } from "../utils/glomers.ts";

interface Fixture {
  /** The options of `glomers new`, if the folder starts as its project. */
  readonly template?: string;
  /** The template files to copy, as a map from source path to destination path. */
  readonly copies?: Files;
  readonly files?: Files;
  /** The parts and programs that `challenges --list` prints when no part is specified. */
  readonly unasked: readonly string[];
  /** Like `unasked`, but with every part specified on the command line. */
  readonly asked: readonly string[];
}

const FIXTURES: Readonly<Record<string, Fixture>> = JSON.parse(
  readFileSync(join(import.meta.dirname, "recorded-guesses.json"), "utf8"),
);

async function createFolder({ template, copies = {}, files = {} }: Fixture): Promise<string> {
  const parent = createProject({});
  const folder = template === undefined ? parent : join(parent, "mine");
  if (template !== undefined) await glomers(parent, "new", "mine", ...template.split(" "));
  for (const [source, copy] of Object.entries(copies)) cpSync(join(folder, source), join(folder, copy));
  writeFiles(folder, files);
  return folder;
}

/**
 * Returns the rows of `--list` without the reasons, whose wording may change. Returns no rows if the command
 * selects our solutions.
 */
async function listGuesses(folder: string, ...parts: readonly string[]): Promise<readonly string[]> {
  const { code, out } = await glomers(folder, "challenges", ...parts, "--list");
  expect(code).toBe(0);
  const [table = ""] = /(?<=^Part +Program .*\n)(.+\n)+/m.exec(out) ?? [];
  const lines = table.split("\n").filter((line) => line !== "");
  return lines.map((line) => line.split(/ {3,}/, 2).join(": "));
}

/**
 * Rewrites `--bin` to `--module` for Python and Rust. Both ran in real time when the answers were recorded,
 * but now run in virtual time.
 */
function withPresentClock(answer: string, files: Files): string {
  const isPython = (path: string): boolean => path.endsWith(".py") || /^#!.*python/.test(files[path] ?? "");
  return answer
    .replace(/--bin (\S+\.rs)\b/, "--module $1")
    .replace(/--bin '\S*python3? (\S+\.py)'/, "--module $1")
    .replace(/--bin (\S+)/, (flag, path: string) => (isPython(path) ? `--module ${path}` : flag));
}

it.each(Object.entries(FIXTURES))("the guess is unchanged for: %s", async (_, fixture) => {
  const folder = await createFolder(fixture);
  const unasked = await listGuesses(folder);
  const asked = await listGuesses(folder, "1", "2", "3", "4", "5", "6");
  const update = (answer: string): string =>
    withPresentClock(answer, fixture.files ?? {})
      .replace(/: none( found)?$/, `: ${NONE_FOUND}`)
      .replace(/: not attempted$/, `: ${NOT_ATTEMPTED}`);
  expect({ unasked, asked }).toEqual({
    unasked: fixture.unasked.map(update),
    asked: fixture.asked.map(update),
  });
});

/** End-to-end tests of the commands that show and manage stored runs: open, clean, serve and demo. */

import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it, onTestFinished } from "vitest";
import {
  type CliResult,
  createTempDirectory,
  fixture,
  glomers,
  glomersInChild,
  variant,
} from "../utils/glomers.ts";
import { expectShown, readFindings } from "../utils/wording.ts";

/** Returns a temporary directory, and a function that runs a command line in it. */
function setUp(): { readonly path: string; readonly run: (line: string) => Promise<CliResult> } {
  const { path, remove } = createTempDirectory();
  onTestFinished(remove);
  return { path, run: (line) => glomers(path, ...line.split(" ")) };
}

it("opens the latest run, and clean deletes older runs only with --delete", async () => {
  const { path, run } = setUp();
  const command = `test -w broadcast --module ${fixture("gossip.mjs")} --node-count 2 --time-limit 1 --recovery 1`;
  for (const seed of [1, 2, 3]) await run(`${command} --seed ${seed}`);
  const runs = readdirSync(join(path, "store/broadcast")).filter((name) => name !== "latest");

  const { out } = await run("open store");
  expect(out.trim()).toBe(`file://${join(path, "store/broadcast", runs.at(-1) ?? "", "page.html")}`);
  expect(readFileSync(fileURLToPath(out.trim()), "utf8")).toContain('"seed":3');

  const exists = () => runs.map((name) => existsSync(join(path, "store/broadcast", name)));
  expect((await run("clean --keep 1")).out).toMatch(/^glomers clean store --keep 1 --delete \D*2\D+3\b/);
  expect(exists()).toEqual([true, true, true]);
  expect((await run("clean --keep 1 --delete")).out).toMatch(/^\D*2\D+3\b/);
  expect(exists()).toEqual([false, false, true]);
});

it("demo shows a failing broadcast, its fix and a failing counter, each with a page", async () => {
  const { path, run } = setUp();
  const { code, out } = await run("demo");
  expect(code).toBe(0);
  expect(out).toMatch(/glomers serve\.\n$/);
  const pages = [...out.matchAll(/file:\S+/g)].map(([url]) => fileURLToPath(url));
  expect(pages.map((page) => existsSync(page) && page.startsWith(join(path, "store")))).toEqual([
    true,
    true,
    true,
  ]);
  const [lost, fixed, miscounted] = await Promise.all(pages.map((page) => readFindings(dirname(page), ".")));
  expectShown(out, lost, "value-missing", { absence: "never-received" });
  expect(fixed).toEqual([]);
  expectShown(out, miscounted, "wrong-total");
  expect(await run("shrink store/latest")).toMatchObject({
    code: 254,
    err: expect.stringContaining("run.json"),
  });
});

describe("open", () => {
  const opener = process.platform === "darwin" ? "open" : "xdg-open";

  it.each([
    ["passes the page to the system's opener", 'echo "$1" > shown', true],
    ["prints advice if the opener fails", "exit 3", false],
    ["prints advice if there is no opener", null, false],
  ])("%s", async (_, script, isOpened) => {
    const { path, run } = setUp();
    await run(`test -w echo --module ${variant("echo")} --node-count 1 --time-limit 1`);
    if (script !== null) writeFileSync(join(path, opener), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    const env = { DISPLAY: ":0", BROWSER: undefined, PATH: path };
    const { code, err } = await glomersInChild(env, path, "open");
    expect(code).toBe(0);
    expect(err).toMatch(isOpened ? /^$/ : /^.* serve\b.*\n$/);
    const shown = join(path, "shown");
    expect(existsSync(shown) && readFileSync(shown, "utf8")).toEqual(
      isOpened && expect.stringMatching(/page\.html\n$/),
    );
  });
});

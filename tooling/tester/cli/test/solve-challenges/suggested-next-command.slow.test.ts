/** A learner can get through the challenges just by running the command that ends each output. */

import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { splitShellWords } from "@gossip-glomers/engine";
import { findPrograms } from "@gossip-glomers/programs/find/discovery/find-programs";
import { languageNames } from "@gossip-glomers/programs/templates";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { identifyProgram } from "../../src/challenges/assign/folder-node.ts";
import { stateVerdict } from "../../src/challenges/print/render-conclusion.ts";
import { namePart } from "../../src/challenges/print/render-task.ts";
import { getPart } from "../../src/challenges/results.fixture.ts";
import { BUILD_NOTICE } from "../../src/program/show-build.ts";
import { describeWait } from "../../src/watch/watch.ts";
import {
  allowProcessRun,
  createTempDirectory,
  environment,
  glomers,
  glomersWithEnv,
  spawnGlomers,
  WITH_PROCESS_RUN,
} from "../utils/glomers.ts";
import { toPattern } from "../utils/wording.ts";

allowProcessRun();

const directory = createTempDirectory();
afterAll(() => directory.remove());

const getLastLine = (out: string): string => out.trimEnd().split("\n").at(-1) ?? "";

async function create(folder: string, ...flags: readonly string[]): Promise<string> {
  await glomers(directory.path, "new", folder, ...flags);
  return join(directory.path, folder);
}

it("leads from an empty node through a failure and a pass to the next challenge", async () => {
  let cwd = directory.path;
  async function follow(line: string) {
    const [, target = ".", command = ""] = /^(?:cd (\S+) && |Again +)?glomers (.*)$/.exec(line) ?? [];
    cwd = join(cwd, target);
    const result = await glomers(cwd, ...splitShellWords(command));
    return { ...result, next: getLastLine(result.out) };
  }

  const created = await follow("glomers new echo --lang js --empty");
  const failed = await follow(created.next);
  const [, ending] = failed.out.split(toPattern(stateVerdict("1", "smoke")));
  expect(ending, failed.out).toMatch(
    /^.*\n(.*\n)?Hint .*\nHTML .*\nMore .*\nAgain {3}glomers challenges 1 --seed \d+\n$/,
  );

  copyFileSync(join(await create("solved"), "node.mjs"), join(cwd, "node.mjs"));
  const passed = await follow(failed.next);
  expect(passed.next).toBe("glomers new ../unique-ids --lang js -w unique-ids --empty");
  expect(passed.out).toMatch(/^ {2}HTML {2}file:.*page\.html$/m);
  // `open` shows the latest run, which must be the pass and not the failure before it.
  expect(readFileSync(join(cwd, "store/latest/results.edn"), "utf8")).not.toContain(":valid? false");
  expect(existsSync(join(cwd, "store/latest/page.html"))).toBe(true);

  const { out: table } = await glomers(cwd, "challenges", "--list");
  expect(table.match(/^.*\S(?= +passed )/gm)).toEqual(["1"]);

  expect((await follow(passed.next)).next).toBe("cd ../unique-ids && glomers challenges 2");
  const again = await glomers(join(directory.path, "echo"), "challenges", "1");
  expect(getLastLine(again.out)).toBe("cd ../unique-ids && glomers challenges 2");
});

it("stays on our library for the next challenge", async () => {
  const folder = await create("on-library/echo", "--library");
  const passed = await glomers(folder, "challenges", "1");
  expect(getLastLine(passed.out)).toBe("glomers new ../unique-ids --library -w unique-ids --empty");
  await create("on-library/unique-ids", "--library", "-w", "unique-ids", "--empty");
  const again = await glomers(folder, "challenges", "1");
  expect(getLastLine(again.out)).toBe("cd ../unique-ids && glomers challenges 2");
  expect(identifyProgram(join(folder, "dist/bin.js"))).toEqual({ language: "library", folder });
});

it("stays with a program that is named by a flag for the next part of its challenge", async () => {
  await create("my node", "-w", "broadcast");
  const { out } = await glomers(directory.path, "challenges", "3a", "--module", "my node", "--", "-v");
  expect(getLastLine(out)).toBe("glomers challenges 3b -- -v");
  const { out: list } = await glomers(directory.path, "challenges", "--list");
  expect(list).toMatch(/^3b–3e .*--module 'my node' -- -v /m);
  const { out: json } = await glomers(directory.path, "challenges", "3a", "--changed", "--json");
  expect(JSON.parse(json).tests).toMatchObject([{ program: { origin: "remembered" } }]);
});

it.each(languageNames)("finds a node in %s, and tells its language from its program", async (language) => {
  const folder = await create(language, "--lang", language, "--empty");
  const node = findPrograms(folder).candidates.find(({ isNode }) => isNode);
  expect(identifyProgram(join(folder, node?.launch.start.file ?? ""))).toEqual({ language, folder });
  expect(readFileSync(join(folder, "README.md"), "utf8")).toContain("glomers challenges 1 --watch");
});

it("builds a node in Rust first, and reports the compiler's error", async () => {
  const folder = await create("broken-rust", "--lang", "rust");
  const bins = join(folder, "bins");
  mkdirSync(bins);
  writeFileSync(join(bins, "cargo"), '#!/bin/sh\necho "error[E0425] in $1" >&2\nexit 101\n', { mode: 0o755 });
  const { code, err } = await glomersWithEnv(
    { PATH: `${bins}:${environment.PATH}` },
    folder,
    "challenges",
    "1",
  );
  expect(err).toMatch(toPattern(BUILD_NOTICE, "error[E0425] in build"));
  expect(code).toBe(254);
});

it("--watch runs the challenge again once the node is saved", { tags: "nightly" }, async () => {
  const folder = await create("watched", "--empty");
  const solved = await create("watched-solved");
  const watch = spawnGlomers(folder, ["challenges", "1", "--watch"], undefined, WITH_PROCESS_RUN);
  onTestFinished(() => watch.kill("SIGKILL"));
  await watch.waitForOutput(describeWait(["."]));
  copyFileSync(join(solved, "node.mjs"), join(folder, "node.mjs"));
  await watch.waitForOutput(namePart(getPart("2")));
  watch.kill("SIGINT");
  expect((await watch.finished).code).toBe(130);
});

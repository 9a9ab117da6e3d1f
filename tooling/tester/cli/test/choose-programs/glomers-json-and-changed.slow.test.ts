/** `glomers.json`, `--save` and `--changed`, from the command line. */

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { splitShellWords } from "@gossip-glomers/engine";
import { type PartStatus, renderStatusSuffix } from "@gossip-glomers/report/terminal";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { glomers, glomersInChild, glomersOfBuild, glomersWithEnv } from "../utils/glomers.ts";
import { createRepository, ECHO, env, MODULE } from "../utils/glomers-json.ts";

describe("an entry", () => {
  it("gives its variables and arguments to the run, to its Again command and to shrink", async () => {
    const folder = createRepository({ 1: { ...MODULE, env, args: ["c"] } });
    const { tests } = JSON.parse((await glomers(folder, "challenges", "--json")).out);
    expect(tests).toMatchObject([{ verdict: "failed", program: { origin: "configured", env } }]);
    const again = await glomers(folder, ...splitShellWords(tests[0].again).slice(1));
    expect(again.out).toContain("a=b cPlease");
    expect((await glomersInChild({}, folder, "shrink", tests[0].store)).out).toContain("a=b c");
  });

  it("serves sweep and doctor", async () => {
    const folder = createRepository({ 1: { ...MODULE, env } });
    expect(
      (await glomersInChild({}, folder, "sweep", "-w", "echo", "--seeds", "1", "--budget", "0")).code,
    ).toBe(1);
    expect((await glomers(folder, "doctor")).out).toContain("glomers.json:1");
  });

  it("with a misspelt path gets the nearest, and gives way to a flag", async () => {
    const folder = createRepository({ 1: { module: "ecoh.mjs" } });
    expect((await glomers(folder, "challenges", "1", "--virtual", "--module", "echo.mjs")).code).toBe(0);
    const { err } = await glomers(folder, "challenges");
    expect(err).toMatch(/glomers\.json:1: "ecoh\.mjs" .*"echo\.mjs"/);
  });

  it("finds its program and its build's files in the home folder", async () => {
    const home = createProject({ "source.mjs": ECHO, "prefix.txt": "" });
    const entry = { module: "~/echo.mjs", build: "cp ~/source.mjs ~/echo.mjs" };
    const folder = createProject({ "glomers.json": JSON.stringify({ parts: { "1–2": entry } }) });
    expect((await glomersWithEnv({ HOME: home }, folder, "challenges", "1", "--maelstrom-compat")).code).toBe(
      0,
    );
  });

  it("that is missing is offered, and not guessed", async () => {
    const { code, err } = await glomers(createRepository({}), "challenges", "1");
    expect(code).toBe(254);
    expect(err).toContain('\n  "1": { "module": "echo.mjs" },');
  });
});

it("--save adds guesses and named programs, runs nothing, and overwrites no entry", async () => {
  const folder = createRepository(null);
  await glomers(folder, "challenges", "--save");
  await glomers(folder, "challenges", "1", "3", "--save", "--bin", "node", "--build", "mkdir store");
  expect(JSON.parse(readFileSync(join(folder, "glomers.json"), "utf8"))).toEqual({
    parts: { 1: MODULE, 3: { bin: "node", build: "mkdir store" } },
  });
  expect(existsSync(join(folder, "store"))).toBe(false);
});

it("--save writes a path in the home folder with ~", async () => {
  const home = createProject({});
  const folder = createProject({});
  const save = ["challenges", "1", "--save", "--bin", join(home, "go/bin/echo")];
  expect((await glomersWithEnv({ HOME: home }, folder, ...save)).out).toContain('"bin": "~/go/bin/echo"');
});

describe("--changed", () => {
  const describeStatus = (status: PartStatus): string =>
    `echo${renderStatusSuffix(status, { columns: 100, colours: false })}`;

  async function runChanged(folder: string, ...args: readonly string[]): Promise<string> {
    const [test] = JSON.parse(
      (await glomers(folder, "challenges", "--virtual", "--changed", "--json", ...args)).out,
    ).tests;
    return test.unchanged ? "skipped" : test.verdict;
  }

  it("skips a part until its data, arguments or variables change", async () => {
    const folder = createRepository({ 1: MODULE });
    expect(await runChanged(folder)).toBe("passed");
    expect(await runChanged(folder, "--env", "ECHO_PREFIX=x")).toBe("failed");
    expect(await runChanged(folder, "--", "x")).toBe("failed");
    expect(await runChanged(folder)).toBe("skipped");
    writeFileSync(join(folder, "prefix.txt"), "x");
    expect((await glomers(folder, "challenges", "1", "--list")).out).toContain(describeStatus("changed"));
    expect(await runChanged(folder)).toBe("failed");
    expect(await runChanged(folder)).toBe("failed");
  });

  it("tests again after an update to another build of the same version, which still lists the pass", async () => {
    const folder = createRepository({ 1: MODULE });
    async function isSkippedBy(buildId: string): Promise<boolean> {
      const { out } = await glomersOfBuild(buildId, folder, "challenges", "--virtual", "--changed", "--json");
      return JSON.parse(out).tests[0].unchanged === true;
    }
    expect(await isSkippedBy("old")).toBe(false);
    expect(await isSkippedBy("old")).toBe(true);
    const { out } = await glomersOfBuild("new", folder, "challenges", "1", "--list");
    expect(out).toContain(describeStatus("passed"));
    expect(await isSkippedBy("new")).toBe(false);
    expect(await isSkippedBy("new")).toBe(true);
  });

  it("a report in the folder leaves a pass listed", async () => {
    const folder = createRepository({ 1: MODULE });
    expect(await runChanged(folder)).toBe("passed");
    writeFileSync(join(folder, "report.xml"), "<testsuites/>");
    expect((await glomers(folder, "challenges", "1", "--list")).out).toContain(describeStatus("passed"));
  });

  it("does not rely on a pass without a digest, which is listed as changed", async () => {
    const folder = createRepository({ 1: MODULE }, { "store/passed.json": '{"../echo.mjs":["1"]}' });
    expect((await glomers(folder, "challenges", "1", "--list")).out).toContain(describeStatus("changed"));
    expect(await runChanged(folder)).toBe("passed");
  });

  it("does not credit a pass to a source that was saved during the build", async () => {
    const build = "sh -c 'cp source.txt prefix.txt; echo x > source.txt'";
    const folder = createRepository({ 1: { ...MODULE, build } }, { "source.txt": "" });
    expect(await runChanged(folder)).toBe("passed");
    expect(await runChanged(folder)).toBe("failed");
  });
});

/** `glomers challenges` in a workspace that has two solutions, one of them wrong. */

import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type PartSummary, renderParts, renderScreenSummary } from "@gossip-glomers/report/terminal";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { stateVerdict } from "../../src/challenges/print/render-conclusion.ts";
import { getPart } from "../../src/challenges/results.fixture.ts";
import { SIMULATION_NOTE } from "../../src/commands/challenges.ts";
import {
  createTempDirectory,
  fixture,
  glomers,
  glomersInChild,
  type TempDirectory,
} from "../utils/glomers.ts";
import { expectShown, readFindings, toPattern } from "../utils/wording.ts";

let directory: TempDirectory;
beforeAll(() => {
  directory = createTempDirectory();
  addSolution("echo", "servers.mjs");
  // Passes 3a, and fails 3b.
  addSolution("broadcast", "configurable-broadcast.mjs");
  setBroadcastArguments("3b", ["--mode", "silent"]);
});
afterAll(() => directory.remove());

function addSolution(challenge: string, server: string): void {
  const folder = join(directory.path, "packages", challenge);
  mkdirSync(folder, { recursive: true });
  copyFileSync(fixture(server), join(folder, "server.mjs"));
  writeFileSync(join(folder, "package.json"), JSON.stringify({ exports: "./server.mjs" }));
}

function setBroadcastArguments(id: string, args: readonly string[]): void {
  const parts = {
    1: { module: "packages/echo" },
    3: { module: "packages/broadcast" },
    5: { module: "packages/kafka" },
    [id]: { module: "packages/broadcast", args },
  };
  writeFileSync(join(directory.path, "glomers.json"), JSON.stringify({ solutions: true, parts }));
}

function summarize(...outcomes: readonly PartSummary["outcome"][]): string {
  return renderScreenSummary(outcomes.map((outcome) => ({ part: getPart("1"), outcome, reason: "" })));
}

describe("glomers challenges", () => {
  it("runs the solved parts, and says why it skips the others", async () => {
    const { code, out, err } = await glomers(
      directory.path,
      "challenges",
      "1",
      "5",
      "--virtual",
      "--seed",
      "1",
    );
    expect(err).toBe("");
    expect(out).toMatch(/^✓ 1 +echo +[\d.]+ s +0\.00$/m);
    expect(out).toMatch(/^5c .*packages\/kafka$/m);
    expect(out).toContain(summarize("passed", "not solved", "not solved", "not solved"));
    expect(out).toMatch(/\nAgain {3}glomers challenges 1 5 --virtual --seed 1\n$/);
    expect(code).toBe(0);
  });

  it("says that it simulates, and shows the limits of a passed part only with --verbose", async () => {
    const brief = await glomers(directory.path, "challenges", "1", "--virtual");
    expect(brief.out).toMatch(toPattern(SIMULATION_NOTE));
    expect(brief.out.match(/^.*\becho\b.*$/gm)).toHaveLength(1);
    const verbose = await glomers(directory.path, "challenges", "1", "--virtual", "--verbose");
    const [, limits = "no limits"] = renderParts(
      [getPart("1")],
      { columns: 100, colours: false },
      new Map(),
    ).split("\n");
    expect(verbose.out).toMatch(toPattern("echo: pass,", limits));
    expect(brief.out).not.toContain(limits);
  });

  it("prints the generated seed, because passing virtual runs are not stored", async () => {
    const { out } = await glomers(directory.path, "challenges", "1", "--virtual");
    expect(out).toMatch(/\nAgain {3}glomers challenges 1 --virtual --seed \d+\n$/);
  });

  it("fails if one part does, also if each has a process of its own", async () => {
    const { code, out } = await glomersInChild(
      {},
      directory.path,
      "challenges",
      "1",
      "3b",
      "--virtual",
      "--jobs",
      "2",
      "--json",
    );
    expect(JSON.parse(out).tests).toMatchObject([
      { name: "1", verdict: "passed" },
      { name: "3b", verdict: "failed" },
    ]);
    expect(code).toBe(1);
  });

  it("stores only failing runs in virtual time, and prints their reports", async () => {
    const { out } = await glomers(directory.path, "challenges", "1", "3b", "--virtual", "--store", "kept");
    expect(readdirSync(join(directory.path, "kept")).sort()).toEqual([
      ".gitignore",
      "broadcast",
      "current",
      "latest",
    ]);
    expect(out).toMatch(/^3b .*: FAIL, /m);
    const [, lead = ""] = /✗ 3b .*\n\nTo pass: .*\n\n(✗ 3b .*)/.exec(out) ?? [];
    expectShown(lead, await readFindings(directory.path, "kept/latest"), "value-missing");
    const checked = await glomers(directory.path, "check", "kept/latest", "--json");
    expect(JSON.parse(checked.out).row.run).toBe("smoke");
    expect(out).toContain(summarize("passed", "failed"));
    expect(out).toMatch(/More {8}glomers check kept\/broadcast\//);
  });
});

it("runs a part on the user's module, in virtual time", async () => {
  const project = createTempDirectory();
  copyFileSync(fixture("configurable-broadcast.mjs"), join(project.path, "server.mjs"));
  const args = ["challenges", "3b", "--module", "server.mjs", "--", "--mode", "silent"];
  const { code, out } = await glomers(project.path, ...args);
  expect(out).toMatch(toPattern(stateVerdict("3b", "smoke")));
  expect(out).toMatch(/^Again {3}glomers challenges 3b --module server\.mjs --seed \d+ -- --mode silent$/m);
  expect(code).toBe(1);
  project.remove();
});

describe("a solution's arguments for a part", () => {
  it("are passed to its server in that part only", async () => {
    const { out } = await glomers(directory.path, "challenges", "3a", "3b", "--virtual");
    expect(out).toMatch(/^✓ 3a /m);
    expect(out).toMatch(/^3b .*: FAIL, /m);
    expect(out).toMatch(/Again .* --seed \d+ -- --mode silent/);
  });

  it("fail the part if the server rejects them", async () => {
    setBroadcastArguments("3a", ["--mode", "loud"]);
    const { code, out } = await glomers(directory.path, "challenges", "3a", "--virtual");
    expect(out).toMatch(/✗ 3a .*--mode .*plain, silent.*"loud"/);
    expect(code).toBe(1);
  });
});

it.each([["file"], ["file", "--virtual"], ["file/below", "--virtual"]])(
  "no part starts if the store is not writable: --store %s %s",
  async (...storeArgs) => {
    const project = createTempDirectory();
    const folder = join(project.path, "packages", "echo");
    mkdirSync(folder, { recursive: true });
    copyFileSync(fixture("servers.mjs"), join(folder, "server.mjs"));
    writeFileSync(
      join(folder, "package.json"),
      JSON.stringify({ bin: "./node.mjs", exports: "./server.mjs", glomers: {} }),
    );
    writeFileSync(join(folder, "node.mjs"), readFileSync(fixture("misbehave.mjs")), { mode: 0o755 });
    writeFileSync(join(project.path, "file"), "");
    const { code, out, err } = await glomers(project.path, "challenges", "1", "--store", ...storeArgs);
    expect(err).toMatch(/^--store file.*\n$/);
    expect([code, out]).toEqual([254, ""]);
    project.remove();
  },
);

/** The terminal states each part's task, gives its hints, and shows a learner's progress in one place. */

import { appendFileSync, cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { snapshotInputs } from "@gossip-glomers/programs/inputs/snapshot";
import { type PartSummary, renderStatusSuffix } from "@gossip-glomers/report/terminal";
import { getWorkload } from "@gossip-glomers/runner/parts/part-options";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { COURSE } from "../../src/challenges/course/course-order.ts";
import { describeProgress } from "../../src/challenges/course/render-course.ts";
import { recordResults } from "../../src/challenges/passed-parts.ts";
import { namePart, renderGoal, renderHint, renderTask } from "../../src/challenges/print/render-task.ts";
import { getPart } from "../../src/challenges/results.fixture.ts";
import { allowProcessRun, createTempDirectory, environment, glomers } from "../utils/glomers.ts";
import { runInProcess } from "../utils/in-process.ts";

allowProcessRun();

/** A learner's folder: `echo` has passed 1, `g-counter` has failed 4, and `broadcast` has not run. */
const original = createTempDirectory();
afterAll(() => original.remove());

let passOutput = "";
let failureOutput = "";

beforeAll(async () => {
  await glomers(original.path, "new", "echo");
  await glomers(original.path, "new", "broadcast", "-w", "broadcast", "--empty");
  await glomers(original.path, "new", "g-counter", "-w", "g-counter", "--empty");
  passOutput = (await glomers(join(original.path, "echo"), "challenges", "1")).out;
  failureOutput = (await glomers(join(original.path, "g-counter"), "challenges", "4")).out;
}, 120_000);

function copyFolder(): string {
  const copy = createTempDirectory();
  onTestFinished(() => copy.remove());
  cpSync(original.path, copy.path, { recursive: true, verbatimSymlinks: true });
  return copy.path;
}

const list = async (folder: string, ...args: readonly string[]): Promise<string> =>
  (await glomers(folder, "challenges", "--list", ...args)).out;

/** Stores a result as `challenges` does, for a part whose runs would take seconds. */
async function recordResult(directory: string, id: string, outcome: "passed" | "failed"): Promise<void> {
  const subject = { kind: "module", file: "node.mjs", args: [] } as const;
  const context = { directory, env: environment, version: "0.0.0" };
  const store = join(directory, "store");
  mkdirSync(store, { recursive: true });
  const inputs = await snapshotInputs(subject, store, context);
  const result: PartSummary = {
    part: getPart(id),
    outcome,
    judgement: { shortfalls: [], unjudged: [] },
    measures: new Map(),
    tookMs: 0,
    notes: [],
    screen: { shortfalls: [], notes: [] },
  };
  recordResults(inputs ?? expect.unreachable(), [result]);
}

const SCREEN = { columns: 100, colours: false, interactive: false };

const describeGoal = (id: string): string => renderGoal(getPart(id), SCREEN).join("\n");

describe("the task", () => {
  it("follows a pass in a few lines, and its hints are offered after a failure", () => {
    const ending = passOutput.slice(passOutput.indexOf(namePart(getPart("2"))));
    expect(ending).toContain(describeGoal("2"));
    expect(ending).toContain("glomers challenges 2 --list");
    expect(ending.trimEnd().split("\n").length).toBeLessThan(10);
    expect(failureOutput).toMatch(/^Hint +glomers challenges 4 --hint$/m);
  });

  it("is printed by `new`, which leads to the whole of it", async () => {
    const { out } = await glomers(copyFolder(), "new", "kafka", "-w", "kafka", "--empty");
    expect(out).toContain(describeGoal("5a"));
    expect(out).toContain("glomers challenges 5a --list");
  });

  it("is the same in a folder without a program", async () => {
    const empty = createTempDirectory();
    onTestFinished(() => empty.remove());
    const task = (await list(empty.path, "4")).replace(/^.*\n/, "");
    expect(renderTask(getPart("4"), undefined, SCREEN)).toContain(task.trim());
    expect(task).toContain("glomers challenges 4 --hint");
    expect(await list(original.path, "4")).toContain(task);
  });

  it.each([
    ["echo", "4", "cd ../g-counter && glomers challenges 4"],
    ["echo", "2", "glomers new ../unique-ids --lang js -w unique-ids --empty"],
    [".", "5a", "glomers new kafka --lang js -w kafka --empty"],
  ])("in %s, which has no node for %s, names no program and leads to one", async (folder, id, command) => {
    const out = await list(join(original.path, folder), id);
    expect(out).not.toContain("node.mjs");
    expect(out).toContain(`Begin   ${command}\n`);
  });

  it("that follows a pass is the first that has not passed, here or next door", async () => {
    const folder = copyFolder();
    await glomers(folder, "new", "unique-ids", "-w", "unique-ids");
    await recordResult(join(folder, "unique-ids"), "2", "passed");
    const { out } = await glomers(join(folder, "echo"), "challenges", "1");
    expect(out).toContain(namePart(getPart("3a")));
    expect(out).toMatch(/\ncd \.\.\/broadcast && glomers challenges 3a\n$/);
  });
});

describe("a pass in a terminal", () => {
  const pass = async (folder: string): Promise<string> =>
    (
      await runInProcess({ env: environment }, join(folder, "echo"), ["challenges", "1"], {
        interactive: true,
      })
    ).out;

  it("names its idea, and counts a part that the grown file now fails", async () => {
    const folder = copyFolder();
    await recordResult(join(folder, "broadcast"), "3d", "passed");
    appendFileSync(join(folder, "broadcast/node.mjs"), "// grown\n");
    await recordResult(join(folder, "broadcast"), "3d", "failed");
    const out = await pass(folder);
    expect(out).toContain("is a request handler");
    expect(out).toContain(describeProgress(COURSE.slice(0, 2)));
    expect(out).not.toContain("Raft");
    expect(out).toMatch(/\nglomers new \.\.\/unique-ids .*\n$/);
    expect(passOutput).not.toMatch(/request handler|14 parts/);
  });

  it("closes the course if no part is left", async () => {
    const folder = copyFolder();
    for (const part of COURSE.slice(1)) {
      await glomers(folder, "new", part.challenge, "-w", getWorkload(part));
      await recordResult(join(folder, part.challenge), part.id, "passed");
    }
    const out = await pass(folder);
    expect(out).toContain(`${describeProgress(COURSE)}\nThe course is complete.`);
    expect(out).toMatch(/The course is complete\..*Raft/s);
  });
});

describe("--hint", () => {
  it.each([
    [".", "4 --hint", 1, "4"],
    [".", "4 --hint 3", 3, "4"],
    [".", "3 --hint=2", 2, "3a"],
    [".", "3d+f --hint", 1, "3d"],
    ["echo/store", "3d+f 3e+f --hint", 1, "3d"],
    [".", "--hint", 1, "3a"],
    ["g-counter", "--hint", 1, "4"],
    ["g-counter", "--hint 2", 2, "4"],
    ["g-counter", "--hint 3b", 1, "3b"],
    ["g-counter", "--hint 5", 1, "5a"],
    ["g-counter", "4 --watch --hint", 1, "4"],
    ["echo/store", "--hint 2", 1, "2"],
  ])("in %s, `challenges %s` prints hint %i of %s", async (folder, line, number, id) => {
    const { code, out } = await glomers(join(original.path, folder), "challenges", ...line.split(" "));
    const hint = renderHint(getPart(id), number, SCREEN);
    expect([code, out.slice(0, hint.length)]).toEqual([0, hint]);
  });
});

describe("the folder above the challenges", () => {
  it("tells a pass, a failure and a part that never ran apart", async () => {
    const out = await list(original.path);
    expect(out).toMatch(/^1 +passed +--module echo\/node\.mjs/m);
    expect(out).toMatch(/^3a–3e +not run /m);
    expect(out).toMatch(/^4 +failed /m);
    expect(out).toMatch(/\b5a\b.*glomers new kafka --lang js -w kafka --empty/);
  });

  it("outdates a pass by an edit of its own code, and not by one next door", async () => {
    const folder = copyFolder();
    appendFileSync(join(folder, "broadcast/node.mjs"), "// edited\n");
    expect(await list(folder)).toMatch(/^1 +passed /m);
    appendFileSync(join(folder, "echo/maelstrom.mjs"), "// edited\n");
    expect(await list(folder)).toMatch(/^1 +changed /m);
  });

  it("gives no pass to another program, and names the folder that has it", async () => {
    const folder = copyFolder();
    writeFileSync(join(folder, "glomers.json"), '{ "parts": { "1": { "module": "broadcast/node.mjs" } } }');
    const out = await list(folder, "1");
    expect(out).toContain(`echo${renderStatusSuffix("not run", SCREEN)}`);
    expect(out).toMatch(/^1 +passed +echo$/m);
  });

  it("shows a failure after a pass, until the code that passed is back", async () => {
    const folder = copyFolder();
    const node = join(folder, "echo/node.mjs");
    const solved = readFileSync(node, "utf8");
    writeFileSync(node, solved.replace('"echo_ok", echo', '"echo_ok", echo: "wrong"'));
    expect((await glomers(folder, "challenges", "1")).code).toBe(1);
    expect(await list(folder)).toMatch(/^1 +failed /m);
    writeFileSync(node, solved);
    expect(await list(folder)).toMatch(/^1 +passed /m);
  });

  it("shows the failure of code that has passed only with other arguments", async () => {
    const folder = join(copyFolder(), "echo");
    const node = join(folder, "node.mjs");
    const reply = '"echo_ok", echo: process.argv.includes("--wrong") ? "wrong" : echo';
    writeFileSync(node, readFileSync(node, "utf8").replace('"echo_ok", echo', reply));
    expect((await glomers(folder, "challenges", "1")).code).toBe(0);
    expect((await glomers(folder, "challenges", "1", "--", "--wrong")).code).toBe(1);
    expect(await list(folder, "--", "--wrong")).toMatch(/^1 +failed /m);
    writeFileSync(join(folder, "glomers.json"), '{ "parts": { "1": { "module": "node.mjs" } } }');
    expect(await list(folder)).toMatch(/^1 +passed /m);
  });

  it("passes over a folder whose record or glomers.json is damaged", async () => {
    const folder = copyFolder();
    writeFileSync(join(folder, "g-counter/store/passed.json"), '{"/failed":7,"../node.mjs":null}');
    writeFileSync(join(folder, "echo/glomers.json"), "{");
    expect(await list(folder)).toMatch(/^Part +Program /);
  });
});

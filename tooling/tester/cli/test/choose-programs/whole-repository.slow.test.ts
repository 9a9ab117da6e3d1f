/** Tests `challenges` in a whole repository: the programs that it runs or skips, and its last screen. */

import { execFileSync } from "node:child_process";
import { chmodSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { splitShellWords } from "@gossip-glomers/engine";
import { MAX_FOLDERS } from "@gossip-glomers/host/files/project-files";
import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { stateVerdict } from "../../src/challenges/print/render-conclusion.ts";
import { NONE_FOUND, NOT_ATTEMPTED } from "../../src/challenges/print/render-program-table.ts";
import { allowProcessRun, glomers, glomersWithEnv } from "../utils/glomers.ts";
import { expectShown, listVerdicts, toPattern } from "../utils/wording.ts";

allowProcessRun();

/** @param replies - the fields of the reply to each type of request */
const writeNode = (replies: string): string => `import { createInterface } from "node:readline";
const messages = [];
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  if ("message" in body) messages.push(body.message);
  const reply = { type: body.type + "_ok", in_reply_to: body.msg_id, ...{ init: {}, ${replies} }[body.type] };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});`;

const ECHO = writeNode('"echo": { echo: body.echo }');
const SAME_ID = writeNode('"generate": { id: 0 }');
const SINGLE_BROADCAST = writeNode('"broadcast": {}, read: { messages }');
const RUN_BROADCAST = "maelstrom test -w broadcast --bin";

const git = (cwd: string, ...args: readonly string[]): string =>
  execFileSync("git", args, { cwd, encoding: "utf8", stdio: "pipe" });

describe("only a node runs unasked:", () => {
  it.each(['"init_ok"', ...includeIfNightly('"in_reply_to"', "import maelstrom")])(
    "a script with a challenge's name and %s is only offered",
    async (word) => {
      const path = createProject({ "echo.mjs": ECHO, "scripts/logs.py": `open("ran", "w")\n${word}` });
      const { code, out } = await glomers(path, "challenges");
      expect(out).toMatch(toPattern(`5a–5c ${NONE_FOUND} --module scripts/logs.py`));
      expect([code, existsSync(join(path, "ran"))]).toEqual([0, false]);
    },
  );

  it("a script that names a part's messages, but cannot reply, is asked about", async () => {
    const path = createProject({ "echo.mjs": ECHO, "count.py": 'open("ran", "w")\n"poll_ok"' });
    const { code, out } = await glomers(path, "challenges");
    expect(out).toContain("glomers challenges 5a --module count.py");
    expect([code, existsSync(join(path, "ran"))]).toEqual([254, false]);
  });

  it.each(["logs.py", "count.py"])(
    "%s, which cannot reply, does not run for a part that is asked for",
    async (name) => {
      const path = createProject({ [name]: 'open("ran", "w")\n"in_reply_to"' });
      const { code, err } = await glomers(path, "challenges", "5a");
      expect(err).toContain(`glomers challenges 5a --module ${name}`);
      expect([code, existsSync(join(path, "ran"))]).toEqual([254, false]);
    },
  );

  it.each(["challenges", "challenges 1", "test -w echo"])(
    "in a home folder, %s only offers a download",
    async (line) => {
      const home = createProject({ "Downloads/echo.mjs": ECHO });
      const { code, out, err } = await glomersWithEnv({ HOME: home }, home, ...line.split(" "));
      expect(err).toMatch(/^note: .*--module Downloads\/echo\.mjs/ms);
      expect([code, out]).toEqual([254, ""]);
    },
  );

  it("a home folder that tracks only its dotfiles is no project, and one that tracks a node is", async () => {
    const home = createProject({ "Downloads/echo.mjs": ECHO, ".bashrc": "" });
    const list = async () => (await glomersWithEnv({ HOME: home }, home, "challenges", "1", "--list")).err;
    git(home, "init");
    git(home, "add", ".bashrc");
    expect(await list()).toMatch(/^note: /);
    git(home, "add", "Downloads");
    expect(await list()).toBe("");
  });

  it("an ignored executable that a command names is offered", async () => {
    const path = createProject({
      "echo.c": '"echo_ok"',
      "bin/echo": "",
      ".gitignore": "bin/",
      "test.sh": "maelstrom test -w echo --bin ./bin/echo",
    });
    chmodSync(join(path, "bin/echo"), 0o755);
    expect((await glomers(path, "challenges", "1")).err).toContain("  glomers challenges 1 --bin bin/echo\n");
  });
});

it("a search that stops early says so", async () => {
  const path = createProject({ "z/echo.mjs": ECHO });
  expect((await glomers(path, "challenges", "--list")).err).toBe("");
  for (let index = 0; index < MAX_FOLDERS; index++) mkdirSync(join(path, String(index)));
  expect((await glomers(path, "challenges", "--list")).err).toMatch(/^note: .*\b2,000\b/);
});

it("a tracked node is tested although .gitignore matches it, and its untracked copy is not", async () => {
  const path = createProject({
    "echo.mjs": ECHO,
    "ids/main.mjs": SAME_ID,
    "ids/copy.mjs": SAME_ID,
    ".gitignore": "ids",
  });
  git(path, "init");
  git(path, "add", "--force", "ids/main.mjs");
  expect(listVerdicts((await glomers(path, "challenges")).out)).toMatchObject({ failed: "2" });
});

it("a node gets the variables of the owner's command, and those left out are named", async () => {
  const path = createProject({
    "echo.mjs": writeNode('"echo": { echo: process.env.MODE === "on" && body.echo }'),
    "test.sh": "MODE=on LEVEL=$1 maelstrom test -w echo --bin echo.mjs",
  });
  const { code, out } = await glomers(path, "challenges", "1");
  expect(out).toMatch(/^Program .*--env MODE=on .*\bLEVEL\b(?!=)/);
  expect(code).toBe(0);
});

describe("a part that nobody attempted", () => {
  it.each<[evidence: string, files: Files]>([
    ["commands", { "mine.mjs": SINGLE_BROADCAST, "test.sh": `${RUN_BROADCAST} mine.mjs --node-count 1` }],
    ...includeIfNightly(["names", { "3a.mjs": SINGLE_BROADCAST }]),
  ])("by the owner's %s has not failed, and the last line tries it", async (_, files) => {
    const path = createProject(files);
    const { code, out } = await glomers(path, "challenges");
    expect(listVerdicts(out)).toEqual({
      passed: "3a",
      unattempted: "3b 3c 3d 3e",
      missing: expect.any(String),
    });
    expect(code).toBe(0);
    const [, ...next] = splitShellWords(out.trim().split("\n").at(-1) ?? "");
    expect((await glomers(path, ...next)).out).toMatch(toPattern(stateVerdict("3b", "smoke")));
  });

  it("is no question, and if asked for gets the program of the last part", async () => {
    const path = createProject({
      "first.mjs": SINGLE_BROADCAST,
      "second.mjs": SINGLE_BROADCAST,
      "test.sh": `${RUN_BROADCAST} first.mjs --node-count 1\n${RUN_BROADCAST} second.mjs`,
    });
    expect((await glomers(path, "challenges", "--list")).out).toMatch(toPattern(`3c–3e ${NOT_ATTEMPTED}`));
    expect((await glomers(path, "challenges", "3c", "--list")).out).toMatch(/^3c +--module second\.mjs/m);
  });

  it.each<[naming: string, files: Files, program: RegExp]>([
    ["a rule", { Makefile: "test-3e: test-3d" }, /^3d 3e +--module 3d\.mjs/m],
    ["a script", { "test-3e.sh": "sh test-3d.sh" }, /^3d 3e +--module 3d\.mjs/m],
    ["notes", { "TODO.md": "3e: later" }, new RegExp(`^3e +${NOT_ATTEMPTED}`, "m")],
  ])("is told from one that is named, given %s", async (_, files, program) => {
    const path = createProject({ "3d.mjs": SINGLE_BROADCAST, ...files });
    expect((await glomers(path, "challenges", "--list")).out).toMatch(program);
  });

  it("is not assumed beside a program for the whole challenge", async () => {
    const path = createProject({ "3a.mjs": SINGLE_BROADCAST, "broadcast.mjs": SINGLE_BROADCAST });
    expect((await glomers(path, "challenges", "--list")).out).toMatch(/^3b–3e +--module broadcast\.mjs/m);
  });
});

it("each later failure has its headline, and a command that prints its report", async () => {
  const path = createProject({
    "echo.mjs": writeNode('"echo": { echo: 0 }'),
    "ids.mjs": SAME_ID,
    "kafka.mjs": 'import "./missing.mjs"; "init dest in_reply_to poll_ok";',
  });
  const { out } = await glomers(path, "challenges", "--seed", "1");
  const [, headline = "", command = ""] = /^✗ 2 (.*)\n +More +glomers (.*)/m.exec(out) ?? [];
  const checked = await glomers(path, ...splitShellWords(command), "--json");
  expectShown(headline, JSON.parse(checked.out), "duplicate-id");
  expect(out).toMatch(/^✗ 5a .*missing\.mjs.*\n +More +glomers challenges 5a --seed 1\n\n/ms);
});

it("--list is one screen, with each part's program and pass", async () => {
  const path = createProject({ "echo.mjs": ECHO });
  await glomers(path, "challenges");
  const { out } = await glomers(path, "challenges", "--list");
  expect(out).toMatch(/^Part .*\n1 +passed +--module echo\.mjs/);
  expect(out.split("\n").length).toBeLessThan(24);
  writeFileSync(join(path, "echo.mjs"), `${ECHO}\n`);
  expect((await glomers(path, "challenges", "--list")).out).toMatch(/^1 +changed /m);
});

it.each([
  "challenges",
  ...includeIfNightly(
    "test -w unique-ids --time-limit 1",
    "sweep -w unique-ids --seeds 1 --time-limit 1 --budget 0",
  ),
])("Git ignores the store of %s, but not code that is added to it", async (line) => {
  const path = createProject({ "echo.mjs": ECHO, "ids.mjs": SAME_ID });
  git(path, "init");
  await glomers(path, ...line.split(" "));
  writeFileSync(join(path, "store/store.go"), "");
  expect(git(path, "status", "--short", "--untracked-files", "store")).toBe("?? store/store.go\n");
});

it("CMake's own files are not offered", async () => {
  const path = createProject({ "echo.cpp": '"echo_ok"', "build/CMakeFiles/compiler_depend.ts": "" });
  const { code, err } = await glomers(path, "challenges");
  expect(code).toBe(254);
  expect(err).not.toContain("CMakeFiles");
});

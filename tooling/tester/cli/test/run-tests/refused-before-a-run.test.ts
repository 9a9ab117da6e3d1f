/** The commands refuse these programs and options before any run begins, with the exit code 254 and a remedy. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { ONE_ECHO } from "../utils/echo-runs.ts";
import { fixture, glomers, useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

async function expectRefusal(
  folder: string,
  args: readonly string[],
  message: string | RegExp,
): Promise<void> {
  const { code, out, err } = await glomers(folder, ...args);
  expect(err).toMatch(message);
  expect([code, out]).toEqual([254, ""]);
}

describe("a program that cannot be started", () => {
  it.each<[file: string, prepare: (path: string) => void, message: RegExp]>([
    ["gone", () => {}, /^Failed to validate "--bin gone": .*does not exist/],
    ["pithon echo.py", () => {}, /there is no such file, and pithon is not on the PATH/],
    ["make && ./node", () => {}, /&& needs a shell\. Give a build to --build/],
    ["node", () => {}, /does not exist.*; to start the node on your PATH, .* --bin "node FILE"/],
    ["plain.py", (path) => writeFileSync(path, "#!/usr/bin/env python3\n", { mode: 0o644 }), /chmod \+x/],
    [
      "Node.java",
      (path) => writeFileSync(path, "class Node {}\n", { mode: 0o644 }),
      /exec java \/.*\/Node\.java "\$@"/,
    ],
    ["main.rs", (path) => writeFileSync(path, "fn main() {}\n", { mode: 0o644 }), /source file; compile it/],
    ["folder", (path) => mkdirSync(path), /directory/],
    ["empty", (path) => writeFileSync(path, "", { mode: 0o755 }), /it is empty; build it again/],
    ["crlf", (path) => writeFileSync(path, "#!/bin/sh\r\n", { mode: 0o755 }), /Unix line endings/],
    ["lost", (path) => writeFileSync(path, "#!/no/such/interpreter\n", { mode: 0o755 }), /interpreter/],
  ])("%s exits with 254 and a remedy", async (file, prepare, message) => {
    const { path } = createDirectory();
    prepare(join(path, file));
    const { code, out, err } = await glomers(path, "test", ...ONE_ECHO, "--bin", file);
    expect(err).toMatch(message);
    expect([code, out]).toEqual([254, ""]);
  });
});

describe("a store that cannot be written to", () => {
  it("exits with 254 before any node starts", async () => {
    const { path } = createDirectory();
    writeFileSync(join(path, "file"), "");
    const bin = fixture("misbehave.mjs");
    const { code, out, err } = await glomers(
      path,
      "test",
      ...ONE_ECHO,
      "--bin",
      bin,
      "--store",
      "file",
      "--",
      "never",
    );
    expect(err).toMatch(/^--store file is not writable: .*; choose another folder\n$/);
    expect([code, out]).toEqual([254, ""]);
  });
});

describe("a module that cannot be run", () => {
  it.each<[name: string, content: string | null, message: string]>([
    ["gone.mjs", null, "Must be a module that exists"],
    ["empty.mjs", "export const other = 1;", "Must export a function `server`"],
  ])("%s exits with 254", async (name, content, message) => {
    const { path } = createDirectory();
    if (content !== null) writeFileSync(join(path, name), content);
    const { code, err } = await glomers(path, "test", "-w", "echo", "--module", name);
    expect(err).toContain(`Failed to validate "--module ${name}"`);
    expect(err).toContain(message);
    expect(code).toBe(254);
  });
});

it.each<[problem: string, name: string, text: string, message: RegExp]>([
  ["another language", "a.rb", "require 'json'", /Go, JavaScript, TypeScript, Python or Rust.*--bin/],
  ["no input, which is not run to find out,", "a.cjs", "process.exit(9);", /reads messages from stdin/],
])("a program with %s is rejected", (_, name, text, message) =>
  expectRefusal(createProject({ [name]: text }), ["test", ...ONE_ECHO, "--module", name], message),
);

describe("a program that does not compile gets a compiler's error", () => {
  it("with the position, the message and the line of code", async () => {
    const folder = createProject({ "src/a.ts": 'process.stdin;\n\tsend({ type: "ok");' });
    const { code, err } = await glomers(folder, "test", ...ONE_ECHO, "--module", "src/a.ts");
    const [heading, ...quote] = err.trimEnd().split("\n");
    expect([code, heading]).toEqual([254, expect.stringMatching(/^src\/a\.ts:2:19: \S/)]);
    expect(quote).toEqual(['  2 |     send({ type: "ok");', "    |                      ^"]);
  });

  it.each<[problem: string, name: string, text: string, message: RegExp]>([
    ["an ES module", "a.mjs", 'import "fs"; await 1; f(;', /^a\.mjs:1:25: /],
    ["CommonJS", "a.cjs", "#!/usr/bin/env node\nwith (process.stdin) {}\nf(;", /^a\.cjs:3:3: /],
    ["a misplaced await", "a.js", "function f() { await g(); }", /^a\.js:1:16: .*await/],
    ["a server", "a.mjs", "export const server = ;", /^a\.mjs:1:23: /],
    ["a name that is declared twice", "a.ts", "let a: number; let a: string;", /^a\.ts:1:20: .*declared/],
    ["a file with a decorator", "a.ts", "@d class A {}\nlet a; let a;", /^a\.ts:2:12: .*declared/],
    ["a node for Deno", "a.ts", "Deno.stdin.readable;\nlet = = 1;", /^a\.ts:2:\d+: /],
    [
      "a missing package",
      "a.mjs",
      '\nimport pad from "left-pad";',
      /^a\.mjs:2:17: .*"left-pad".*install it/s,
    ],
    [
      "a required package",
      "a.cjs",
      'process.stdin;\nvar pad = require("absent");',
      /^a\.cjs:2:19: .*install it/s,
    ],
    ["a missing file, in Deno too", "a.ts", 'import "./b.ts"; Deno.stdin;', /^a\.ts:1:8: .*"\.\/b\.ts"/],
    ["a server's package", "a.mjs", 'import "absent"; export function server() {}', /^a\.mjs:1:8: /],
  ])("for %s", (_, name, text, message) =>
    expectRefusal(createProject({ [name]: text }), ["test", ...ONE_ECHO, "--module", name], message),
  );
});

it.each([
  ["test", "--faults", "power-loss"],
  ["test", "--at", "1s clock n1 +1s"],
  ["test", "--at", "1s kill n1 after send"],
  ["test", "--aim"],
  ["test", "--moving-cut"],
  ["test", "--brief-faults"],
  ["sweep", "--faults", "partition,clock"],
])("%s %s with --bin says that it needs virtual time", (...args) =>
  expectRefusal(createProject({}), [...args, "-w", "echo", "--bin", fixture("echo.py")], "virtual time"),
);

it("recommends only languages with a simulated disk for power losses", () => {
  const args = ["test", "--faults", "power-loss", "-w", "echo", "--bin", fixture("echo.py")];
  return expectRefusal(createProject({}), args, "a program in Go, JavaScript or TypeScript.");
});

it.each([
  ["open", "no run"],
  ["shrink 17", "There is no folder 17 and no run with this seed"],
  ["shrink .", "run.json does not contain the command of the run"],
  ["challenges 4 --hint 4", "Challenge 4 has hints 1 to 3"],
  ["challenges --hint x", '"x" is neither a part nor the number of a hint'],
  ["challenges --hint 0", '"0" is neither a part nor the number of a hint'],
  ["challenges --hint --solutions", "Which part is the hint for?"],
  ["challenges 4 --hint --list", "Expected --hint or --list, not both"],
  ["challenges --solutions -- 3d", "'challenges' does not accept arguments after --: 3d. Remove the --"],
])("`%s` is refused with its cause", (line, cause) => {
  const folder = createProject({ "echo.mjs": '"init_ok dest in_reply_to echo_ok"' });
  return expectRefusal(folder, line.split(" "), cause);
});

it("`challenges --hint --json` is refused in JSON", async () => {
  const { code, out } = await glomers(createProject({}), "challenges", "4", "--hint=2", "--json");
  expect([code, out]).toEqual([254, expect.stringContaining("Expected --hint or --json, not both")]);
});

describe("a workspace of solutions", () => {
  function createWorkspace(settings: object): string {
    return createProject({
      "packages/echo/package.json": JSON.stringify({ exports: "./server.mjs", glomers: settings }),
      "packages/echo/server.mjs": "export function server() {}",
    });
  }

  it("needs a bin unless --virtual is given", () =>
    expectRefusal(createWorkspace({}), ["challenges", "1"], "Nothing to run: packages/echo has no bin"));

  it("must not set a part's arguments in package.json", () => {
    const workspace = createWorkspace({ rows: { "1": { args: ["--loud"] } } });
    const message = /echo.package\.json: "glomers\.rows" is not supported\. Set "args" in glomers\.json/;
    return expectRefusal(workspace, ["challenges", "1", "--virtual"], message);
  });

  it("has its table printed by --list all the same", async () => {
    const { code, out } = await glomers(createWorkspace({}), "challenges", "--list");
    expect([code, out]).toEqual([0, expect.stringContaining("msgs/op < 30")]);
  });
});

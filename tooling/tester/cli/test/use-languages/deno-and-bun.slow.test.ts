/** Programs for Deno and Bun in virtual time. Neither has to be installed. */

import { listRememberedPrograms } from "@gossip-glomers/programs/find/remembered";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { bunNode, denoNode, NODES } from "../utils/deno-and-bun.ts";
import { glomers } from "../utils/glomers.ts";
import { echoNode } from "../utils/javascript-programs.ts";

const ECHO = ["test", "-w", "echo", "--node-count", "1", "--time-limit", "1", "--module", "main.ts"];

function runEcho(code: string, ...args: readonly string[]) {
  return glomers(createProject({ "main.ts": code }), ...ECHO, ...args);
}

function uninstallRuntimes(): void {
  vi.stubEnv("PATH", "");
  onTestFinished(() => void vi.unstubAllEnvs());
}

it.each(NODES)("a node passes with %s", async (_, code) => {
  expect(await runEcho(code)).toMatchObject({ code: exitCode.valid });
});

it.each([
  ["Deno", denoNode, "AbortSignal.timeout(10.5);"],
  ["Deno", denoNode, "JSON.stringify({ timer: setTimeout(() => {}, 5) });"],
  ["Bun", bunNode, 'import { exists } from "node:fs/promises"; await exists("state");'],
])("a node for %s may make a call that only Node rejects (%#)", async (_, createNode, call) => {
  expect(await runEcho(createNode(call))).toMatchObject({ code: exitCode.valid });
});

it("a node has its arguments and variables", async () => {
  const node = denoNode('if (Deno.args[0] !== "-x" || Deno.env.get("A") !== "1") Deno.exit(3);');
  expect(await runEcho(node, "--env", "A=1", "--", "-x")).toMatchObject({ code: exitCode.valid });
});

it("a node has the variables that it names, from the shell and from Bun's .env", async () => {
  vi.stubEnv("FROM_SHELL", "1");
  onTestFinished(() => void vi.unstubAllEnvs());
  const node = bunNode('if (Bun.env.FROM_SHELL + Bun.env.FROM_FILE !== "12") process.exit(3);');
  const folder = createProject({ "main.ts": node, ".env": "FROM_SHELL=0\nFROM_FILE=2" });
  expect(await glomers(folder, ...ECHO)).toMatchObject({ code: exitCode.valid });
});

it.each([
  ["Deno", denoNode],
  ["Bun", bunNode],
])("an unused import is dropped in spite of verbatimModuleSyntax, as by %s", async (_, createNode) => {
  const folder = createProject({
    "main.ts": createNode('import { type Body } from "./types.d.ts"; import { unused } from "./other.ts";'),
    "types.d.ts": "export interface Body {}",
    "other.ts": "export const unused = process.exit(3);",
    "tsconfig.json": '{ "compilerOptions": { "verbatimModuleSyntax": true } }',
  });
  expect(await glomers(folder, ...ECHO)).toMatchObject({ code: exitCode.valid });
});

it("a feature test still leads to the fallback for Node", async () => {
  const node = echoNode('if (typeof Deno !== "undefined") Deno.readTextFileSync("a");');
  const folder = createProject({ "main.ts": `#!/usr/bin/env -S deno run\n${node}` });
  expect(await glomers(folder, ...ECHO)).toMatchObject({ code: exitCode.valid });
});

it("`challenges` finds the node, and names the line of its mistake", async () => {
  uninstallRuntimes();
  const node = denoNode().replace("...body,", '...(body.echo && { echo: "wrong" }),');
  const folder = createProject({ "echo.ts": node });
  const { code, out } = await glomers(folder, "challenges", "1", "--json");
  const [{ program, findings }] = JSON.parse(out).tests;
  expect([code, program.kind]).toEqual([exitCode.invalid, "module"]);
  const line = node.split("\n").findIndex((text) => text.includes("return reply(message)")) + 1;
  expect(findings[0]).toMatchObject({ file: "echo.ts", line });
});

/**
 * Each node also hits a limitation of virtual time, and would pass as a process. In these tests, starting a
 * real-time run throws.
 */
describe("the real runtime is not asked about a failure that needs", () => {
  const createNode = (handle: string): string => `import { appendFileSync } from "node:fs";
const send = (src, dest, body) => console.log(JSON.stringify({ src, dest, body }));
const values = new Set();
let peers = [], count = 0;
async function handle({ src, dest, body }) {
  try { appendFileSync("logs/node.log", "."); } catch {}
  if (body.type === "init") peers = body.node_ids.filter((id) => id !== dest);
  const reply = {};
  ${handle}
  if (body.msg_id) send(dest, src, { ...reply, type: body.type + "_ok", in_reply_to: body.msg_id });
}
for await (const line of console) if (line) handle(JSON.parse(line));`;

  it.each([
    [
      "a partition",
      "3c",
      `if ("message" in body) values.add(body.message);
      if (body.type === "broadcast") for (const peer of peers) send(dest, peer, { type: "tell", message: body.message });
      if (body.type === "read") reply.messages = [...values];`,
    ],
    ["a race", "2", 'if (body.type === "generate") reply.id = Math.floor(Date.now() / 50);'],
  ])("%s", async (_, part, handle) => {
    const folder = createProject({ "main.ts": createNode(handle), "logs/old.log": "" });
    // The command only has to exist.
    vi.stubEnv("PATH", createProject({ bun: "#!/bin/sh" }));
    onTestFinished(() => void vi.unstubAllEnvs());
    const { code } = await glomers(
      folder,
      "challenges",
      part,
      "--module",
      "main.ts",
      "--seed",
      "1",
      "--jobs",
      "1",
    );
    expect(code).toBe(exitCode.invalid);
  });
});

describe("a node is not judged if it needs", () => {
  it.each([
    ["Deno.openKv", denoNode("try { await Deno.openKv(); } catch {}")],
    ["Deno.hostname", denoNode('"hostname" in Deno;')],
    ["Deno.stdin.setRaw", denoNode("", "try { Deno.stdin.setRaw(true); } catch {}")],
    ["Bun.randomUUIDv7", bunNode('import * as bun from "bun";', "bun.randomUUIDv7();")],
    ["Bun.write to a file", bunNode("", 'await Bun.write("log", "");')],
    ["import.meta.resolve", bunNode("", 'try { import.meta.resolve("./a.ts"); } catch {}')],
    ["localStorage", denoNode("", "localStorage.length;")],
    ["jsr:@std/async", denoNode("", 'await import("jsr:@std/async").catch(() => {});')],
  ])("%s", async (api, node) => {
    const { code, out, err } = await runEcho(node);
    expect([code, out + err]).toEqual([exitCode.crashed, expect.stringContaining(api)]);
  });

  it("a file of its folder, without which it would go on with other settings", async () => {
    const node = bunNode('import fs from "node:fs"; const isTuned = fs.existsSync("config.json");');
    const { code, err } = await glomers(createProject({ "main.ts": node, "config.json": "{}" }), ...ECHO);
    expect([code, err]).toEqual([exitCode.badArguments, expect.stringContaining('reads "config.json"')]);
    expect(await runEcho(node)).toMatchObject({ code: exitCode.valid });
  });

  it.each(["http://localhost/std.ts", "npm:zod", "mapped", "./data.txt"])("the import %s", async (name) => {
    const folder = createProject({ "main.ts": denoNode(`import "${name}";`), "data.txt": "" });
    const { code, err } = await glomers(folder, ...ECHO);
    expect(err).toContain(`main.ts:1 imports "${name}", which virtual time leaves to Deno.`);
    expect(code).toBe(exitCode.badArguments);
  });
});

it("a method that this Node lacks is never the node's fault", async ({ skip }) => {
  skip("sumPrecise" in Math, "this Node has the method");
  const { code, out, err } = await runEcho(denoNode("", "Math.sumPrecise([1, 2]);"));
  expect([code, out + err]).toEqual([exitCode.crashed, expect.stringContaining("Math.sumPrecise")]);
});

it("a node that tests for such a method takes its fallback", async ({ skip }) => {
  skip("sumPrecise" in Math, "this Node has the method");
  const node = denoNode('if (typeof Math.sumPrecise === "function") Math.sumPrecise([1, 2]);');
  expect(await runEcho(node)).toMatchObject({ code: exitCode.valid });
});

it("a node that needs a runtime which is not installed says so, and is not remembered", async () => {
  uninstallRuntimes();
  const directory = createProject({ "main.ts": denoNode('import "npm:zod";') });
  const { code, out, err } = await glomers(directory, "challenges", "1", "--module", "main.ts");
  expect(out + err).toContain("deno is not on the PATH");
  expect(code).not.toBe(exitCode.valid);
  expect(listRememberedPrograms({ directory, env: process.env })).toEqual([]);
});

it("a project that only installs its packages with Bun does without it", async () => {
  uninstallRuntimes();
  const folder = createProject({ "echo.ts": echoNode("// echo_ok init"), "bun.lock": "" });
  expect(await glomers(folder, "challenges", "1")).toMatchObject({ code: exitCode.valid });
});

/** Programs for Deno and Bun on both clocks, with the real runtimes. */
import { readdirSync } from "node:fs";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { bunNode, denoNode, NODES } from "../utils/deno-and-bun.ts";
import { glomersInChild } from "../utils/glomers.ts";
import { canTest } from "../utils/languages.ts";

/** Stops Deno from checking online for updates. */
const OFFLINE = { DENO_NO_UPDATE_CHECK: "1" };

const INSTALLED_PACKAGE = {
  "package.json": '{ "type": "module", "dependencies": { "tiny": "1.0.0" } }',
  "node_modules/tiny/package.json": '{ "name": "tiny", "version": "1.0.0" }',
  "node_modules/tiny/index.js": "",
};

function runChallenge(files: Readonly<Record<string, string>>) {
  return glomersInChild(OFFLINE, createProject(files), "challenges", "1", "--module", "main.ts");
}

describe.skipIf(!canTest("deno") || !canTest("bun"))("the real runtime", () => {
  it.each(NODES)("confirms the pass of a node with %s", async (_, node) => {
    const { code, out } = await runChallenge({ "main.ts": node });
    expect(out).not.toMatch(/not tested|real time/);
    expect(code).toBe(exitCode.valid);
  });

  it("finds Bun's settings in the project's folder", async () => {
    const node = bunNode("", "if (!Bun.env.FROM_FILE) process.exit(3);");
    const { code, out } = await runChallenge({ "main.ts": node, ".env": "FROM_FILE=1" });
    expect(out).not.toMatch(/not tested|real time/);
    expect(code).toBe(exitCode.valid);
  });

  it("fails a node whose shebang lacks a permission", async () => {
    const node = `#!/usr/bin/env -S deno run\n${denoNode('Deno.env.get("A");')}`;
    const { code, out } = await runChallenge({ "main.ts": node });
    expect(out).toContain("--allow-env");
    expect(code).not.toBe(exitCode.valid);
  });

  it.each([
    ["Deno", { "main.ts": denoNode('import "tiny";'), "deno.json": '{ "nodeModulesDir": "auto" }' }],
    [
      "Deno's shebang",
      { "main.ts": `#!/usr/bin/env -S deno run -A\n${denoNode('import "tiny";')}`, "deno.json": "{}" },
    ],
    ["Bun", { "main.ts": bunNode('import "tiny";'), "bunfig.toml": 'preload = ["tiny"]' }],
  ])("finds the installed packages, and leaves the folder alone: %s", async (_, files) => {
    const project = { ...files, ...INSTALLED_PACKAGE };
    const folder = createProject(project);
    const before = readdirSync(folder, { recursive: true });
    const store = ["--store", createProject({})];
    const { code, out } = await glomersInChild(
      OFFLINE,
      folder,
      "challenges",
      "1",
      "--module",
      "main.ts",
      ...store,
    );
    expect(out).not.toMatch(/not tested|real time/);
    expect([code, readdirSync(folder, { recursive: true })]).toEqual([exitCode.valid, before]);
  });

  it.each([
    [
      "a preload",
      bunNode("", "setUp();"),
      { "bunfig.toml": 'preload = ["./setup.ts"]', "setup.ts": "globalThis.setUp = () => {};" },
    ],
    ["its version", bunNode("", "process.versions.bun.length;"), {}],
    [
      "an import of text",
      bunNode('import text from "./a.json" with { type: "text" };', "text.trim();"),
      { "a.json": "{}" },
    ],
  ])("judges a node that has caught the error of %s", async (_, node, files) => {
    const catching = node.replace(
      "await onEcho();",
      'try { await onEcho(); } catch { message.body.echo = "error"; }',
    );
    const { code, out } = await runChallenge({ "main.ts": catching, ...files });
    expect([code, out]).toEqual([exitCode.valid, expect.stringContaining("Only in virtual time")]);
  });

  it("leaves a wrong answer its report from virtual time", async () => {
    const { code, out } = await runChallenge({
      "main.ts": bunNode().replace("...body,", '...(body.echo && { echo: "wrong" }),'),
    });
    expect([code, out]).toEqual([exitCode.invalid, expect.stringMatching(/main\.ts:\d/)]);
  });

  it.each([
    ["Bun.randomUUIDv7", { "main.ts": bunNode("", "try { Bun.randomUUIDv7(); } catch {}") }],
    [
      'imports "mapped"',
      {
        "main.ts": denoNode('import "mapped";'),
        "deno.json": '{ "imports": { "mapped": "data:text/javascript," } }',
      },
    ],
  ])("judges a node that virtual time cannot, and one line says why: %s", async (reason, files) => {
    const { code, out } = await runChallenge(files);
    expect(out).toContain(reason);
    expect(code).toBe(exitCode.valid);
  });
});

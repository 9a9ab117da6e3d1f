/** A TypeScript program gets its process run, whether or not Node can run it without our launcher. */
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { expect, it } from "vitest";
import { createFolder, ECHO, glomers } from "../utils/built-cli.ts";

/** Only a real process has a PATH. So this node passes in virtual time, and its process answers wrongly. */
const WRONG_AS_PROCESS = ECHO.replace("body.echo", 'process.env.PATH ? "wrong" : body.echo');

const FILES = {
  "package.json": '{ "type": "module" }',
  "tsconfig.json": '{ "compilerOptions": { "paths": { "@/*": ["./*"] } } }',
  "lib.ts": "export const count: number = 1;",
};

it.each([
  ["only types", 'import "./lib.ts";', false],
  ["an import without an extension", 'import "./lib";', true],
  ...includeIfNightly(["an enum", "enum Kind { Echo }", true], ["an alias", 'import "@/lib.ts";', true]),
])("the process run finds the bug of an executable file with %s", (_, code, hasLauncher) => {
  const folder = createFolder({ ...FILES, "echo.ts": `#!/usr/bin/env node\n${code}\n${WRONG_AS_PROCESS}` });
  const { out } = glomers(folder, "challenges 1 --module echo.ts --seed 1 --json");
  const [{ verdict, findings, again }] = JSON.parse(out).tests;
  expect(verdict).toBe("failed");
  expect(findings[0].headline).toContain("wrong");
  expect(again).toContain("--bin");
  expect(again.includes("launcher.js")).toBe(hasLauncher);
});

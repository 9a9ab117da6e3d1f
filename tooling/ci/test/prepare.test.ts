/** `.ci/prepare` after `pnpm install`, in a repository whose Node is a stand-in that prints its arguments. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { root } from "@gossip-glomers/site/documents";
import { expect, onTestFinished, test } from "vitest";
import { runProgram } from "./run-program.ts";

const TOOLCHAIN_NODE = "node_modules/.bin/node";
const GENERATOR = "packages/protocol/node_modules/json-schema-to-typescript";

test.each([
  {
    name: "a full install generates",
    installed: [TOOLCHAIN_NODE, GENERATOR],
    output: "scripts/generate.ts\n",
  },
  { name: "an install without the generator skips", installed: [TOOLCHAIN_NODE], output: "" },
  { name: "an install without the toolchain's Node skips", installed: [GENERATOR], output: "" },
])("$name the types of protocol, and succeeds", async ({ installed, output }) => {
  const folder = mkdtempSync(join(tmpdir(), "glomers-prepare-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, "packages/protocol"), { recursive: true });
  for (const path of ["node", ...installed]) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), '#!/bin/sh\necho "$@"', { mode: 0o755 });
  }
  const env = { PATH: `${folder}:${process.env.PATH}`, npm_config_user_agent: "pnpm/12.0.0" };
  const result = await runProgram("sh", [join(root, ".ci/prepare")], { cwd: folder, env });
  expect(result).toMatchObject({ code: 0, output });
});

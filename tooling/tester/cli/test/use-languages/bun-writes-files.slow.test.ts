import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createFolder, ECHO, glomers } from "../utils/built-cli.ts";

const hasBun = spawnSync("bun", ["--version"]).status === 0;

const BUN_PROJECT = { "package.json": '{ "type": "module", "packageManager": "bun@1.2.0" }' };

const SAVING_ECHO = `import { mkdirSync, writeFileSync } from "node:fs";
for (const folder of ["data", "node_modules/cache"]) {
  mkdirSync(folder, { recursive: true });
  writeFileSync(folder + "/n0.json", "overwritten");
}
${ECHO}`;

it.skipIf(!hasBun)("a pass in virtual time leaves the files that the node writes as they are", () => {
  const files = { "data/n0.json": "mine", "node_modules/cache/n0.json": "mine" };
  const folder = createFolder({ ...BUN_PROJECT, ...files, "echo.js": SAVING_ECHO });
  const { code, out, err } = glomers(folder, "challenges 1 --module echo.js --seed 1");
  expect(code, out + err).toBe(0);
  expect(out).not.toContain("not tested");
  for (const file of Object.keys(files)) expect(readFileSync(join(folder, file), "utf8")).toBe("mine");
});

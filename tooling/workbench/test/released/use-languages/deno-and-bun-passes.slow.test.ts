// Holds since release ff85fc637.
/** In that release, a guessed program for Deno or Bun always ran as a process. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { createFolder, ECHO, glomers, writeFiles } from "../user.ts";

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

describe.each([
  ["deno", "../deno run -A src/echo.mjs", "deno.json"],
  ["bun", "../bun src/echo.mjs", "bun.lock"],
])("a stored pass of a program for %s", (command, key, projectFile) => {
  const PASS = {
    row: "1",
    code: "94e6542db64fab1edc52abd78d4ff382b9b78cbccf0dc5106ff4280d34fea854",
    digestMethod: "reachable-inputs",
    args: [],
    inputs: "3cf9bf4fc0e02aa3f031643447abf3bc0ae440624fe94fe63b53e2d6b94aa7a2",
    namedInputs: "0dccefda24fdfb11f2696f5e6b991d5c195028b29ef3ddc948f2c4bf8f2a2f79",
    msgsPerOp: 0,
  };

  function createPassedProject() {
    const folder = createFolder({
      "src/echo.mjs": `import "../lib/log.mjs"; // "limits.json"\n${ECHO}`,
      "lib/log.mjs": "",
      "lib/unused.mjs": "",
      "limits.json": "{}",
      [projectFile]: "{}",
      "store/passed.json": JSON.stringify({ [key]: [PASS] }),
    });
    // Nothing starts the runtime here.
    const variables = { PATH: createFolder({ [command]: "#!/bin/sh" }) };
    return { folder, variables, list: () => glomers(folder, "challenges 1 --list", variables).out };
  }

  it("is listed until the code changes", () => {
    const { folder, list } = createPassedProject();
    expect(list()).toContain("echo: passed");
    writeFiles(folder, { "lib/log.mjs": "// edited" });
    expect(list()).toContain("echo: changed");
  });

  it("outlives a failure of another part", () => {
    const { folder, variables, list } = createPassedProject();
    expect(glomers(folder, "challenges 2 --module src/echo.mjs --virtual", variables).code).toBe(1);
    expect(list()).toContain("echo: passed");
  });
});

import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createFolder, ECHO, glomers } from "../utils/built-cli.ts";

const hasBun = spawnSync("bun", ["--version"]).status === 0;

const BUN_PROJECT = { "package.json": '{ "type": "module", "packageManager": "bun@1.2.0" }' };

const SAVING_ECHO = `import { mkdirSync, writeFileSync } from "node:fs";
mkdirSync(process.env.FOLDER, { recursive: true });
writeFileSync(process.env.FOLDER + "/n0.json", "overwritten");
${ECHO}`;

// The copy links to `node_modules`, so a node that writes there gets no process run.
it.skipIf(!hasBun).each([
  ["data", true],
  ["node_modules/cache", false],
])(
  "a pass in virtual time leaves the files that the node writes in %s as they are",
  (name, hasProcessRun) => {
    const folder = createFolder({ ...BUN_PROJECT, [`${name}/n0.json`]: "mine", "echo.js": SAVING_ECHO });
    const { code, out, err } = glomers(folder, `challenges 1 --module echo.js --seed 1 --env FOLDER=${name}`);
    expect(code, out + err).toBe(0);
    expect(out.includes("not tested"), out).toBe(!hasProcessRun);
    expect(readFileSync(join(folder, name, "n0.json"), "utf8")).toBe("mine");
  },
);

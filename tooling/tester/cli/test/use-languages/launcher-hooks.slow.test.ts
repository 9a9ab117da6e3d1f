/** The launcher's module hooks see both `import` and `require`, and must give each what it expects. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, test } from "vitest";

const LAUNCHER = join(import.meta.dirname, "../../dist/launcher.js");

test("an ES module and a CommonJS module in TypeScript load the same JSON, without a warning", () => {
  const cwd = createProject({
    "package.json": '{ "type": "module" }',
    "data.json": '{ "count": 1 }',
    "kind.ts": "export enum Kind { Echo = 2 }",
    "old.cts": 'enum Size { Small = 3 }\nmodule.exports = [require("./data.json"), Size.Small];',
    "main.ts": `import { count } from "./data.json";
import { Kind } from "./kind";
import old from "./old.cts";
console.log(JSON.stringify([count, Kind.Echo, old]));`,
  });
  const { stdout, stderr } = spawnSync(process.execPath, [LAUNCHER, "main.ts"], { cwd, encoding: "utf8" });
  expect({ stdout, stderr }).toEqual({ stdout: '[1,2,[{"count":1},3]]\n', stderr: "" });
});

import { basename, join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { toModuleFile } from "./module-runner.ts";

it.each([
  ["both.ts", "both.ts"],
  ["compiled.ts", "compiled.js"],
  ["compiled.mts", "compiled.mjs"],
  ["missing.ts", "missing.ts"],
])("uses a compiled module only if its source is missing: %s", (given, expected) => {
  const folder = createProject({ "both.ts": "", "both.js": "", "compiled.js": "", "compiled.mjs": "" });
  expect(basename(toModuleFile(join(folder, given)))).toBe(expected);
});

// Holds since release a22059f72.

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { compile } from "./compile.ts";

test("the programs compile", () => {
  const folder = join(import.meta.dirname, "programs/run-node-types");
  expect(compile(folder, readdirSync(folder))).toBe("");
});

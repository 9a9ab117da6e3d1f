// Holds since release c6e03fe5b.

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { compile } from "./compile.ts";

test("the programs compile", () => {
  const folder = join(import.meta.dirname, "programs/replicated-log-links");
  expect(compile(folder, readdirSync(folder))).toBe("");
});

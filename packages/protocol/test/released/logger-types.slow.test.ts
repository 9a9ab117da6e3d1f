// Holds since release aa7fcd68e.

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { compile } from "./compile.ts";

test("the programs compile", () => {
  const folder = join(import.meta.dirname, "programs/logger-types");
  expect(compile(folder, readdirSync(folder))).toBe("");
});

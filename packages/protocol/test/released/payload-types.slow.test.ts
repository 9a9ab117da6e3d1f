// Holds since release 0f13afb5a.

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { compile } from "./compile.ts";

test("the programs compile", () => {
  const folder = join(import.meta.dirname, "programs/payload-types");
  expect(compile(folder, readdirSync(folder))).toBe("");
});

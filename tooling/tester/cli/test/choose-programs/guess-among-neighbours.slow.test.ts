import { expect, it } from "vitest";
import { createFolder, createTemplate, ECHO, glomers, WRONG_ECHO, writeFiles } from "../utils/built-cli.ts";

it("beside a template's node, another challenge has its own program", () => {
  const folder = createTemplate("--lang js -w broadcast");
  writeFiles(folder, { "echo.mjs": ECHO });
  expect(glomers(folder, "challenges 1 3a --seed 1").code).toBe(0);
});

it("an ignored build does not replace its source", () => {
  const folder = createFolder({ ".gitignore": "lib/", "lib/echo.mjs": ECHO, "mine.mjs": WRONG_ECHO });
  expect(glomers(folder, "challenges 1").code).toBe(1);
});

it("a library that is named like a template's node has failed no challenge", () => {
  const folder = createFolder({ "node.mjs": 'export const INIT_OK = "init_ok";' });
  expect(glomers(folder, "challenges 1").code).toBe(254);
});

import { expect, it } from "vitest";
import { createFolder, createTemplate, ECHO, WRONG_ECHO, writeFiles } from "../utils/built-cli.ts";
import { allowProcessRun, runLine } from "../utils/glomers.ts";

allowProcessRun();

it("beside a template's node, another challenge has its own program", async () => {
  const folder = createTemplate("--lang js -w broadcast");
  writeFiles(folder, { "echo.mjs": ECHO });
  expect((await runLine(folder, "challenges 1 3a --seed 1")).code).toBe(0);
});

it("an ignored build does not replace its source", async () => {
  const folder = createFolder({ ".gitignore": "lib/", "lib/echo.mjs": ECHO, "mine.mjs": WRONG_ECHO });
  expect((await runLine(folder, "challenges 1")).code).toBe(1);
});

it("a library that is named like a template's node has failed no challenge", async () => {
  const folder = createFolder({ "node.mjs": 'export const INIT_OK = "init_ok";' });
  expect((await runLine(folder, "challenges 1")).code).toBe(254);
});

import { expect, it } from "vitest";
import { createFolder, glomers, HASHED_PROJECT, WRONG_ECHO, writeFiles } from "../utils/built-cli.ts";

const PASSED =
  '{"../echo.mjs":[{"row":"1","code":"0b14547f0b5018b479a9463e9fb366aeb75d93996021966c66bcb01bf303b8d9","args":[],"msgsPerOp":0}]}';

it("a stored pass counts until the code changes", () => {
  const folder = createFolder({ ...HASHED_PROJECT, "store/passed.json": PASSED });
  const list = () => glomers(folder, "challenges 1 --list --module echo.mjs").out;
  expect(list()).toContain("echo: passed");
  writeFiles(folder, { "echo.mjs": WRONG_ECHO });
  expect(list()).toContain("echo: changed");
});

import { expect, it } from "vitest";
import { createFolder, glomers, HASHED_PROJECT, WRONG_ECHO, writeFiles } from "../utils/built-cli.ts";

const PASSED =
  '{"../echo.mjs":[{"row":"1","code":"11625738c56679a3d75d89f539de35d864d1e19bc1596c58f0dbc95032c831f6","args":[],"msgsPerOp":0}]}';

it("a stored pass counts until the code changes", () => {
  const folder = createFolder({ ...HASHED_PROJECT, "store/passed.json": PASSED });
  const list = () => glomers(folder, "challenges 1 --list --module echo.mjs").out;
  expect(list()).toContain("echo: passed");
  writeFiles(folder, { "echo.mjs": WRONG_ECHO });
  expect(list()).toContain("echo: changed");
});

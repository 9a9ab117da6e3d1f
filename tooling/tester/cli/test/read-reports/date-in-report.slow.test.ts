import { expect, it } from "vitest";
import { createFolder, WRONG_ECHO } from "../utils/built-cli.ts";
import { runLine } from "../utils/glomers.ts";

const TEST = "test -w echo --module echo.mjs --node-count 1 --time-limit 1 --seed 1";
const READS_CLOCK = WRONG_ECHO.replace('"wrong"', "Date.now()");

it.each([
  [TEST, "2031-06-26"],
  ["challenges 1 --module echo.mjs --virtual --seed 1 --start-date 2029-03-04", "2029-03-04"],
])("the failure of a node that has read the wall clock names the day: %s", async (line, day) => {
  const { code, out } = await runLine(createFolder({ "echo.mjs": READS_CLOCK }), line);
  expect(code).toBe(1);
  expect(out).toMatch(new RegExp(`^Date .*${day}.*--start-date`, "m"));
});

it("the failure of any other node does not", async () => {
  const { code, out } = await runLine(createFolder({ "echo.mjs": WRONG_ECHO }), TEST);
  expect(code).toBe(1);
  expect(out).not.toContain("--start-date");
});

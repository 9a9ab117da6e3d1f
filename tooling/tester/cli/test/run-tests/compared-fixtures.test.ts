import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { EXCEPTIONS, FIXTURE_CASES } from "../utils/clock-comparisons.ts";
import { fixture } from "../utils/glomers.ts";

it("every JavaScript program among the fixtures is compared on both clocks, or listed as an exception", () => {
  const known = [...FIXTURE_CASES.map(([command]) => command), ...Object.keys(EXCEPTIONS)];
  const knownFiles = new Set(known.map((command) => command.split(" ")[0]));
  const programs = readdirSync(fixture("")).filter(
    (file) => /\.[cm]?[jt]s$/.test(file) && readFileSync(fixture(file), "utf8").includes("process.stdin"),
  );
  expect(programs).toContain("misbehave.mjs");
  expect(programs.filter((file) => !knownFiles.has(file))).toEqual([]);
});

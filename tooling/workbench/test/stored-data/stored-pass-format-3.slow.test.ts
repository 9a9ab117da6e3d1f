import { expect, it } from "vitest";
import { createFolder, ECHO, glomers, HASHED_PROJECT, WRONG_ECHO, writeFiles } from "../utils/built-cli.ts";

const PASS = {
  row: "1",
  code: "eb761a295001cf922edb01ac8b17b335a0877636489437d1f4eb5900c3d4e00e",
  digestMethod: "code-files",
  args: ["-v"],
  env: { A: "1" },
  inputs: "442620aceb1a321bccff39dd057fc338c9b3f171ec076ff7b9ade0e944cea4d8",
  namedInputs: "b91a26c05db3f0961085e2bd07ccea30845dbefe6bae4609d2fec3fd7d8a5e01",
  msgsPerOp: 0,
};

function createPassedProject(): string {
  return createFolder({
    ...HASHED_PROJECT,
    "echo.mjs": `${ECHO}// "limits.json"\n`,
    "limits.json": "{}",
    "store/passed.json": JSON.stringify({ "../echo.mjs": [PASS] }),
  });
}

const list = (folder: string): string => glomers(folder, "challenges 1 --list --module echo.mjs").out;

it.each([
  ["echo.mjs", "changed"],
  ["vendor/library.mjs", "changed"],
  ["limits.json", "changed"],
  ["other.mjs", "passed"],
  ["report.xml", "passed"],
])("after an edit of %s, a stored pass is listed as %s", (file, mark) => {
  const folder = createPassedProject();
  writeFiles(folder, { [file]: `${WRONG_ECHO}// edited\n` });
  expect(list(folder)).toContain(`echo: ${mark}`);
});

it("a stored pass outlives a failure with other arguments", () => {
  const folder = createPassedProject();
  expect(glomers(folder, "challenges 2 --module echo.mjs").code).toBe(1);
  expect(list(folder)).toContain("echo: passed");
});

/** Opens a pass of part 1 in each format that a release has written to `passed.json`. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { createFolder, ECHO, HASHED_PROJECT, WRONG_ECHO, writeFiles } from "../utils/built-cli.ts";
import { runLine } from "../utils/glomers.ts";

const PASS = { row: "1", args: [], msgsPerOp: 0 };

const NAMED_INPUTS = "b91a26c05db3f0961085e2bd07ccea30845dbefe6bae4609d2fec3fd7d8a5e01";

/** These hash methods selected other files than ours does, so their digests say nothing about today's code. */
const INCOMPARABLE_PASSES = {
  "folder names": { ...PASS, code: "0b14547f0b5018b479a9463e9fb366aeb75d93996021966c66bcb01bf303b8d9" },
  gitignore: { ...PASS, code: "11625738c56679a3d75d89f539de35d864d1e19bc1596c58f0dbc95032c831f6" },
  "code files": {
    ...PASS,
    code: "eb761a295001cf922edb01ac8b17b335a0877636489437d1f4eb5900c3d4e00e",
    digestMethod: "code-files",
    args: ["-v"],
    env: { A: "1" },
    inputs: "442620aceb1a321bccff39dd057fc338c9b3f171ec076ff7b9ade0e944cea4d8",
    namedInputs: NAMED_INPUTS,
  },
};

const COMPARABLE_PASS = {
  ...PASS,
  code: "655d7d2dcff566db01593a01e33c44063780fa7f656505f800439d994e461cc6",
  namedInputs: NAMED_INPUTS,
};

const COMPARABLE_PASSES = [
  {
    ...COMPARABLE_PASS,
    digestMethod: "inputs",
    inputs: "429308802e112fbafc612b2e98bb5ab02a4ada76670aad68590f89d16db5da81",
  },
  {
    ...COMPARABLE_PASS,
    digestMethod: "reachable-inputs",
    inputs: "92707c9ad838d22946efe11f59bf8155812c520fe0425b2ffdc80a31c8c78eed",
  },
];

function createPassedProject(pass: unknown): string {
  return createFolder({
    ...HASHED_PROJECT,
    "echo.mjs": `${ECHO}// "limits.json"\n`,
    "limits.json": "{}",
    "store/passed.json": JSON.stringify({ "../echo.mjs": [pass] }),
  });
}

const list = async (folder: string): Promise<string> =>
  (await runLine(folder, "challenges 1 --list --module echo.mjs")).out;

describe("a pass whose code is unknown", async () => {
  it.each(Object.entries({ "no digest": "1", ...INCOMPARABLE_PASSES }))(
    "is listed as changed: %s",
    async (_, pass) => {
      expect(await list(createPassedProject(pass))).toContain("echo: changed");
    },
  );

  it("keeps all its fields when a run rewrites the file", async () => {
    const pass = INCOMPARABLE_PASSES["code files"];
    const folder = createPassedProject(pass);
    expect((await runLine(folder, "challenges 2 --module echo.mjs")).code).toBe(1);
    const record = JSON.parse(readFileSync(join(folder, "store/passed.json"), "utf8"));
    expect(record).toEqual({ "../echo.mjs": [pass], "/failed": expect.anything() });
  });
});

it.each(COMPARABLE_PASSES)("a pass of the same code is listed as passed: $digestMethod", async (pass) => {
  expect(await list(createPassedProject(pass))).toContain("echo: passed");
});

it.each([
  ["echo.mjs", "changed"],
  ["vendor/library.mjs", "changed"],
  ["limits.json", "changed"],
  ["other.mjs", "passed"],
  ["report.xml", "passed"],
])("after an edit of %s, a stored pass is listed as %s", async (file, mark) => {
  const folder = createPassedProject(COMPARABLE_PASSES.at(-1));
  writeFiles(folder, { [file]: `${WRONG_ECHO}// edited\n` });
  expect(await list(folder)).toContain(`echo: ${mark}`);
});

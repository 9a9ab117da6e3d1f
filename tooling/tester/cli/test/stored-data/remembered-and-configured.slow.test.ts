import { createHash } from "node:crypto";
import { expect, it } from "vitest";
import { createFolder, ECHO, glomers, WRONG_ECHO, writeFiles } from "../utils/built-cli.ts";

/** Is correct only with its argument and its variable. */
const CONFIGURED_ECHO = ECHO.replace(
  "body.echo",
  'process.argv[2] + process.env.A === "-v1" ? body.echo : ""',
);

function runChallenges(folder: string) {
  const { code, out } = glomers(folder, "challenges --json --seed 1");
  return { code, tests: JSON.parse(out).tests };
}

it("a remembered program gets its arguments and variables", () => {
  const folder = createFolder({ "echo.mjs": WRONG_ECHO, "mine.mjs": CONFIGURED_ECHO });
  const name = createHash("sha256").update(folder).digest("hex");
  const subject = { kind: "module", file: "mine.mjs", args: ["-v"], env: { A: "1" } };
  const programs = [{ row: "1", workload: "echo", subject }];
  writeFiles(folder, { [`.state/glomers/programs/${name}.json`]: JSON.stringify({ folder, programs }) });
  expect(runChallenges(folder)).toMatchObject({
    code: 0,
    tests: [{ name: "1", verdict: "passed", program: { name: "mine.mjs", origin: "remembered" } }],
  });
});

it("an entry of glomers.json is built, and gets its arguments and variables", () => {
  const entry =
    '{ "module": "built.mjs", "build": "cp mine.mjs built.mjs", "args": ["-v"], "env": { "A": "1" } }';
  const folder = createFolder({
    "echo.mjs": WRONG_ECHO,
    "mine.mjs": CONFIGURED_ECHO,
    "glomers.json": `{\n  // Only the first part.\n  "parts": { "1": ${entry}, }\n}\n`,
  });
  const program = { name: "built.mjs", build: "cp mine.mjs built.mjs", origin: "configured" };
  expect(runChallenges(folder)).toMatchObject({
    code: 0,
    tests: [{ name: "1", verdict: "passed", program }],
  });
});

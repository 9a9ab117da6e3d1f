import { createHash } from "node:crypto";
import { expect, it } from "vitest";
import { createFolder, ECHO, WRONG_ECHO, writeFiles } from "../utils/built-cli.ts";
import { allowProcessRun, runLine } from "../utils/glomers.ts";

allowProcessRun();

/** Is correct only with its argument and its variable. */
const CONFIGURED_ECHO = ECHO.replace(
  "body.echo",
  'process.argv[2] + process.env.A === "-v1" ? body.echo : ""',
);

async function runChallenges(folder: string) {
  const { code, out } = await runLine(folder, "challenges --json --seed 1");
  return { code, tests: JSON.parse(out).tests };
}

it("a remembered program gets its arguments and variables", async () => {
  const folder = createFolder({ "echo.mjs": WRONG_ECHO, "mine.mjs": CONFIGURED_ECHO });
  const name = createHash("sha256").update(folder).digest("hex");
  const subject = { kind: "module", file: "mine.mjs", args: ["-v"], env: { A: "1" } };
  const programs = [{ row: "1", workload: "echo", subject }];
  writeFiles(folder, { [`.state/glomers/programs/${name}.json`]: JSON.stringify({ folder, programs }) });
  expect(await runChallenges(folder)).toMatchObject({
    code: 0,
    tests: [{ name: "1", verdict: "passed", program: { name: "mine.mjs", origin: "remembered" } }],
  });
});

it("an entry of glomers.json is built, and gets its arguments and variables", async () => {
  const entry =
    '{ "module": "built.mjs", "build": "cp mine.mjs built.mjs", "args": ["-v"], "env": { "A": "1" } }';
  const folder = createFolder({
    "echo.mjs": WRONG_ECHO,
    "mine.mjs": CONFIGURED_ECHO,
    "glomers.json": `{\n  // Only the first part.\n  "parts": { "1": ${entry}, }\n}\n`,
  });
  const program = { name: "built.mjs", build: "cp mine.mjs built.mjs", origin: "configured" };
  expect(await runChallenges(folder)).toMatchObject({
    code: 0,
    tests: [{ name: "1", verdict: "passed", program }],
  });
});

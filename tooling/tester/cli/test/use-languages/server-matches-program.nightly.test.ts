/**
 * The same code must behave alike as a `server` module and as a standalone program. These tests cover
 * transactions and limits.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { fixture, glomersInChild } from "../utils/glomers.ts";
import { createBothForms, expectCodeInBothForms, FORMS, run } from "../utils/server-matches-program.ts";

/** Finds the line of the fixture that is marked `// at: name`. */
function locate(name: string): string {
  const lines = readFileSync(fixture("both-forms.mjs"), "utf8").split("\n");
  return `servers.mjs:${lines.findIndex((line) => line.endsWith(`// at: ${name}`)) + 1}`;
}

test.each([
  { name: "transactor", code: exitCode.valid },
  { name: "racingTransactor", code: exitCode.invalid },
])("$name exits with $code in both forms", ({ name, code }) =>
  expectCodeInBothForms(name, "txn-list-append", code),
);

test("a storm ends the run, and the report shows its line", async () => {
  const project = createBothForms("forwardsAgain");
  for (const form of FORMS) {
    const { code, out } = await run(project, form, "-w broadcast");
    expect(code, form).toBe(exitCode.unknown);
    expect(out, form).toMatch(/stopped\s+by\s+a\s+storm/);
    expect(out, form).toContain(locate("forward"));
  }
});

test("an endless loop ends the run, and the report shows its line", async () => {
  const project = createBothForms("loopsForever");
  for (const form of FORMS) {
    const args = `test -w echo --module ${form} --node-count 2 --seed 1`.split(" ");
    const { code, err } = await glomersInChild({ GLOMERS_STEP_SECONDS: "1" }, project, ...args);
    expect(code, form).toBe(exitCode.crashed);
    expect(err, form).toContain("n1 ran for 1 s");
    expect(err, form).toContain(locate("loop"));
  }
});

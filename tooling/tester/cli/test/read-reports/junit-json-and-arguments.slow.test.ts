import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createFolder, createTemplate, ECHO, WRONG_ECHO } from "../utils/built-cli.ts";
import { allowProcessRun, runLine } from "../utils/glomers.ts";

allowProcessRun();

/** Returns a folder with `history.edn`, in which each operation ends before the next one starts. */
function writeHistory(...operations: readonly (readonly [f: string, value: string])[]): string {
  const lines = operations.flatMap(([f, value], process) =>
    ["invoke", "ok"].map((type) => `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}`),
  );
  return createFolder({ "history.edn": lines.join("\n") });
}

async function writeJunit(): Promise<string> {
  const folder = createFolder({ "echo.mjs": WRONG_ECHO });
  await runLine(folder, "test -w echo --module echo.mjs --time-limit 2 --seed 1 --junit junit.xml");
  return readFileSync(join(folder, "junit.xml"), "utf8");
}

it("JUnit's testcase has a file and a line", async () => {
  expect(await writeJunit()).toMatch(/<testcase [^>]*file="echo\.mjs" line="\d+"/);
});

it("JUnit's suite has the same name for every seed", async () => {
  expect(await writeJunit()).toContain('<testsuite name="glomers test" ');
});

it("check accepts an option that does not apply to the workload", async () => {
  const folder = writeHistory(["add", "1"], ["read", "[1]"]);
  expect((await runLine(folder, "check history.edn -w g-set --consistency-models read-committed")).code).toBe(
    0,
  );
});

it.each([
  ["register-stale-result", ["write", "[7 2]"], ["read", "[7 1]"]],
  ["register-double-cas", ["cas", "[7 [1 2]]"], ["cas", "[7 [1 3]]"]],
  ["register-value-never-written", ["read", "[7 1]"], ["read", "[7 9]"]],
] as const)("--json has the headline %s", async (id, second, third) => {
  const { code, out } = await runLine(
    writeHistory(["write", "[7 1]"], second, third),
    "check history.edn -w lin-kv --json",
  );
  expect(out).toContain(`"${id}"`);
  expect(code).toBe(1);
});

it("a folder's own node is tested again after a run of an outside file", async () => {
  const folder = createTemplate("--lang js -w echo --empty");
  const outside = join(createFolder({ "echo.mjs": ECHO }), "echo.mjs");
  expect((await runLine(folder, `challenges 1 --module ${outside}`)).code).toBe(0);
  expect((await runLine(folder, "challenges 1")).code).toBe(1);
});

/** A differential test: a module that exports `server` meets what the same code meets as a program. */
import { copyFileSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { exitCode } from "../src/cli/exit-code.ts";
import { fixture, glomers, glomersInChild, readStoredText, useTempDirectories } from "./glomers.ts";

const createDirectory = useTempDirectories();

const FORMS = ["server.mjs", "bin.mjs"];

function createProject(name: string): string {
  const { path } = createDirectory();
  symlinkSync(join(import.meta.dirname, "../node_modules"), join(path, "node_modules"));
  copyFileSync(fixture("both-forms.mjs"), join(path, "servers.mjs"));
  const server = `import { ${name} } from "./servers.mjs";\nexport const server = ${name};\n`;
  const bin = [
    'import { runNode } from "@gossip-glomers/protocol/stdio";',
    'import { server } from "./server.mjs";',
    'runNode(server, { name: "node", version: "1", description: "A test node." });',
  ];
  writeFileSync(join(path, "server.mjs"), server);
  writeFileSync(join(path, "bin.mjs"), bin.join("\n"));
  return path;
}

/** Finds the line of the fixture that is marked `// at: name`. */
function locate(name: string): string {
  const lines = readFileSync(fixture("both-forms.mjs"), "utf8").split("\n");
  return `servers.mjs:${lines.findIndex((line) => line.endsWith(`// at: ${name}`)) + 1}`;
}

function run(project: string, form: string, options: string) {
  return glomers(
    project,
    ...`test --module ${form} --node-count 2 --time-limit 4 --seed 1 ${options}`.split(" "),
  );
}

test.each([
  { name: "transactor", workload: "txn-list-append", code: exitCode.valid },
  { name: "racingTransactor", workload: "txn-list-append", code: exitCode.invalid },
  { name: "counter", workload: "g-counter", code: exitCode.valid },
  { name: "racingCounter", workload: "g-counter", code: exitCode.invalid },
])("$name exits with $code in both forms", async ({ name, workload, code }) => {
  const project = createProject(name);
  for (const form of FORMS) {
    expect(await run(project, form, `-w ${workload} --rate 200`), form).toMatchObject({ code });
  }
});

test("--latency 0 still lets no requests of a module overlap", async () => {
  const { code } = await run(
    createProject("racingCounter"),
    "server.mjs",
    "-w g-counter --rate 200 --latency 0",
  );
  expect(code).toBe(exitCode.valid);
});

test.each(["forgetsCatch", "throwsInMicrotask", "throwsInTimer"])(
  "%s: its node logs the error and goes on, and the report names it",
  async (name) => {
    const project = createProject(name);
    for (const form of FORMS) {
      const { code, out, err } = await run(project, form, "-w echo --log-stderr");
      expect(code, form).toBe(exitCode.valid);
      expect(out + err, form).toMatch(/n1: .*Uncaught exception; the node keeps running/);
      expect(out + err, form).not.toMatch(/n0: .*Uncaught/);
      expect(out, form).toMatch(/n1 did not catch \d+ errors like|n1 logged \d+ errors like/);
    }
  },
);

test("a storm ends the run, and the report shows its line", async () => {
  const project = createProject("forwardsAgain");
  for (const form of FORMS) {
    const { code, out } = await run(project, form, "-w broadcast");
    expect(code, form).toBe(exitCode.unknown);
    expect(out, form).toMatch(/stopped\s+by\s+a\s+storm/);
    expect(out, form).toContain(locate("forward"));
  }
});

test("an endless loop ends the run, and the report shows its line", async () => {
  const project = createProject("loopsForever");
  for (const form of FORMS) {
    const args = `test -w echo --module ${form} --node-count 2 --seed 1`.split(" ");
    const { code, err } = await glomersInChild({ GLOMERS_STEP_SECONDS: "1" }, project, ...args);
    expect(code, form).toBe(exitCode.crashed);
    expect(err, form).toContain("n1 ran for 1 s");
    expect(err, form).toContain(locate("loop"));
  }
});

test("state in the module belongs to one node, and ends with it", async () => {
  const project = createProject("keepsValuesInModule");
  for (const form of FORMS) {
    const runWith = (...faults: readonly string[]) =>
      glomers(
        project,
        ...`test -w broadcast --module ${form} --node-count 3 --time-limit 4 --seed 1`.split(" "),
        ...faults,
      );
    expect(await runWith("--test-count", "2"), form).toMatchObject({ code: exitCode.valid });
    expect(await runWith("--at", "1-3s cut n0"), form).toMatchObject({ code: exitCode.invalid });
    expect(await runWith("--at", "3-4s kill n0"), form).toMatchObject({ code: exitCode.invalid });
  }
});

test("the clock, timers and randomness work, and follow the seed", async () => {
  for (const form of FORMS) {
    const directory = createProject("generatesRandomIds");
    const recordTrace = async (): Promise<string> => {
      expect(await run(directory, form, "-w unique-ids"), form).toMatchObject({ code: exitCode.valid });
      return readStoredText(join(directory, "store/latest/trace.jsonl"));
    };
    const first = await recordTrace();
    expect((await recordTrace()) === first, form).toBe(true);
  }
});

/** The projects that `glomers new` creates must work without changes. */

import { execFile } from "node:child_process";
import { copyFileSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/config/go";
import { workloadNames } from "@gossip-glomers/engine";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { afterAll, expect, it } from "vitest";
import type { LanguageName } from "../src/new/project.ts";
import { createTempDirectory, environment, fixture, glomers } from "./glomers.ts";

const run = promisify(execFile);
const directory = createTempDirectory();
afterAll(() => directory.remove());

const createProject = async (
  folder: string,
  language: LanguageName,
  workload: WorkloadName,
  ...flags: readonly string[]
): Promise<string> => {
  await glomers(directory.path, "new", folder, "--lang", language, "--workload", workload, ...flags);
  return join(directory.path, folder);
};

/** The latency makes adds collide, so the node has to recognise a refused cas. */
async function expectCounterToPass(module: string): Promise<void> {
  const args = ["--node-count", "3", "--latency", "20", "--rate", "40", "--time-limit", "5", "--seed", "1"];
  const { out, err } = await glomers(directory.path, "test", "-w", "g-counter", "--module", module, ...args);
  expect(out + err).toMatch(/^VALID .* all \d+ operations succeeded/m);
  expect(directory.readCurrentRun("trace.jsonl")).toContain('"code":22');
}

it.each([
  ["js", "mjs"],
  ["ts", "ts"],
] as const)(
  "the library in %s calls the services in virtual time, for the author's lines",
  async (language, extension) => {
    const folder = await createProject(`${language}-counter`, language, "g-counter");
    const source = readFileSync(fixture("cas-counter.mjs"), "utf8");
    writeFileSync(
      join(folder, `node.${extension}`),
      source.replace("maelstrom.mjs", `maelstrom.${extension}`),
    );
    await expectCounterToPass(folder);
    const trace = directory.readCurrentRun("trace.jsonl");
    expect(trace).toMatch(/node\.\w+","line":19\b/);
    expect(trace).not.toMatch(/maelstrom\.\w+","line"/);
  },
);

it.each(["server.ts", "bin.ts"])(
  "a node on our library and kv-client runs from %s, with nothing installed",
  async (file) => {
    const folder = await createProject(`library-${file}`, "ts", "g-counter", "--library", "--empty");
    copyFileSync(fixture("cas-counter.ts"), join(folder, "server.ts"));
    await expectCounterToPass(join(folder, file));
  },
);

it.each(workloadNames)("the node for %s on our library passes the test in its README", async (workload) => {
  const folder = await createProject(`solved-${workload}`, "ts", workload, "--library");
  const [, args = ""] =
    /glomers (test .* --module .*)/.exec(readFileSync(join(folder, "README.md"), "utf8")) ?? [];
  const { out, err } = await glomers(directory.path, ...args.split(" "), "--seed", "1");
  expect(out + err).toMatch(/^VALID/m);
});

it("--library is refused for another language, and creates nothing", async () => {
  const { code, err } = await glomers(directory.path, "new", "refused", "--library", "--lang", "python");
  expect([code, err]).toEqual([254, expect.stringContaining("--library is for TypeScript")]);
  expect(readdirSync(directory.path)).not.toContain("refused");
});

it.skipIf(!hasGo)(
  "the Go template's library supports RPC and the key-value services",
  async () => {
    const folder = await createProject("go-counter", "go", "g-counter");
    copyFileSync(fixture("cas-counter.go"), join(folder, "main.go"));
    await expectCounterToPass(folder);
  },
  GO_BUILD_TIMEOUT_MS,
);

it.skipIf(!hasGo)(
  "go test fails for the empty node, and passes for one that is written as on Fly.io's pages",
  async () => {
    const cwd = await createProject("go-empty", "go", "g-counter", "--empty");
    await expect(run("go", ["test"], { cwd })).rejects.toMatchObject({
      stdout: expect.stringContaining("the add handler is not written yet"),
    });
    copyFileSync(fixture("cas-counter.go"), join(cwd, "main.go"));
    expect((await run("go", ["test"], { cwd })).stdout).toMatch(/^PASS/m);
  },
  GO_BUILD_TIMEOUT_MS,
);

it.skipIf(!hasGo)(
  "the Go template's library fails where the official one does",
  async () => {
    const folder = await createProject("go-failures", "go", "echo");
    copyFileSync(fixture("library_test.go"), join(folder, "maelstrom/library_test.go"));
    const cwd = join(folder, "maelstrom");
    const { stdout } = await run("go", ["test", "-vet=off"], { cwd }).catch((error) => error);
    expect(stdout).toMatch(/^PASS$/m);
  },
  GO_BUILD_TIMEOUT_MS,
);

it("the generated test also runs under Vitest", async () => {
  const cwd = await createProject("in-a-project", "js", "echo");
  mkdirSync(join(cwd, "node_modules"));
  const vitest = join(import.meta.dirname, "../node_modules/vitest");
  symlinkSync(vitest, join(cwd, "node_modules/vitest"));
  const { stdout } = await run(process.execPath, [join(vitest, "vitest.mjs"), "run"], {
    cwd,
    env: environment,
  });
  expect(stdout).toMatch(/Tests +1 passed/);
});

/** Checks the files with the settings of the first one's project, and returns the compiler's errors. */
async function checkTypes(files: readonly string[]): Promise<string> {
  const settings = JSON.parse(readFileSync(join(dirname(files[0] ?? ""), "tsconfig.json"), "utf8"));
  const typeRoots = [join(import.meta.dirname, "../node_modules/@types")];
  const compilerOptions = { ...settings.compilerOptions, typeRoots, noEmit: true };
  writeFileSync(join(directory.path, "tsconfig.json"), JSON.stringify({ compilerOptions, files }));
  const typescript = createRequire(import.meta.url).resolve("typescript/package.json");
  const tsc = join(typescript, "../bin/tsc");
  const { stdout } = await run(process.execPath, [tsc, "-p", directory.path, "--singleThreaded"]).catch(
    (error) => error,
  );
  return stdout;
}

it.each([
  ["node.ts", []],
  ["bin.ts", ["--library"]],
])(
  "the TypeScript templates with %s type-check, and so does the example in their README",
  async (file, flags) => {
    const create = (workload: WorkloadName, ...more: string[]) =>
      createProject([file, workload, ...more].join("-"), "ts", workload, ...flags, ...more);
    const folders = await Promise.all([
      ...workloadNames.map((workload) => create(workload)),
      ...workloadNames.map((workload) => create(workload, "--empty")),
    ]);
    const [first = ""] = folders;
    const [, example = "no example"] =
      /```ts\n(.*?)```/s.exec(readFileSync(join(first, "README.md"), "utf8")) ?? [];
    writeFileSync(join(first, "example.ts"), example);
    expect(
      await checkTypes([join(first, "example.ts"), ...folders.map((folder) => join(folder, file))]),
    ).toBe("");
  },
);

it("for a workload without a challenge, the last line of the output tests the node", async () => {
  const { out } = await glomers(directory.path, "new", "my node", "--workload", "lin-kv");
  const testCommand = out.trimEnd().split("\n").at(-1) ?? "";
  // If an option is repeated, its last value wins.
  const short = `${testCommand} --time-limit 1`;
  expect((await run("sh", ["-c", short], { cwd: directory.path, env: environment })).stdout).toMatch(
    /^VALID/m,
  );
});

it("a folder that is not empty is left unchanged", async () => {
  mkdirSync(join(directory.path, "taken"));
  writeFileSync(join(directory.path, "taken/thesis.txt"), "all of it");
  const { code, err } = await glomers(directory.path, "new", "taken");
  expect([code, err]).toEqual([254, "taken is not empty; nothing was created\n"]);
  expect(readdirSync(join(directory.path, "taken"))).toEqual(["thesis.txt"]);
  expect(await glomers(directory.path, "new", "taken/thesis.txt")).toMatchObject({ code: 254 });
});

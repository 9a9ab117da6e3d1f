/** The projects that `glomers new` creates must work without changes. */
import { execFile, spawnSync } from "node:child_process";
import {
  appendFileSync,
  copyFileSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { promisify, stripVTControlCharacters } from "node:util";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { workloadNames } from "@gossip-glomers/engine";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/go/testing/go";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { afterAll, expect, it } from "vitest";
import { createTempDirectory, environment, fixture, glomers } from "../utils/glomers.ts";
import { canTest } from "../utils/languages.ts";
import { RECENT_METHODS, runNew } from "../utils/new-projects.ts";

const run = promisify(execFile);
const VITEST = join(import.meta.dirname, "../../node_modules/vitest");
const directory = createTempDirectory();
afterAll(() => directory.remove());

/** The workloads whose templates are checked. */
const WORKLOADS: readonly WorkloadName[] = [
  "broadcast",
  ...includeIfNightly(...workloadNames.filter((name) => name !== "broadcast")),
];

/** The latency makes adds collide, so the node has to recognise a refused cas. */
async function expectCounterToPass(module: string): Promise<void> {
  const args = ["--node-count", "3", "--latency", "20", "--rate", "40", "--time-limit", "5", "--seed", "1"];
  const { code, out, err } = await glomers(
    directory.path,
    "test",
    "-w",
    "g-counter",
    "--module",
    module,
    ...args,
  );
  expect(code, out + err).toBe(0);
  expect(directory.readCurrentRun("history.edn")).not.toMatch(/:type :(fail|info)/);
  expect(directory.readCurrentRun("trace.jsonl")).toContain('"code":22');
}

it.each<[language: "js" | "ts", extension: string]>([
  ["ts", "ts"],
  ...includeIfNightly<["js", string]>(["js", "mjs"]),
])(
  "the library in %s calls the services in virtual time, for the user's lines",
  async (language, extension) => {
    const folder = await runNew(directory, `${language}-counter`, language, "g-counter");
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

it.each(["bin.ts", ...includeIfNightly("server.ts")])(
  "a node on our library and kv-client runs from %s, with nothing installed",
  async (file) => {
    const folder = await runNew(directory, `library-${file}`, "ts", "g-counter", "--library", "--empty");
    copyFileSync(fixture("cas-counter.ts"), join(folder, "server.ts"));
    await expectCounterToPass(join(folder, file));
  },
);

it("a clone of a project on our library runs, although it has no node_modules", async () => {
  const folder = await runNew(directory, "clone", "ts", "g-counter", "--library", "--empty");
  copyFileSync(fixture("cas-counter.ts"), join(folder, "server.ts"));
  rmSync(join(folder, "node_modules"), { recursive: true });
  await expectCounterToPass(join(folder, "server.ts"));
});

it("npm installs our library from vendor in a clone, with the lockfile of the first install", async () => {
  const folder = await runNew(directory, "locked", "ts", "echo", "--library");
  // Remove the build tools, so that npm needs no registry.
  const manifestPath = join(folder, "package.json");
  const manifest = JSON.parse(readFileSync(manifestPath, "utf8"));
  writeFileSync(manifestPath, JSON.stringify({ ...manifest, devDependencies: {} }));
  const flags = [
    "--offline",
    "--no-audit",
    "--no-update-notifier",
    "--cache",
    join(directory.path, "npm-cache"),
  ];

  await run("npm", ["install", ...flags], { cwd: folder });
  rmSync(join(folder, "node_modules"), { recursive: true });
  await run("npm", ["ci", ...flags], { cwd: folder });

  expect(readdirSync(join(folder, "node_modules/@gossip-glomers"))).toEqual(["kv-client", "protocol"]);
});

it("the library's bin.ts keeps stdout for messages, although its server prints as it loads", async () => {
  const folder = await runNew(directory, "prints-at-load", "ts", "echo", "--library");
  appendFileSync(join(folder, "server.ts"), 'console.log("starting up");\n');
  const body = { type: "init", msg_id: 1, node_id: "n0", node_ids: ["n0"] };
  const input = `${JSON.stringify({ src: "c0", dest: "n0", body })}\n`;
  const { stdout, stderr } = spawnSync(process.execPath, ["bin.ts"], {
    cwd: folder,
    input,
    encoding: "utf8",
  });
  expect(JSON.parse(stdout).body.type).toBe("init_ok");
  expect(stderr).toContain("starting up");
});

it.skipIf(!hasGo)(
  "the Go template's library supports RPC and the key-value services",
  { tags: "nightly", timeout: GO_BUILD_TIMEOUT_MS },
  async () => {
    const folder = await runNew(directory, "go-counter", "go", "g-counter");
    copyFileSync(fixture("cas-counter.go"), join(folder, "main.go"));
    await expectCounterToPass(folder);
  },
);

/** Checks the files with the settings of the first one's project, and returns the compiler's errors. */
async function checkTypes(files: readonly string[]): Promise<string> {
  const settings = JSON.parse(readFileSync(join(dirname(files[0] ?? ""), "tsconfig.json"), "utf8"));
  const typeRoots = [join(import.meta.dirname, "../../node_modules/@types")];
  const paths = { vitest: [join(VITEST, "dist/index.d.ts")] };
  const compilerOptions = { ...settings.compilerOptions, typeRoots, paths, noEmit: true };
  writeFileSync(join(directory.path, "tsconfig.json"), JSON.stringify({ compilerOptions, files }));
  const typescript = createRequire(import.meta.url).resolve("typescript/package.json");
  const tsc = join(typescript, "../bin/tsc");
  const { stdout } = await run(process.execPath, [tsc, "-p", directory.path, "--singleThreaded"]).catch(
    (error) => error,
  );
  return stdout;
}

it.each([
  ["node.ts", [], []],
  ["bin.ts", ["--library"], ["server.test.ts"]],
])(
  "the TypeScript templates with %s type-check, and so do recent methods and their README's example",
  async (file, flags, tests) => {
    const create = (workload: WorkloadName, ...more: string[]) =>
      runNew(directory, [file, workload, ...more].join("-"), "ts", workload, ...flags, ...more);
    const folders = await Promise.all([
      ...WORKLOADS.map((workload) => create(workload)),
      ...WORKLOADS.map((workload) => create(workload, "--empty")),
    ]);
    const [first = ""] = folders;
    const [, example = "no example"] =
      /```ts\n(.*?)```/s.exec(readFileSync(join(first, "README.md"), "utf8")) ?? [];
    writeFileSync(join(first, "example.ts"), example + RECENT_METHODS);
    const sources = folders.flatMap((folder) => [file, ...tests].map((name) => join(folder, name)));
    expect(await checkTypes([join(first, "example.ts"), ...sources])).toBe("");
  },
);

it("the unit test of a project on our library passes, for each workload and for an empty node", async () => {
  for (const workload of WORKLOADS)
    await runNew(directory, `tested/${workload}`, "ts", workload, "--library");
  await runNew(directory, "tested/empty", "ts", "kafka", "--library", "--empty");
  const cwd = join(directory.path, "tested");
  symlinkSync(dirname(VITEST), join(cwd, "node_modules"));
  const args = [join(VITEST, "vitest.mjs"), "run", "--no-isolate", "--maxWorkers=1"];
  const { stdout } = await run(process.execPath, args, { cwd, env: environment });
  expect(stripVTControlCharacters(stdout)).toContain(`${WORKLOADS.length + 1} passed | 1 skipped`);
});

it.skipIf(!canTest("ruby"))("the Ruby project's test passes in a path with a space", async () => {
  const folder = await runNew(directory, "my ruby node", "ruby", "echo");
  const { status, stderr } = spawnSync("ruby", [join(folder, "node_test.rb")], { encoding: "utf8" });
  expect(status, stderr).toBe(0);
});

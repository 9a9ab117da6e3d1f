/** The projects that `glomers new` creates must work without changes. */

import { execFile } from "node:child_process";
import { copyFileSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { promisify } from "node:util";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/config/go";
import { workloadNames } from "@gossip-glomers/engine";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { afterAll, expect, it } from "vitest";
import { type LanguageName, languageNames } from "../src/new/project.ts";
import { createTempDirectory, environment, fixture, glomers } from "./glomers.ts";

const run = promisify(execFile);
const directory = createTempDirectory();
afterAll(() => directory.remove());

/** Set `TRY_LANGUAGES=go,ruby,rust` to test these languages, too, and all workloads. */
const extraLanguages = process.env.TRY_LANGUAGES?.split(",") ?? [];
const languages = languageNames.filter((name) => ["js", "python", ...extraLanguages].includes(name));
const sampleWorkloads: readonly WorkloadName[] = [
  "unique-ids",
  "broadcast",
  "kafka",
  "lin-kv",
  "txn-list-append",
];
const workloads = extraLanguages.length > 0 ? workloadNames : sampleWorkloads;

const createProject = async (
  folder: string,
  language: LanguageName,
  workload: WorkloadName,
  ...flags: readonly string[]
): Promise<string> => {
  await glomers(directory.path, "new", folder, "--lang", language, "--workload", workload, ...flags);
  return join(directory.path, folder);
};

it.each(languages)("a node in %s passes its first test, in every kind of workload", async (language) => {
  const created = workloads.map((workload) => createProject(`${language}-${workload}`, language, workload));
  const folders = await Promise.all(created);
  const tests = folders.map(async (cwd) => {
    const readme = readFileSync(join(cwd, "README.md"), "utf8");
    const [, unitTestCommand = "false"] = /In this folder, `(.*?)`/.exec(readme) ?? [];
    await run("sh", ["-c", unitTestCommand], { cwd, env: environment });
  });
  await Promise.all(tests);
});

it.skipIf(!hasGo)(
  "the Go template's library supports RPC and the key-value services",
  async () => {
    const folder = await createProject("go-counter", "go", "g-counter");
    copyFileSync(fixture("cas-counter.go"), join(folder, "main.go"));
    const args = ["--node-count", "3", "--latency", "20", "--rate", "20", "--time-limit", "2", "--seed", "1"];
    const { out } = await glomers(directory.path, "test", "-w", "g-counter", "--module", folder, ...args);
    expect(out).toMatch(/^VALID .* all \d+ operations succeeded/m);
    // The latency makes adds collide, so the node has had to recognise a failed cas.
    expect(directory.readCurrentRun("trace.jsonl")).toContain('"code":22');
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

it.each(languages.filter((name) => name !== "go" && name !== "rust"))(
  "an empty node in %s acknowledges the topology, and refuses what is left to write",
  async (language) => {
    const cwd = await createProject(`${language}-empty`, language, "broadcast", "--empty");
    const [program = ""] = readdirSync(cwd).filter((file) => /^node\.\w+$/.test(file));
    const bodies = [{ type: "topology", topology: {} }, { type: "broadcast", message: 7 }, { type: "read" }];
    const node = run(join(cwd, program), { env: environment });
    const lines = bodies.map((body, msg_id) => JSON.stringify({ src: "c1", body: { ...body, msg_id } }));
    node.child.stdin?.end(lines.join("\n"));
    const replies = (await node).stdout.trim().split("\n");
    expect(replies.map((line) => JSON.parse(line).body)).toEqual([
      { type: "topology_ok", in_reply_to: 0 },
      { type: "error", code: 10, text: "the broadcast handler is not written yet", in_reply_to: 1 },
      { type: "error", code: 10, text: "the read handler is not written yet", in_reply_to: 2 },
    ]);
  },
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

it("the TypeScript templates type-check", async () => {
  const folders = await Promise.all([
    ...workloadNames.map((workload) => createProject(`ts-${workload}`, "ts", workload)),
    createProject("ts-empty-kafka", "ts", "kafka", "--empty"),
    createProject("ts-empty-txn", "ts", "txn-rw-register", "--empty"),
  ]);
  const settings = JSON.parse(readFileSync(join(directory.path, "ts-echo/tsconfig.json"), "utf8"));
  const typeRoots = [join(import.meta.dirname, "../node_modules/@types")];
  const compilerOptions = { ...settings.compilerOptions, typeRoots, noEmit: true };
  const files = folders.map((folder) => join(folder, "node.ts"));
  writeFileSync(join(directory.path, "tsconfig.json"), JSON.stringify({ compilerOptions, files }));
  const typescript = createRequire(import.meta.url).resolve("typescript/package.json");
  const tsc = join(typescript, "../bin/tsc");
  const { stdout } = await run(process.execPath, [tsc, "-p", directory.path, "--singleThreaded"]).catch(
    (error) => error,
  );
  expect(stdout).toBe("");
});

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

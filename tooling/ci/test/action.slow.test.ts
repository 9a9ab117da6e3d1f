/**
 * Runs the script of `.github/actions/maelstrom` as GitHub's runner does, with a stand-in for the CLI.
 */
import {
  chmodSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { defaultRelease } from "@gossip-glomers/maelstrom/release";
import { afterEach, beforeEach, expect, test } from "vitest";
import { type ProgramResult, runProgram } from "./run-program.ts";

const root = resolve(import.meta.dirname, "../../..");
const script = join(root, ".github/actions/maelstrom/maelstrom.sh");
const standIn = join(import.meta.dirname, "stand-in-cli.js");
const summaryText = "| row | verdict |\n";
let folder = "";

beforeEach(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), "glomers-action-")));
  mkdirSync(join(folder, "bin"));
});

afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Inputs that are not given are empty, as on GitHub. */
function runStep(name: string, env: NodeJS.ProcessEnv): Promise<ProgramResult> {
  const emptyInputs = {
    INPUT_BIN: "",
    INPUT_WORKLOAD: "",
    INPUT_ROWS: "",
    INPUT_ARGS: "",
    INPUT_VERSION: "",
  };
  return runProgram("/bin/bash", [script, name], {
    cwd: folder,
    env: {
      PATH: process.env.PATH,
      HOME: folder,
      ...emptyInputs,
      INPUT_SHA256: "",
      INPUT_CLI: standIn,
      INPUT_DIRECTORY: ".",
      GITHUB_OUTPUT: join(folder, "output"),
      GITHUB_STEP_SUMMARY: join(folder, "summary"),
      CLI: standIn,
      STORE: join(folder, "store"),
      STAND_IN_CALLS: join(folder, "calls"),
      ...env,
    },
  });
}

function readOutputs(): Readonly<Record<string, string>> {
  const lines = readFileSync(join(folder, "output"), "utf8").trimEnd().split("\n");
  return Object.fromEntries(lines.map((line) => line.split(/=(.*)/s).slice(0, 2)));
}

function readCalls(): readonly unknown[] {
  return readFileSync(join(folder, "calls"), "utf8")
    .trimEnd()
    .split("\n")
    .map((line): unknown => JSON.parse(line));
}

/** Writes a stub program to the test's `bin` folder. By default it prints its command line. */
function writeStub(name: string, text = 'echo "$(basename "$0") $*"'): void {
  const path = join(folder, "bin", name);
  writeFileSync(path, `#!/bin/bash\n${text}\n`);
  chmodSync(path, 0o755);
}

test("prepare outputs the CLI, Java's state, and a cache key with the archive's checksum", async () => {
  writeStub("java", "echo 'openjdk version \"21.0.4\" 2024-07-16' >&2");
  const result = await runStep("prepare", {
    INPUT_ROWS: "3d",
    PATH: `${join(folder, "bin")}:${process.env.PATH}`,
    XDG_CACHE_HOME: join(folder, "cache"),
  });
  expect(result).toMatchObject({ code: 0 });
  expect(readOutputs()).toMatchObject({
    cli: standIn,
    java: "present",
    store: join(folder, "store"),
    "cache-key": `maelstrom-${defaultRelease.version}-${defaultRelease.sha256}`,
  });
  expect(readOutputs()["cache-path"]).toMatch(/glomers\/maelstrom$/);
});

test.each([
  ["1.8.0_412", "missing"],
  ["10.0.2", "missing"],
  ["11.0.24", "present"],
  ["17", "present"],
  ["25-ea", "present"],
])("Java %s is %s", async (version, state) => {
  writeStub("java", `echo 'openjdk version "${version}"' >&2`);
  await runStep("prepare", { INPUT_ROWS: "1", PATH: `${join(folder, "bin")}:${process.env.PATH}` });
  expect(readOutputs()).toMatchObject({ java: state });
});

test("a Java that does not start counts as missing", async () => {
  writeStub("java", "exit 1");
  await runStep("prepare", { INPUT_ROWS: "1", PATH: `${join(folder, "bin")}:${process.env.PATH}` });
  expect(readOutputs()).toMatchObject({ java: "missing" });
});

test("the cache key follows the requested version and checksum", async () => {
  const { version, sha256 } = defaultRelease;
  await runStep("prepare", { INPUT_ROWS: "1", INPUT_VERSION: version });
  expect(readOutputs()["cache-key"]).toBe(`maelstrom-${version}-${sha256}`);
  const other = "a".repeat(64);
  await runStep("prepare", { INPUT_ROWS: "1", INPUT_VERSION: "0.2.2", INPUT_SHA256: other });
  expect(readOutputs()["cache-key"]).toBe(`maelstrom-0.2.2-${other}`);
});

test("an installation that the environment names is neither cached nor installed", async () => {
  const env = { INPUT_ROWS: "1", GLOMERS_MAELSTROM: "/opt/maelstrom" };
  await runStep("prepare", env);
  expect(readOutputs()["cache-key"]).toBe("");
  expect(await runStep("install", env)).toMatchObject({ code: 0 });
  expect(readCalls()).toEqual([["maelstrom", "doctor"]]);
});

test("by default, the action uses the CLI of its own checkout", async () => {
  await runStep("prepare", { INPUT_ROWS: "1", INPUT_CLI: "" });
  expect(readOutputs().cli).toBe(join(root, "tooling/tester/cli/dist/bin.js"));
});

test("a checkout that is not built yet is built from its own sources", async () => {
  const checkout = join(folder, "checkout");
  for (const path of [".github/actions", ".ci/pnpm", "package.json"]) {
    cpSync(join(root, path), join(checkout, path), { recursive: true });
  }
  writeStub("npx");
  const result = await runProgram("/bin/bash", [join(checkout, ".github/actions/build-cli.sh")], {
    cwd: folder,
    env: { PATH: `${join(folder, "bin")}:${process.env.PATH}` },
  });
  expect(result.output).toMatch(/npx -y pnpm@12\.\d+\.\d+ install --frozen-lockfile/);
  expect(result.output).toContain("turbo run build --filter=@gossip-glomers/cli");
  expect(result.stdout).toBe(join(checkout, "tooling/tester/cli/dist/bin.js"));
});

test.each([
  ["nothing to run", {}, "give bin and workload, or rows"],
  ["a bin without a workload", { INPUT_BIN: "a" }, "give bin and workload, or rows"],
  ["rows and a bin", { INPUT_ROWS: "1", INPUT_BIN: "a" }, "give rows, or bin and workload"],
  [
    "a missing working directory",
    { INPUT_ROWS: "1", INPUT_DIRECTORY: "gone" },
    "check out the repository first",
  ],
  ["a checksum without a version", { INPUT_ROWS: "1", INPUT_SHA256: "a".repeat(64) }, "give version, too"],
  [
    "a malformed checksum",
    { INPUT_ROWS: "1", INPUT_VERSION: "1", INPUT_SHA256: "x" },
    "64 hexadecimal digits",
  ],
  ["a CLI that is not built", { INPUT_ROWS: "1", INPUT_CLI: "gone/bin.js" }, "build it first"],
])("%s is rejected with advice", async (_, env, message) => {
  const result = await runStep("prepare", env);
  expect(result.code).toBe(1);
  expect(result.output).toMatch(/::error::Maelstrom action: /);
  expect(result.output).toContain(message);
});

test("a workload's arguments are split at spaces without globbing, and its output is the summary", async () => {
  const result = await runStep("run", {
    INPUT_BIN: "./node",
    INPUT_WORKLOAD: "echo",
    INPUT_ARGS: "--node-count 3\n  --rate 10 * -- --slow",
    STAND_IN_SAYS: "All is well",
  });
  expect(result.code).toBe(0);
  // The script must add no option that the CLI does not know, because those go on to Maelstrom.
  const fixed = ["maelstrom", "test", "-w", "echo", "--bin", "./node", "--store", join(folder, "store")];
  expect(readCalls()).toEqual([[...fixed, "--node-count", "3", "--rate", "10", "*", "--", "--slow"]]);
  expect(readOutputs()).toEqual({ verdict: "valid" });
  expect(result.stdout).toContain("All is well");
  expect(readFileSync(join(folder, "summary"), "utf8")).toBe(
    "### Maelstrom: echo\n\nVerdict: **valid** (exit code 0)\n\n~~~~~~\nAll is well\n~~~~~~\n",
  );
});

test("the summary has colour codes removed and long lines truncated", async () => {
  await runStep("run", {
    INPUT_BIN: "./node",
    INPUT_WORKLOAD: "echo",
    STAND_IN_SAYS: `\u001b[32mVALID\u001b[39m  \u001b[1;31mno\u001b[0m\n${"x".repeat(5_000)}`,
  });
  expect(readFileSync(join(folder, "summary"), "utf8")).toContain(
    `~~~~~~\nVALID  no\n${"x".repeat(1_000)}\n~~~~~~\n`,
  );
});

test("Windows is refused before anything is installed", async () => {
  writeStub("uname", "echo MINGW64_NT-10.0");
  const result = await runStep("prepare", {
    INPUT_ROWS: "1",
    PATH: `${join(folder, "bin")}:${process.env.PATH}`,
  });
  expect(result).toMatchObject({ code: 1 });
  expect(result.output).toContain("use a runner with Linux or macOS");
});

test.each([
  ["22.23.0", 1],
  ["26.2.0", 1],
  ["26.100.0", 0],
])("on Node %s, prepare exits with %i", async (version, code) => {
  writeStub("node", `echo ${version}`);
  const result = await runStep("prepare", {
    INPUT_ROWS: "1",
    PATH: `${join(folder, "bin")}:${process.env.PATH}`,
  });
  expect(result.output.includes(`Node ${version} is too old`)).toBe(code === 1);
  expect(result.code).toBe(code);
});

test("rows run as challenges, and their table is the summary", async () => {
  await runStep("run", { INPUT_ROWS: "5b, 5c", STAND_IN_SUMMARY: summaryText, STAND_IN_SAYS: "much" });
  expect(readFileSync(join(folder, "summary"), "utf8")).toBe(summaryText);
  const store = join(folder, "store");
  expect(readCalls()).toEqual([
    ["maelstrom", "challenges", "5b", "5c", "--store", store, "--summary", expect.any(String)],
  ]);
});

test.each([
  [0, "valid"],
  [1, "invalid"],
  [2, "unknown"],
  [254, "crashed"],
  [255, "crashed"],
])("exit code %i gives the verdict %s, and is the step's exit code", async (code, verdict) => {
  const result = await runStep("run", { INPUT_ROWS: "1", STAND_IN_CODE: String(code) });
  expect(result.code).toBe(code);
  expect(readOutputs()).toEqual({ verdict });
  expect(result.output.includes("::error::")).toBe(code !== 0);
  // The stand-in writes no summary, like a CLI that fails early, so the script writes its own.
  expect(readFileSync(join(folder, "summary"), "utf8")).toContain(
    `Verdict: **${verdict}** (exit code ${code})`,
  );
});

test.each<[outcomes: readonly string[] | null, code: number]>([
  [["passed", "not judged"], 0],
  [["failed", "not judged"], 2],
  [["not run", "not judged"], 2],
  [null, 2],
])("a job of the workflow whose task fails with the rows %j exits with %i", async (outcomes, code) => {
  const results = "packages/txn/maelstrom/results.json";
  const toJson = (all: readonly string[]) =>
    JSON.stringify({ rows: all.map((outcome) => ({ id: "6c", outcome })) });
  mkdirSync(join(folder, "packages/txn/maelstrom"), { recursive: true });
  // The results of an earlier run must not count.
  writeFileSync(join(folder, results), toJson(["not judged"]));
  writeStub("npx", `${outcomes === null ? "" : `echo '${toJson(outcomes)}' >${results}`}\nexit 2`);
  const env = { PATH: `${join(folder, "bin")}:${process.env.PATH}` };
  const result = await runProgram("/bin/sh", [join(root, ".ci/maelstrom-job"), "txn"], { cwd: folder, env });
  expect([result.code, result.output.includes("::warning::")]).toEqual([code, code === 0]);
});

test("install installs the requested version, and then runs the doctor", async () => {
  await runStep("install", {});
  await runStep("install", { INPUT_VERSION: "0.2.2", INPUT_SHA256: "b".repeat(64), INPUT_BIN: "./node" });
  expect(readCalls()).toEqual([
    ["maelstrom", "install"],
    ["maelstrom", "doctor"],
    ["maelstrom", "install", "--version", "0.2.2", "--sha256", "b".repeat(64)],
    ["maelstrom", "doctor", "--bin", "./node"],
  ]);
});

test("packages installs only the missing ones of gnuplot and graphviz", async () => {
  const only = { PATH: join(folder, "bin") };
  // The script uses sudo unless the tests run as root.
  writeStub("sudo", '"$@"');
  writeStub("apt-get", 'echo "apt-get $*"');
  expect((await runStep("packages", only)).stdout).toBe(
    "apt-get update -qq\napt-get install -y -qq --no-install-recommends gnuplot-nox graphviz\n",
  );
  writeStub("gnuplot");
  expect((await runStep("packages", only)).stdout).toMatch(/--no-install-recommends graphviz\n$/);
  writeStub("dot");
  expect(await runStep("packages", only)).toMatchObject({ code: 0, output: "" });
});

test("without a package manager, packages warns of what is missing", async () => {
  const result = await runStep("packages", { PATH: join(folder, "bin") });
  expect(result.code).toBe(0);
  expect(result.stdout).toContain("::warning::Maelstrom action: gnuplot graphviz missing");
});

test("an unknown step is rejected", async () => {
  expect(await runStep("fly", {})).toMatchObject({ code: 1 });
});

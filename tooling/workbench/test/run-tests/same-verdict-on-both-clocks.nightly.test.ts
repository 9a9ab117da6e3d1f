/**
 * A differential test: each of the project's nodes gets the same verdict with `--module` as with `--bin`.
 *
 * Operations are scripted, a client sends them one after another, and those that must overlap wait behind a pause.
 * A node that replicates in the background runs alone, because a short recovery would be a race against it.
 * Only the clients' timeouts still depend on the machine's speed, so a run that reports a busy machine is repeated.
 */
import { execFile } from "node:child_process";
import { copyFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, parse } from "node:path";
import { promisify } from "node:util";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/config/go";
import { canTest } from "@gossip-glomers/config/languages";
import { workloadNames } from "@gossip-glomers/engine";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { exitCode } from "../../src/cli/exit-code.ts";
import { resolveLanguage } from "../../src/new/project.ts";
import type { TemplateName } from "../../src/new/template-names.ts";
import { createTempDirectory, environment, fixture, glomers, repeatWhileBusy } from "../utils/glomers.ts";

const GO_RACES = join(import.meta.dirname, "../../../guests/test/fixtures/go-races");
const hasPython = canTest("python3");

/** The nodes that are not compared. A module that only exports `server` cannot be a process, and is not listed. */
const EXCEPTIONS: Readonly<Record<string, string>> = {
  "misbehave.mjs flood": "a process is slowed down by its pipe, while a guest's flood ends the run",
  "misbehave.mjs late": "it blocks in Atomics.wait, which virtual time lacks",
  "subtle-nodes.mjs ping-pong": "only `challenges` ends a storm in real time, which is compared below",
  "subtle-nodes.mjs flood": "the same",
  "subtle-nodes.mjs warms-up": "its answers depend on how long the process has taken to start",
  "subtle-nodes.mjs hangs-on-timeout": "it waits 80 ms for lin-kv, which a busy machine can exceed",
  "subtle-nodes.mjs exits-on-timeout": "the same",
  "subtle-nodes.mjs answers-init-twice": "its timer races with the client that sets it up",
  "subtle-nodes.mjs answers-init-again-before-topology": "the same",
  "stubborn.mjs": "it starts a child process, which virtual time lacks",
  "stand-in-maelstrom.mjs": "it starts nodes, and is none",
  conversation: "its nodes serve no workload",
  "go-node": "it imports syscall/js, and so builds only as WebAssembly",
  "go-races/faulty.go": "only virtual time preempts goroutines, and sees their races and deadlocks",
  "racing_broadcast.go": "the same",
  "durable_ids.py": "it writes a file, for which a Python program needs real time",
};

const OPERATIONS: { readonly [name in WorkloadName]: readonly string[] } = {
  echo: ['echo "a"', 'echo "b"', 'echo "c"', 'echo "d"'],
  "unique-ids": ["generate", "generate"],
  broadcast: ["broadcast 1", "broadcast 2", "read"],
  "g-set": ["add 1", "add 2", "read"],
  "g-counter": ["add 1", "add 2", "read"],
  "pn-counter": ["add 3", "add -1", "read"],
  kafka: ['send [[:send "a" 5]]', 'assign ["a"]', "poll [[:poll]]"],
  "lin-kv": ["write [0 1]", "cas [0 [1 2]]", "read [0 nil]"],
  "txn-rw-register": ["txn [[:w 1 1]]", "txn [[:r 1 nil] [:w 1 2]]", "txn [[:r 1 nil]]"],
  "txn-list-append": ["txn [[:append 1 1]]", "txn [[:r 1 nil] [:append 1 2]]", "txn [[:r 1 nil]]"],
};

const PAUSE = "0-1.8s pause n0";
const OVERLAPPING_IDS = [PAUSE, "0.2s n0 generate", "0.2s n0/2 generate"];
const RESTART = ["0s n0 write [0 1]", "0.2-0.3s kill n0", "0.6s n0 read [0 nil]"];

interface Node {
  readonly module: string;
  readonly bin: string;
  readonly args?: readonly string[];
}

interface Scenario {
  readonly workload: string;
  readonly script: readonly string[];
  readonly nodeCount?: number;
}

const directory = createTempDirectory();
beforeAll(() =>
  copyFileSync(
    join(import.meta.dirname, "../define-workloads/workloads/lock.ts"),
    join(directory.path, "lock.ts"),
  ),
);
afterAll(() => directory.remove());
let folderCount = 0;

function createFolderName(): string {
  folderCount += 1;
  return join(directory.path, `folder-${folderCount}`);
}

function inSequence(workload: WorkloadName): Scenario {
  return { workload, script: OPERATIONS[workload].map((operation) => `0s n0 ${operation}`) };
}

async function expectVerdict(
  node: Node,
  scenario: Scenario,
  expected: number = exitCode.valid,
): Promise<void> {
  const { workload, script, nodeCount = 1 } = scenario;
  const flags = `-w ${workload} --node-count ${nodeCount} --time-limit 2 --recovery 0 --seed 1`.split(" ");
  const scriptFlags = script.flatMap((line) => ["--at", line]);
  for (const way of ["module", "bin"] as const) {
    const command = ["test", ...flags, ...scriptFlags, `--${way}`, node[way], "--store", createFolderName()];
    const args = [...command, "--", ...(node.args ?? [])];
    const { code, out, err } = await repeatWhileBusy(() => glomers(directory.path, ...args));
    expect(code, `with --${way}:\n${out}${err}`).toBe(expected);
  }
}

async function buildGo(folder: string, output: string): Promise<void> {
  await promisify(execFile)("go", ["build", "-buildvcs=false", "-o", output, "."], {
    cwd: folder,
    env: environment,
  });
}

/** @param source - a fixture to put in place of the template's node */
async function createFromTemplate(
  name: TemplateName,
  workload: WorkloadName,
  source?: string,
): Promise<Node> {
  const folder = createFolderName();
  const choice = name === "library" ? ["--library"] : ["--lang", name];
  await glomers(directory.path, "new", folder, ...choice, "--workload", workload);
  const language = resolveLanguage(name, process.versions.node);
  if (source !== undefined) writeFileSync(join(folder, language.source), readFileSync(fixture(source)));
  const bin = join(folder, language.program);
  if (name === "go") await buildGo(folder, bin);
  return { module: join(folder, language.module ?? ""), bin };
}

describe.for<TemplateName>(["js", "ts", "python", "go", "library"])("the template %s", (name) => {
  const test = it.skipIf((name === "go" && !hasGo) || (name === "python" && !hasPython));
  // Several builds at once would take the processors from the runs in real time.
  const needsBuild = name === "go" || name === "library";
  const options = { timeout: GO_BUILD_TIMEOUT_MS, concurrent: !needsBuild };

  test.for(workloadNames)("is valid for %s both ways", options, async (workload) => {
    await expectVerdict(await createFromTemplate(name, workload), inSequence(workload));
  });

  const counter = { js: "cas-counter.mjs", ts: null, go: "cas-counter.go", library: "cas-counter.ts" };
  for (const [template, source] of Object.entries(counter)) {
    if (template !== name || source === null) continue;
    test(`is valid with ${source} both ways`, options, async () => {
      await expectVerdict(await createFromTemplate(name, "g-counter", source), inSequence("g-counter"));
    });
  }
});

describe.for<[name: string, workload: WorkloadName]>([
  ["echo", "echo"],
  ["unique-ids", "unique-ids"],
  ["broadcast", "broadcast"],
  ["g-counter", "g-counter"],
  ["kafka", "kafka"],
  ["txn", "txn-rw-register"],
])("the solution %s", ([name, workload]) => {
  const sourceFolder = join(import.meta.dirname, `../../../../packages/${name}/src`);
  const module = dirname(sourceFolder);
  const partsFolder = join(sourceFolder, "parts");
  const files = existsSync(partsFolder) ? readdirSync(partsFolder) : [];
  const parts = files
    .filter((file) => /^\d[a-z]\.ts$/.test(file))
    .map((file) => ["--part", parse(file).name]);

  it.for([[], ...parts].map((args) => ({ args })))("is valid both ways with $args", async ({ args }) => {
    await expectVerdict({ module, bin: join(module, "dist/bin.js"), args }, inSequence(workload));
  });
});

type FixtureCase = readonly [command: string, scenario: Scenario, expected?: number];

function listCases(file: string, modes: string, scenario: Scenario, expected?: number): FixtureCase[] {
  return modes.split(" ").map((mode) => [`${file} ${mode}`, scenario, expected ?? exitCode.valid]);
}

const overlappingIds: Scenario = { workload: "unique-ids", script: OVERLAPPING_IDS };
const restart: Scenario = { workload: "lin-kv", script: RESTART };

const lockTwice: Scenario = {
  workload: "lock.ts",
  nodeCount: 2,
  script: ['0s n0 acquire {:lock "a", :owner 1}', '0s n1 acquire {:lock "a", :owner 2}'],
};

const FIXTURE_CASES: readonly FixtureCase[] = [
  ["process-habits.mjs parses-chunks", overlappingIds, exitCode.crashed],
  ["process-habits.mjs races-around-write", overlappingIds, exitCode.invalid],
  ["process-habits.mjs spins-on-lock", overlappingIds],
  ["process-habits.mjs logs-to-folder", inSequence("unique-ids")],
  ["process-habits.mjs probes-and-counts", inSequence("unique-ids")],
  ["process-habits.mjs probes-and-repeats", inSequence("unique-ids"), exitCode.invalid],

  ["own-writes-first.mjs", inSequence("txn-rw-register")],

  ...listCases("misbehave.mjs", "never", inSequence("echo")),
  ...listCases("misbehave.mjs", "exit exit-quietly", inSequence("echo"), exitCode.crashed),
  ...listCases("misbehave.mjs", "not-json unknown-node wrong", inSequence("echo"), exitCode.invalid),
  ...listCases("misbehave.mjs", "hang extra-key in-reply-to-string wrong-dest", inSequence("echo")),

  ...listCases(
    "subtle-nodes.mjs",
    "lost-update plain-read gives-up-on-cas polling waits-in-init pads-history",
    inSequence("g-counter"),
  ),
  ...listCases("subtle-nodes.mjs", "fails-on-missing-key", inSequence("g-counter"), exitCode.invalid),
  ...listCases(
    "subtle-nodes.mjs",
    "slow-gossip hangs-late repeats-values paced values-in-service",
    inSequence("broadcast"),
  ),
  ...listCases("subtle-nodes.mjs", "unwritten", inSequence("broadcast"), exitCode.invalid),
  ...listCases("subtle-nodes.mjs", "waits-for-service saves-in-background", inSequence("txn-rw-register")),
  ...listCases("subtle-nodes.mjs", "streams-log steps-over-gap", inSequence("kafka")),
  ...listCases("subtle-nodes.mjs", "slow-echo sometimes-malformed", {
    workload: "echo",
    script: ['0s n0 echo "a"'],
  }),
  [
    "subtle-nodes.mjs no-retry",
    { workload: "broadcast", nodeCount: 2, script: ["0s cut n0", "0.2s n0 broadcast 1"] },
    exitCode.invalid,
  ],
  [
    "subtle-nodes.mjs lost-update",
    { workload: "g-counter", script: [PAUSE, "0.2s n0 add 1", "0.2s n0/2 add 2"] },
    exitCode.invalid,
  ],

  // One node with one client has no peer or rival to mishandle.
  ...listCases("mishandled-messages.mjs", "ignores-some refuses-some", inSequence("g-counter")),
  ...listCases("mishandled-messages.mjs", "moves-counter-back polls-stale-records", inSequence("kafka")),
  ["mishandled-messages.mjs ignores-all", { ...inSequence("g-counter"), nodeCount: 2 }, exitCode.invalid],

  ...listCases("durable-lin-kv.mjs", "correct", restart),
  // Their mistakes show only under faults that real time lacks, or when a kill beats a timer.
  ...listCases("durable-lin-kv.mjs", "reply-first", inSequence("lin-kv")),
  ...listCases("wal-store.mjs", "reply-first", inSequence("lin-kv")),
  ...listCases("wal-store.mjs", "correct o-sync no-sync no-directory-sync trust-clock trust-log", restart),
  ["newest-snapshot.mjs", inSequence("txn-rw-register")],
  ["goes-silent.mjs", inSequence("broadcast"), exitCode.unknown],
  ["exits-midway.mjs no-handler", inSequence("broadcast"), exitCode.crashed],
  ["skips-only-message.mjs", inSequence("kafka"), exitCode.invalid],
  ["newest-total.mjs", inSequence("g-counter")],
  ["local-locks.mjs", lockTwice, exitCode.invalid],
];

/** Whether the verdict needs a fault, a node's own timer or dozens of replies to come in time. */
function isTimed([command, { script }]: FixtureCase): boolean {
  return script.some((line) => !line.startsWith("0s ")) || /(waits-in-init|pads-history)$/.test(command);
}

describe("the test node", () => {
  async function compare([command, scenario, expected]: FixtureCase): Promise<void> {
    const [file = "", mode = ""] = command.split(" ");
    const module = fixture(file);
    await expectVerdict(
      { module, bin: `${process.execPath} ${module}`, args: [mode, directory.path] },
      scenario,
      expected,
    );
  }

  it.concurrent.for(FIXTURE_CASES.filter((fixtureCase) => !isTimed(fixtureCase)))(
    "%s has one verdict both ways",
    compare,
  );
  // Concurrent runs share this thread, and would make each other's timers late.
  it.for(FIXTURE_CASES.filter(isTimed))("%s has one verdict both ways", compare);

  it.for(["ping-pong", "flood"])("subtle-nodes.mjs %s fails a part for its storm both ways", async (mode) => {
    const module = fixture("subtle-nodes.mjs");
    for (const program of [
      ["--module", module],
      ["--bin", `${process.execPath} ${module}`],
    ]) {
      const options = [...program, "--seed", "1", "--store", createFolderName()];
      const { code, out } = await glomers(directory.path, "challenges", "3b", ...options, "--", mode);
      expect(out).toMatch(/✗ .*storm/);
      expect(code).toBe(exitCode.invalid);
    }
  });

  it("is compared or listed as an exception, if it is a program in JavaScript", () => {
    const known = [...FIXTURE_CASES.map(([command]) => command), ...Object.keys(EXCEPTIONS)];
    const knownFiles = new Set(known.map((command) => command.split(" ")[0]));
    const programs = readdirSync(fixture("")).filter(
      (file) => /\.[cm]?[jt]s$/.test(file) && readFileSync(fixture(file), "utf8").includes("process.stdin"),
    );
    expect(programs.filter((file) => !knownFiles.has(file))).toEqual([]);
  });
});

describe.skipIf(!hasPython)("the test node in Python", () => {
  const threeIds: Scenario = { workload: "unique-ids", script: Array(3).fill("0s n0 generate") };
  const zero: Scenario = { workload: "broadcast", script: ["0s n0 broadcast 0", "0s n0 read"] };

  it.concurrent.for<FixtureCase>([
    ["echo.py", inSequence("echo")],
    ["int64_ids.py", threeIds],
    ["int64_ids.py repeat", threeIds, exitCode.invalid],
    ["forgets_zero.py", inSequence("broadcast")],
    ["forgets_zero.py", zero, exitCode.invalid],
    ["tells_the_time.py", zero, exitCode.invalid],
  ])("%s has one verdict both ways", async ([command, scenario, expected]) => {
    const [file = "", ...args] = command.split(" ");
    await expectVerdict({ module: fixture(file), bin: fixture(file), args }, scenario, expected);
  });
});

describe("the example", () => {
  it.concurrent("of echo's first attempt crashes both ways", async () => {
    const module = join(import.meta.dirname, "../../../../packages/echo/attempts/swap.ts");
    await expectVerdict(
      { module, bin: `${process.execPath} ${module}` },
      inSequence("echo"),
      exitCode.crashed,
    );
  });

  it.concurrent.for<[file: string, page: string, scenario: Scenario, expected: number]>([
    ["node.ts", "../../../../docs/guides/your-protocol.md", lockTwice, exitCode.invalid],
  ])("%s in %s has one verdict both ways", async ([file, page, scenario, expected]) => {
    const blocks = readFileSync(join(import.meta.dirname, page), "utf8").split(/^```.*\n/m);
    const module = join(directory.path, file.replace(".ts", ".mts"));
    writeFileSync(module, blocks.find((block) => block.startsWith(`// ${file}\n`)) ?? "");
    await expectVerdict({ module, bin: `${process.execPath} ${module}` }, scenario, expected);
  });
});

describe.skipIf(!hasGo)("the correct node in Go", { timeout: GO_BUILD_TIMEOUT_MS }, () => {
  const bin = join(directory.path, "go-races");
  const source = readFileSync(join(GO_RACES, "correct.go"), "utf8");
  const variants = Array.from(source.matchAll(/^\t"([a-z-]+)": /gm), ([, name = ""]) => name);
  beforeAll(() => buildGo(GO_RACES, bin), GO_BUILD_TIMEOUT_MS);

  it.concurrent.for(variants)("%s is valid both ways", async (variant) => {
    await expectVerdict({ module: GO_RACES, bin, args: [variant] }, overlappingIds);
  });
});

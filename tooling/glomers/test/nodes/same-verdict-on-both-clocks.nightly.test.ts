/**
 * A differential test: each of the project's nodes gets the same verdict with `--module` as with `--bin`.
 *
 * A client sends scripted operations one after another. To make operations overlap, the script queues them at
 * a paused node. A node with background replication runs alone, because replication might not finish within
 * the short recovery. Only client timeouts still depend on the machine's speed, so we repeat any run that
 * reports a busy machine.
 */

import { execFile } from "node:child_process";
import { copyFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, parse } from "node:path";
import { promisify } from "node:util";
import {
  FIXTURE_CASES,
  type FixtureCase,
  inSequence,
  lockTwice,
  overlappingIds,
  type Scenario,
} from "@gossip-glomers/cli/testing/clock-comparisons";
import {
  createTempDirectory,
  environment,
  fixture,
  glomers,
  repeatWhileBusy,
} from "@gossip-glomers/cli/testing/glomers";
import type { TemplateName } from "@gossip-glomers/cli/testing/internals";
import { exitCode, getTemplate } from "@gossip-glomers/cli/testing/internals";
import { canTest } from "@gossip-glomers/cli/testing/languages";
import { workloadNames } from "@gossip-glomers/engine";
import { GO_FIXTURES } from "@gossip-glomers/go/testing/fixtures";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/go/testing/go";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { findPackage } from "../find-package.ts";

const GO_RACES = join(GO_FIXTURES, "go-races");
const hasPython = canTest("python3");

interface Node {
  readonly module: string;
  readonly bin: string;
  readonly args?: readonly string[];
}

const directory = createTempDirectory();
beforeAll(() =>
  copyFileSync(
    join(findPackage("cli"), "test/define-workloads/workloads/lock.ts"),
    join(directory.path, "lock.ts"),
  ),
);
afterAll(() => directory.remove());
let folderCount = 0;

function createFolderName(): string {
  folderCount += 1;
  return join(directory.path, `folder-${folderCount}`);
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
  const language = getTemplate(name);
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
  const module = findPackage(name);
  const partsFolder = join(module, "src/parts");
  const files = existsSync(partsFolder) ? readdirSync(partsFolder) : [];
  const parts = files
    .filter((file) => /^\d[a-z]\.ts$/.test(file))
    .map((file) => ["--part", parse(file).name]);

  it.for([[], ...parts].map((args) => ({ args })))("is valid both ways with $args", async ({ args }) => {
    await expectVerdict({ module, bin: join(module, "dist/bin.js"), args }, inSequence(workload));
  });
});

/** Whether the verdict depends on the timing of a fault, a node's timer, or dozens of replies. */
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
    const module = join(findPackage("echo"), "attempts/swap.ts");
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

/** A mistake that one command proves fails the node in all of them, and an untested fault passes in none. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { describe, expect, test } from "vitest";
import type { SimulateOptions } from "../../src/simulate/api.ts";
import { simulate } from "../../src/simulate/simulate.ts";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { fixture, glomers } from "../utils/glomers.ts";
import { createLibraryProject, writeEchoServer } from "../utils/simulate-projects.ts";

/** Returns an echo program without the library, whose second reply is changed by `statement`. */
function writeProgram(statement: string): string {
  return `import { createInterface } from "node:readline";
    let count = 0;
    createInterface({ input: process.stdin }).on("line", (line) => {
      const { src, dest, body } = JSON.parse(line);
      const reply = { type: body.type + "_ok", in_reply_to: body.msg_id, echo: body.echo };
      if (body.type === "echo" && ++count === 2) { ${statement} }
      console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
    });`;
}

const RACE = "WARNING: DATA RACE\\nRead at 0x0c by goroutine 8:\\nPrevious write at 0x0c by goroutine 7:";
const ASSERT = 'import assert from "node:assert"; let count = 0;';

const SUBJECT = ["-w", "echo", "--module", "node.js"];
const TEST = ["test", ...SUBJECT, "--node-count", "1", "--time-limit", "2", "--seed", "1"];
const SWEEP = ["sweep", ...SUBJECT, "--seeds", "2", "--time-limit", "2", "--budget", "0", "--jobs", "1"];
const OPERATIONS = ["0", "0.1", "0.2"].flatMap((time) => ["--at", `${time}s n0 echo "a"`]);
const EXPLORE = ["explore", ...SUBJECT, "--node-count", "1", ...OPERATIONS];
const CHALLENGES = ["challenges", "1", "--virtual", "--module", "node.js", "--seed", "1"];
const SIMULATE = { workload: "echo", nodes: 1, seeds: 1, timeLimit: 1 } as const;

async function listExitCodes(folder: string, commands: readonly (readonly string[])[]): Promise<unknown[]> {
  const codes = [];
  for (const command of commands) codes.push((await glomers(folder, ...command)).code);
  return codes;
}

/** Returns the exit code that `simulate` stands for. */
function simulateForCode(folder: string, options: SimulateOptions): Promise<number> {
  return simulate(join(folder, "node.js"), options).then(
    () => exitCode.valid,
    () => exitCode.invalid,
  );
}

describe.each([
  ["is correct", writeProgram(""), exitCode.valid],
  ["adds a field to a reply", writeProgram("reply.debug = true;"), exitCode.invalid],
  ...includeIfNightly(
    ["fails an assertion", writeEchoServer("assert(++count !== 2);", ASSERT), exitCode.invalid],
    ["omits the code of a timeout", writeProgram('reply.type = "error";'), exitCode.valid],
    ["sends a string as in_reply_to", writeProgram('reply.in_reply_to += "";'), exitCode.invalid],
    [
      "sends a string as an error code",
      writeProgram('reply.type = "error"; reply.code = "13";'),
      exitCode.invalid,
    ],
    ["logs a data race", writeProgram(`console.error("${RACE}");`), exitCode.invalid],
  ),
])("a node that %s", (_, source, code) => {
  test(`gets the exit code ${code} from every command`, async () => {
    const folder = createLibraryProject({ "node.js": source });
    const commands = [TEST, ["check", "store/latest"], SWEEP, EXPLORE, CHALLENGES];
    expect(await listExitCodes(folder, commands)).toEqual(commands.map(() => code));
    expect(await simulateForCode(folder, SIMULATE)).toBe(code);
  });

  test("passes with --maelstrom-compat", async () => {
    const folder = createLibraryProject({ "node.js": source });
    expect(await listExitCodes(folder, [[...TEST, "--maelstrom-compat"]])).toEqual([exitCode.valid]);
  });
});

interface Task {
  readonly workload: SimulateOptions["workload"];
  readonly nodes: number;
  readonly options?: string;
  /** The operations for `explore`, if its own do not reach the mistakes. */
  readonly operations?: readonly string[];
}

const COUNTER: Task = { workload: "g-counter", nodes: 2 };
const LOG: Task = {
  workload: "kafka",
  nodes: 1,
  // A client commits what it has polled.
  operations: [
    '0s n0 assign ["0"]',
    '0.1s n0 send [[:send "0" 1]]',
    "0.2s n0 poll [[:poll]]",
    '0.3s n0 send [[:send "0" 2]]',
    "0.4s n0 poll [[:poll]]",
  ],
};
const STORE: Task = {
  workload: "txn-rw-register",
  nodes: 2,
  options: "--consistency-models read-committed",
};

test.each<[part: string, mistake: string, task: Task]>([
  ["4", "stops-answering", COUNTER],
  ...includeIfNightly(
    ["4", "none", COUNTER],
    ["4", "sends-once", COUNTER],
    ["4", "refuses-adds", COUNTER],
    ["5a", "none", LOG],
    ["5a", "keeps-first-commit", LOG],
    ["6c", "none", STORE],
    ["6c", "never-replicates", STORE],
    ["6c", "sends-once", STORE],
  ),
])("every command agrees on a node for %s with the mistake %s", async (part, mistake, task) => {
  const { workload, nodes, options = "", operations = [] } = task;
  const source = readFileSync(fixture("nodes-with-mistakes.mjs"), "utf8");
  const folder = createLibraryProject({ "node.js": source.replace('"none"', `"${mistake}"`) });
  const run = async (command: string, ...args: readonly string[]) =>
    (await glomers(folder, ...command.trim().split(/ +/), ...args)).code;
  const subject = `-w ${workload} --module node.js ${options}`;
  const faults = nodes > 1 ? (["partition"] as const) : [];
  const partition = nodes > 1 ? ["--at", "2s cut n0"] : [];

  const codes = {
    // With --verbose, a failure is not shrunk.
    test: await run(
      `test ${subject} --node-count ${nodes} --time-limit 4 --rate 50 --seed 1 --json --verbose`,
      ...partition,
    ),
    check: await run("check store/latest"),
    sweep: await run(
      `sweep ${subject} --node-counts ${nodes} --seeds 3 --time-limit 4 --rate 50 --budget 0 --jobs 1`,
    ),
    explore: await run(
      `explore ${subject} --node-count ${nodes} --steps 3`,
      ...operations.flatMap((line) => ["--at", line]),
    ),
    challenges: await run(`challenges ${part} --module node.js --virtual --seed 1 --json --verbose`),
    simulate: await simulateForCode(folder, { workload, nodes, faults, options, seeds: 3, timeLimit: 4 }),
  };
  const expected = mistake === "none" ? exitCode.valid : exitCode.invalid;
  expect(codes).toEqual(Object.fromEntries(Object.keys(codes).map((command) => [command, expected])));
});

test("no command gives a verdict if a scripted fault never fires", async () => {
  const folder = createLibraryProject({ "node.js": writeProgram("") });
  const fault = ["--at", "0-0.1s kill n0 after send eko_ok"];
  const commands = [
    [...TEST, ...fault],
    ["check", "store/latest"],
    [...EXPLORE, ...fault],
  ];
  expect(await listExitCodes(folder, commands)).toEqual(commands.map(() => exitCode.unknown));
});

test("every command rejects an option that has no effect", async () => {
  const folder = createLibraryProject({ "node.js": writeProgram("") });
  const commands = [
    [...TEST, "--aim"],
    [...SWEEP, "--max-down", "1"],
    [...EXPLORE, "--preempt", "5"],
  ];
  expect(await listExitCodes(folder, commands)).toEqual(commands.map(() => 254));
  await expect(simulate(join(folder, "node.js"), { ...SIMULATE, options: "--aim" })).rejects.toThrow("--aim");
});

test("test and check both forbid stale reads of a set that must be linearizable", async () => {
  const folder = createLibraryProject({});
  const run = ["test", "-w", "broadcast", "--module", fixture("gossip.mjs"), "--node-count", "3"];
  // With --verbose, a failure is not shrunk.
  run.push("--rate", "50", "--time-limit", "1", "--latency", "100", "--seed", "1", "--verbose");
  const commands = [run, [...run, "--consistency-models", "linearizable"], ["check", "store/latest"]];
  expect(await listExitCodes(folder, commands)).toEqual([exitCode.valid, exitCode.invalid, exitCode.invalid]);
});

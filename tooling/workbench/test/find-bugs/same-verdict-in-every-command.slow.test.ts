/** A mistake that one command proves fails the node in all of them, and an untested fault passes in none. */
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { exitCode } from "../../src/cli/exit-code.ts";
import { simulate } from "../../src/simulate/simulate.ts";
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
const SWEEP = ["sweep", ...SUBJECT, "--seeds", "2", "--time-limit", "2", "--budget", "0"];
const OPERATIONS = ["0", "0.1", "0.2"].flatMap((time) => ["--at", `${time}s n0 echo "a"`]);
const EXPLORE = ["explore", ...SUBJECT, "--node-count", "1", ...OPERATIONS];
const CHALLENGES = ["challenges", "1", "--virtual", "--module", "node.js", "--seed", "1"];
const SIMULATE = { workload: "echo", nodes: 1, seeds: 1, timeLimit: 1 } as const;

async function listExitCodes(folder: string, commands: readonly (readonly string[])[]): Promise<unknown[]> {
  const codes = [];
  for (const command of commands) codes.push((await glomers(folder, ...command)).code);
  return codes;
}

describe.each([
  ["is correct", writeProgram(""), exitCode.valid],
  ["omits the code of a timeout", writeProgram('reply.type = "error";'), exitCode.valid],
  ["adds a field to a reply", writeProgram("reply.debug = true;"), exitCode.invalid],
  ["sends a string as in_reply_to", writeProgram('reply.in_reply_to += "";'), exitCode.invalid],
  [
    "sends a string as an error code",
    writeProgram('reply.type = "error"; reply.code = "13";'),
    exitCode.invalid,
  ],
  ["logs a data race", writeProgram(`console.error("${RACE}");`), exitCode.invalid],
  ["fails an assertion", writeEchoServer("assert(++count !== 2);", ASSERT), exitCode.invalid],
])("a node that %s", (_, source, code) => {
  test(`gets the exit code ${code} from every command`, async () => {
    const folder = createLibraryProject({ "node.js": source });
    const commands = [TEST, ["check", "store/latest"], SWEEP, EXPLORE, CHALLENGES];
    expect(await listExitCodes(folder, commands)).toEqual(commands.map(() => code));
    const hasPassed = await simulate(join(folder, "node.js"), SIMULATE).then(
      () => true,
      () => false,
    );
    expect(hasPassed).toBe(code === exitCode.valid);
  });

  test("passes with --maelstrom-compat", async () => {
    const folder = createLibraryProject({ "node.js": source });
    expect(await listExitCodes(folder, [[...TEST, "--maelstrom-compat"]])).toEqual([exitCode.valid]);
  });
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
  run.push("--rate", "50", "--time-limit", "1", "--latency", "100", "--seed", "1");
  const commands = [run, [...run, "--consistency-models", "linearizable"], ["check", "store/latest"]];
  expect(await listExitCodes(folder, commands)).toEqual([exitCode.valid, exitCode.invalid, exitCode.invalid]);
});

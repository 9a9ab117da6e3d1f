/** However a command ends, its JSON and JUnit results are green only if its exit code is 0. */

import { execFileSync } from "node:child_process";
import { closeSync, constants, openSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it, onTestFinished } from "vitest";
import { NO_RESULT_YET } from "../../src/result/options.ts";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { Interruption } from "../../src/terminal/interruption.ts";
import {
  type CliResult,
  environment,
  glomers,
  glomersInChild,
  glomersWithEnv,
  spawnGlomers,
  waitFor,
} from "../utils/glomers.ts";
import { runInProcess } from "../utils/in-process.ts";
import { createWorkspace, replayEnv } from "../utils/maelstrom-challenges.ts";

function createEchoNode(handler: string): string {
  return `require("node:readline").createInterface({ input: process.stdin }).on("line", (line) => {
    const { src, dest, body } = JSON.parse(line);
    const send = (to, body) => console.log(JSON.stringify({ src: dest, dest: to, body }));
    const reply = (fields) => send(src, { type: body.type + "_ok", in_reply_to: body.msg_id, ...fields });
    if (body.type === "init") return reply({});
    ${handler};
  });`;
}

function createHistory(read: number): string {
  return `{:process 0, :type :invoke, :f :write, :value 1}
    {:process 0, :type :ok, :f :write, :value 1}
    {:process 0, :type :invoke, :f :read}
    {:process 0, :type :ok, :f :read, :value ${read}}`;
}

const STALE_JUNIT = '<testsuites tests="1" failures="0" errors="0"/>';
const FILES = {
  "right.cjs": createEchoNode("reply({ echo: body.echo })"),
  "wrong.cjs": createEchoNode('reply({ echo: "no" })'),
  "exits.cjs": createEchoNode("process.exit(3)"),
  "storm.cjs": createEchoNode('if (src !== dest) reply({ echo: body.echo }); send(dest, { type: "again" })'),
  "broken.cjs": "const = 1;",
  "exiting-workload.mjs": "process.exit(0);",
  "valid.edn": createHistory(1),
  "invalid.edn": createHistory(2),
  "broken.edn": "{:process",
  "result.xml": STALE_JUNIT,
};

const TEST = "test -w echo --node-count 1 --time-limit 1 --seed 1";
const SWEEP = "sweep -w echo --node-counts 1 --time-limit 1 --seeds 1 --faults none --budget 0 --jobs 1";
const CHALLENGES = "challenges 1 --virtual --seed 1";

type Runner = (folder: string, ...args: readonly string[]) => Promise<CliResult>;

const inChild: Runner = (folder, ...args) => glomersInChild({}, folder, ...args);

function readJunit(folder: string): string {
  return readFileSync(join(folder, "result.xml"), "utf8");
}

function expectJunit(folder: string, code: number | null, reason: string): void {
  expect(/<(failure|error) /.test(readJunit(folder))).toBe(code !== exitCode.valid);
  expect(readJunit(folder)).toContain(reason);
}

/** Sends the signal once the command has replaced the previous result. */
function signalWith(signal: NodeJS.Signals): Runner {
  return async (folder, ...args) => {
    const running = spawnGlomers(folder, args);
    await waitFor(() => expect(readJunit(folder)).toContain(NO_RESULT_YET));
    running.kill(signal);
    return running.finished;
  };
}

const withAmbiguousProgram: Runner = async (folder, ...args) => {
  for (const [name, workload] of Object.entries({ a: "echo", one: "unique-ids", two: "unique-ids" }))
    await glomers(folder, "new", `own/${name}`, "--lang", "js", "--workload", workload);
  return glomers(join(folder, "own"), ...args);
};

describe("test, sweep and challenges", () => {
  type Ending = [command: string, code: number, reason: string, run: Runner];
  const commonEndings = [TEST, SWEEP, CHALLENGES].flatMap((command): Ending[] => [
    [`${command} --module right.cjs`, exitCode.valid, "right.cjs", glomers],
    [`${command} --module wrong.cjs`, exitCode.invalid, "wrong.cjs", glomers],
    [`${command} --nonsense`, exitCode.badArguments, "--nonsense", glomers],
  ]);
  const longSweep = `${SWEEP} --module right.cjs --seeds 100000`;

  it.each<Ending>([
    ...commonEndings,
    [`${TEST} --module broken.cjs`, exitCode.badArguments, "broken.cjs", glomers],
    [`${SWEEP} --module broken.cjs`, exitCode.badArguments, "broken.cjs", glomers],
    [`${CHALLENGES} --module broken.cjs`, exitCode.invalid, "broken.cjs", glomers],
    [`${TEST} --module exits.cjs`, exitCode.crashed, "exited", glomers],
    [`${SWEEP} --module exits.cjs`, exitCode.crashed, "exited", glomers],
    [`${CHALLENGES} --module exits.cjs`, exitCode.invalid, "exited", glomers],
    [`${TEST} --module storm.cjs --time-limit 10`, exitCode.unknown, "storm", glomers],
    [`${TEST} --module right.cjs -w ./exiting-workload.mjs`, exitCode.badArguments, "process.exit", inChild],
    ["challenges --virtual --seed 1", exitCode.badArguments, "challenge 2", withAmbiguousProgram],
    [longSweep, exitCode.terminated, "SIGTERM", signalWith("SIGTERM")],
    ...includeIfNightly<Ending>(
      [longSweep, exitCode.interrupted, "SIGINT", signalWith("SIGINT")],
      [longSweep, exitCode.hungUp, "SIGHUP", signalWith("SIGHUP")],
    ),
  ])("%s exits with %i, and both results mention %j", async (command, code, reason, run) => {
    const folder = createProject(FILES);
    const result = await run(folder, ...command.split(" "), "--json", "--junit", join(folder, "result.xml"));
    const json = JSON.parse(result.out);
    expect([result.code, json.exitCode]).toEqual([code, code]);
    const verdicts: string[] = json.tests.map(({ verdict }: { verdict: string }) => verdict);
    expect(verdicts.every((verdict) => verdict === "passed")).toBe(code === exitCode.valid);
    expect(verdicts).toContain(json.verdict);
    expect(result.out).toContain(reason);
    expectJunit(folder, code, reason);
  });

  it.each([TEST, SWEEP, CHALLENGES])("%s is not green if it is interrupted after a pass", async (command) => {
    const folder = createProject(FILES);
    const interruption = new Interruption(() => {});
    function print(text: string): void {
      if (/valid|✓/i.test(text)) interruption.interrupt({ code: exitCode.terminated, reason: "cancelled" });
    }
    const args = `${command} --module right.cjs --junit result.xml`.split(" ");
    const { code } = await runInProcess({ env: environment, interruption }, folder, args, { print });
    expect(code).toBe(exitCode.terminated);
    expectJunit(folder, code, "cancelled");
  });

  it("a killed command leaves a JUnit file that says so", async () => {
    const folder = createProject(FILES);
    const { code } = await signalWith("SIGKILL")(folder, ...longSweep.split(" "), "--junit", "result.xml");
    expectJunit(folder, code, NO_RESULT_YET);
  });

  it("a sweep does not attribute an inconclusive run's warning to valid runs", async () => {
    const args = `${SWEEP} --module storm.cjs --time-limit 10 --latencies 0`.split(" ");
    const { out } = await glomers(createProject(FILES), ...args);
    expect(out).toContain("0 valid, 0 invalid, 1 unknown");
    expect(out).not.toMatch(/In \d+ valid run/);
  });

  it("a pipe receives only the final JUnit document", async () => {
    const folder = createProject(FILES);
    const path = join(folder, "pipe");
    execFileSync("mkfifo", [path]);
    const pipe = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
    onTestFinished(() => closeSync(pipe));
    await glomers(folder, ...TEST.split(" "), "--module", "right.cjs", "--junit", path);
    const documents = readFileSync(pipe, "utf8").match(/<testsuites .*/g);
    expect(documents).toEqual([expect.stringContaining('failures="0" errors="0"')]);
  });
});

it.each([
  ["valid.edn", exitCode.valid, { valid: true }],
  ["invalid.edn", exitCode.invalid, { valid: false }],
  ["broken.edn", exitCode.badArguments, { valid: "unknown", error: expect.stringContaining("broken.edn") }],
  ["missing.edn", exitCode.badArguments, { valid: "unknown", error: expect.stringContaining("missing.edn") }],
])("check of a valid history and %s exits with %i, and lists both", async (file, code, entry) => {
  const result = await glomers(createProject(FILES), "check", "valid.edn", file, "--json");
  expect(result.code).toBe(code);
  expect(JSON.parse(result.out)).toMatchObject([{ valid: true }, { directory: file, ...entry }]);
});

it.each([
  ["an unknown part", "99", {}, exitCode.badArguments, "99"],
  ["a missing Maelstrom", "1", { GLOMERS_MAELSTROM: "nowhere" }, exitCode.badArguments, "nowhere"],
  ["a crash", "1", replayEnv({ echo: "echo/012" }, { STAND_IN_DIES: "3" }), exitCode.invalid, "failed"],
])("maelstrom challenges replaces an earlier pass after %s", async (_, part, env, code, reason) => {
  const { path } = createWorkspace();
  const file = join(path, "result.json");
  writeFileSync(file, JSON.stringify({ rows: [{ id: "1", outcome: "passed" }] }));
  const result = await glomersWithEnv(env, path, "maelstrom", "challenges", part, "--json", file);
  expect(result.code).toBe(code);
  const [row] = JSON.parse(readFileSync(file, "utf8")).rows;
  for (const field of ["id", "challenge", "what", "arguments"]) expect(row[field]).toBeTypeOf("string");
  expect(row.outcome).not.toBe("passed");
  expect(JSON.stringify(row)).toContain(reason);
});

it.each(["doctor", "maelstrom doctor"])("%s is not ok if it exits with 1", async (command) => {
  const { code, out } = await glomers(createProject({}), ...command.split(" "), "--bin", "./none", "--json");
  expect([code, JSON.parse(out).ok]).toEqual([exitCode.failed, false]);
});

/**
 * Tests Go programs in virtual time. These tests and the CLI's tests share one build of fixtures/go-node.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseTestArguments, type RunOutcome, runAndJudge } from "@gossip-glomers/engine";
import { asSimulatedProcesses } from "@gossip-glomers/host/simulation/environment";
import { traceLine } from "@gossip-glomers/trace";
import { beforeAll, describe, expect, test } from "vitest";
import { buildGoProgram } from "../src/build/build.ts";
import { createInstrumenter } from "../src/instrumenter.ts";
import type { GoProgram } from "../src/program.ts";
import { loadGoProgram } from "../src/run/go-instance.ts";
import { checkRacesAndLocks } from "../src/run/hooks-host.ts";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "./toolchains/go.ts";

const FOLDER = join(import.meta.dirname, "fixtures/go-node");
const TEST = ["-w", "unique-ids", "--module", FOLDER, "--node-count", "1", "--time-limit", "2"];

/** Returns the number of the line in main.go that is marked `// at: name`. */
function findLine(name: string): number {
  const lines = readFileSync(join(FOLDER, "main.go"), "utf8").split("\n");
  return lines.findIndex((line) => line.endsWith(`// at: ${name}`)) + 1;
}

/** Collects the lines that the node logged as `name: value`. */
function readReports({ events }: RunOutcome): Record<string, string> {
  const lines = events.flatMap((event) => (event.kind === "log" ? [event.line] : []));
  return Object.fromEntries(lines.map((line) => line.split(": ")));
}

describe.skipIf(!hasGo)("a Go program in virtual time", () => {
  let program: GoProgram;

  beforeAll(async () => {
    program = await buildGoProgram(FOLDER, [], createInstrumenter(expect.unreachable));
  }, GO_BUILD_TIMEOUT_MS);

  function run(args: readonly string[], flags: readonly string[] = [], seed = 1): Promise<RunOutcome> {
    const options = parseTestArguments([...TEST, ...flags]);
    const environment = asSimulatedProcesses(loadGoProgram({ ...program, args }, checkRacesAndLocks(0)));
    return runAndJudge({ options, seed, again: "", environment });
  }

  test("repeats its trace for a seed, and every source of chance changes with the seed", async () => {
    const first = await run(["chance"]);
    const again = await run(["chance"]);
    expect(again.events.map(traceLine)).toEqual(first.events.map(traceLine));

    expect(first).toMatchObject({ judged: { wallClockDay: "2031-06-26" } });
    const reports = readReports(first);
    const otherReports = readReports(await run(["chance"], [], 2));
    expect(Object.keys(reports)).toEqual(["map", "select", "math/rand", "crypto/rand", "time"]);
    for (const [name, value] of Object.entries(reports)) expect(otherReports[name], name).not.toBe(value);
  });

  test("gets its arguments and a virtual clock, and nothing of the real machine", async () => {
    expect(readReports(await run(["world", FOLDER, "two words", "ü"]))).toEqual({
      arguments: `["${FOLDER}" "two words" "ü"]`,
      "real file is missing": "true",
      PATH: '""',
      Function: "<undefined> <undefined>",
      slept: "1.5s",
      split: "é",
    });
  });

  test("can create, change, list and remove files", async () => {
    expect(readReports(await run(["files"]))).toEqual({
      mkdir: "<nil>",
      write: "<nil>",
      rename: "<nil>",
      sync: "<nil> <nil>",
      content: "jelly!",
      "entry b": "true",
      "entry state": "false",
      exclusive: "true",
      remove: "<nil>",
      removed: "true",
      "error text": "no such file or directory",
    });
  });

  test("sees the offsets of a native program in a file that is opened to append", async () => {
    expect(readReports(await run(["offsets"]))).toEqual({
      "after an append": "6",
      "after a seek and an append": "4 o!?",
      "listed again": "[log]",
    });
  });

  test("can link a file, and is told in its log why it cannot link symbolically", async () => {
    expect(readReports(await run(["links"]))).toEqual({
      link: "<nil> <nil>",
      content: "hello",
      "no symbolic link": "true",
      "symlink fails": "true",
      glomers: expect.stringMatching(/virtual time has no symbolic links.*--bin/),
    });
  });

  test("computes the same after its jumps are optimized, also where goroutines resume in loops", async () => {
    expect(readReports(await run(["control-flow"]))).toEqual({
      nested: "[11 21 22 31 32 33 41 42 43 44]",
      irreducible: "babab ababab",
      recovered: "[3 -1]",
    });
  });

  test("keeps its data directory across a kill, and sends nothing during a pause", async () => {
    const faults = [
      "--rate",
      "50",
      "--concurrency",
      "4",
      "--at",
      "0.5-0.8s pause n0",
      "--at",
      "1.2-1.3s kill n0",
    ];
    // The kill loses some requests. Their clients continue only after a 5 s timeout.
    const outcome = await run(["plain"], [...faults, "--time-limit", "8"]);
    expect(outcome).toMatchObject({ judged: { valid: true } });
    const replyTimesMs = outcome.events.flatMap((event) =>
      event.kind === "send" && event.source !== undefined ? [event.at / 1e6] : [],
    );
    expect(replyTimesMs.filter((at) => at > 550 && at < 750)).toEqual([]);
    expect(replyTimesMs.some((at) => at < 500)).toBe(true);
    expect(replyTimesMs.some((at) => at > 1_300)).toBe(true);
  });

  test.each([
    ["raw-reads", "invalid character '{' after top-level value"],
    ["new-readers", "net-timeout"],
    ["one-reader", undefined],
  ])("reads the messages of a pause in one chunk: %s", async (style, symptom) => {
    const flags = ["--rate", "50", "--concurrency", "4", "--at", "0.5-0.8s pause n0"];
    const trace = (await run([style], flags)).events.map(traceLine).join("\n");
    expect(/invalid character '\{' after top-level value|net-timeout/.exec(trace)?.[0]).toBe(symptom);
  });

  test("marks each message with the user's line, and the library's own replies with none", async () => {
    const { events } = await run(["plain"]);
    const [initReply, ...replies] = events.flatMap((event) =>
      event.kind === "send" && event.src === "n0" ? [event.source] : [],
    );
    expect(initReply).toBeUndefined();
    expect(new Set(replies)).toEqual(new Set([{ file: "main.go", line: findLine("reply") }]));
  });

  test("exits as a native program does when all goroutines are asleep", async () => {
    const trace = (await run(["deadlock"])).events.map(traceLine).join("\n");
    expect(trace).toContain("all goroutines are asleep");
    expect(trace).toContain(`"\\tmain.go:${findLine("deadlock")}`);
  });

  test.each([
    ["dial", 'opens a socket to "peer.invalid:7000"', "virtual time has no sockets"],
    ["child", 'starts the program "./child"', "virtual time has no child processes"],
  ])("gets an error for a %s, and needs real time only if it cannot go on", async (name, action, refusal) => {
    const survived = await run([name, "optional"]);
    // The call comes before the node's first output, so it is recorded as a probe, without a warning.
    expect(survived).toMatchObject({ judged: { valid: true, findings: [] } });
    expect(survived.events.map(traceLine).join("\n")).toContain('"isProbe":true');
    expect(readReports(survived)).toEqual({ refusal });

    const reason = expect.stringContaining(`n0 ${action} at main.go:${findLine(name)},`);
    expect(await run([name, "fatal"])).toMatchObject({
      kind: "crashed",
      reason,
      realTimeNeed: { cause: "lack" },
    });
  });

  test("ends the run at the user's line for an endless recursion", async () => {
    const reason = expect.stringContaining(`n0 overflowed the stack at main.go:${findLine("recursion")}.`);
    expect(await run(["recursion"])).toMatchObject({ kind: "crashed", reason });
  });
});

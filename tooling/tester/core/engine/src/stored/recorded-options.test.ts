import type { Files } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { parseTestArguments } from "../options/command-line.ts";
import {
  hasFormerDefaults,
  readRecordedOptions,
  toRecordedOptions,
  toRecordedStartDate,
  updateRepeatCommand,
} from "./recorded-options.ts";

function toFiles(runJson: unknown): Files {
  const bytes = new TextEncoder().encode(JSON.stringify(runJson));
  return { read: () => bytes, isFile: () => true, list: () => null };
}

function read(runJson: unknown) {
  return readRecordedOptions("run", toFiles(runJson));
}

test("the recorded options repeat a run without its script file, whatever its command says", () => {
  const argv = ["-w", "broadcast", "--bin", "my test node", "--node-count", "2", "--script", "faults.txt"];
  const options = parseTestArguments(argv, ["it's", "--seed"], () => "1-2s cut n0\n1s n1 read\n");
  const recorded = read({ command: "glomers test -w echo", options: toRecordedOptions(options, 7) });
  expect(recorded?.seed).toBe(7);
  expect(parseTestArguments(recorded?.testArguments ?? [], recorded?.programArguments)).toEqual(options);
});

test.each([null, {}, { options: null, command: "glomers test" }, { options: { testArguments: "-w echo" } }])(
  "%j has no options",
  (runJson) => expect(read(runJson)).toBeNull(),
);

test.each([
  [2, "--node-count 25", false],
  [2, "--node-count 25 --jitter", true],
  [2, "--node-count 5", null],
  [3, "--node-count 25", null],
])("a run of version %d with %s keeps its jitter: %s", (version, line, jitter) => {
  const options = parseTestArguments(`-w broadcast --module a.js ${line}`.split(" "));
  const recorded = read({ options: { ...toRecordedOptions(options, 1), version } });
  expect(parseTestArguments(recorded?.testArguments ?? []).jitter).toBe(jitter);
});

describe("the date of a stored run", () => {
  function record(line: string) {
    const options = parseTestArguments(line.split(" "));
    return {
      command: `glomers test ${line}`,
      options: toRecordedOptions(options, 1),
      startDate: toRecordedStartDate(options),
    };
  }

  test.each([
    { startDate: undefined, expected: "2026-01-01" },
    { startDate: "2029-03-04", expected: "2029-03-04" },
  ])("is $expected in its options and its command, if run.json has $startDate", ({ startDate, expected }) => {
    const run = { ...record("--module a.js"), startDate };
    expect(parseTestArguments(read(run)?.testArguments ?? []).startDate).toBe(expected);
    expect(hasFormerDefaults("run", toFiles(run))).toBe(true);
    expect(updateRepeatCommand(run.command, "run", toFiles(run))).toBe(
      `glomers test --start-date ${expected} --module a.js`,
    );
  });

  test("is the old one in the command of an older exploration, which has no options", () => {
    const run = { command: "glomers explore -w echo --module test", options: null };
    expect(updateRepeatCommand(run.command, "run", toFiles(run))).toBe(
      "glomers explore --start-date 2026-01-01 -w echo --module test",
    );
  });

  test.each([
    ["has today's default", record("--module a.js")],
    ["names its date", record("--module a.js --start-date 2029-03-04")],
    ["was in real time", record("--bin a")],
    ["was in real time in an older release", { ...record("--bin a"), startDate: undefined }],
  ])("is not added to a run that %s", (_, run) => {
    expect(read(run)).toEqual(run.options);
    expect(hasFormerDefaults("run", toFiles(run))).toBe(false);
    expect(updateRepeatCommand(run.command, "run", toFiles(run))).toBe(run.command);
  });
});

test.each([
  ["-w echo --bin a", "--no-final-phase -w echo --bin a", false],
  ["-w echo --bin a --maelstrom-compat", "-w echo --bin a --maelstrom-compat", false],
  [
    "-w echo --bin a --final-phase --official-figures --probe-recovery",
    "-w echo --bin a --final-phase",
    true,
  ],
])("a run that 0.5.0 stored with %s is repeated with %s", (stored, updated, finalPhase) => {
  const options = { version: 2, testArguments: stored.split(" "), programArguments: [], seed: 1 };
  const run = { command: `glomers test ${stored} -- --probe-recovery`, options, startDate: null };
  expect(parseTestArguments(read(run)?.testArguments ?? []).finalPhase).toBe(finalPhase);
  expect(hasFormerDefaults("run", toFiles(run))).toBe(stored !== updated);
  expect(updateRepeatCommand(run.command, "run", toFiles(run))).toBe(
    `glomers test ${updated} -- --probe-recovery`,
  );
});

describe("a run that recorded only its command", () => {
  test("loses --no-color, unless that is an argument of the node", () => {
    expect(read({ command: "glomers --no-color test -w echo --no-color --seed 1 -- --no-color" })).toEqual({
      testArguments: ["-w", "echo", "--seed", "1", "--even-turns", "--no-final-phase"],
      programArguments: ["--no-color"],
      seed: 1,
    });
  });

  test("gives bare arguments to the program, before those after --", () => {
    const command = "glomers test --bin python3 node.py -wecho --log-stderr true --rate=5 x --seed 1 -- -v";
    expect(read({ command })).toMatchObject({
      testArguments: [
        "--bin",
        "python3",
        "-wecho",
        "--log-stderr",
        "--rate=5",
        "--seed",
        "1",
        "--even-turns",
        "--no-final-phase",
      ],
      programArguments: ["node.py", "true", "x", "-v"],
    });
  });

  test("may have been started from a folder with 'test' in its name", () => {
    const command = "node '/my test dir/bin.js' test --at '1s n0 read' --seed 3";
    expect(read({ command })?.testArguments).toEqual([
      "--at",
      "1s n0 read",
      "--seed",
      "3",
      "--even-turns",
      "--no-final-phase",
    ]);
  });

  test("has no options if another command made it", () => {
    expect(read({ command: "glomers demo" })).toBeNull();
  });
});

test("a stored command loses the options that are now errors, but keeps the program's arguments", () => {
  const options = parseTestArguments("-w echo --module a.js --aim".split(" "), ["--aim"]);
  const files = toFiles({ options: toRecordedOptions(options, 1), startDate: toRecordedStartDate(options) });
  expect(updateRepeatCommand("glomers test -w echo --module a.js --aim -- --aim", "run", files)).toBe(
    "glomers test -w echo --module a.js -- --aim",
  );
});

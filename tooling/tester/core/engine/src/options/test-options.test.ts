import { expect, test } from "vitest";
import { buildTestCommand, parseTestArguments } from "./command-line.ts";
import { assertOptionsTakeEffect } from "./ineffective-options.ts";
import { toTestArguments } from "./write-options.ts";

test.each([
  "-w broadcast --module node.js --node-count 3",
  "-w lin-kv --bin ./node --nodes a,b --concurrency 4n --rate 0.5 --time-limit 7.5 --seq-kv wrapping --maelstrom-compat",
  "-w kafka --module . --node-count 2 --concurrency 3 --latency 10 --latency-dist exponential --availability total --key-count 3",
  "-w txn-rw-register --module . --node-count 5 --nemesis partition --nemesis-interval 0.5 --faults pause,kill --loss 0.1 " +
    "--duplicate 0.2 --reorder 50 --slow n0=5,n1=7 --recovery 3 --consistency-models read-committed --max-txn-length 2",
])("%s survives the round trip through TestOptions", (line) => {
  expect(toTestArguments(parseTestArguments(line.split(" ")))).toEqual(line.split(" "));
});

test("a script survives the round trip as one --at per line", () => {
  const argv = [
    "-w",
    "echo",
    "--module",
    ".",
    "--node-count",
    "2",
    "--at",
    "1-2s kill n1",
    "--at",
    '2s n0 echo "hi"',
  ];
  expect(toTestArguments(parseTestArguments(argv))).toEqual(argv);
});

test.each([
  ["--node-count 100000000", "Must be at most 10000"],
  ["--concurrency 100000000n", "Must be at most 100000 clients in all"],
  ["--key-count 100000000", "Must be at most 1000000"],
  ["--max-txn-length 100000000", "Must be at most 1000000"],
])("%s is rejected before anything is allocated", (option, message) => {
  const argv = ["-w", "echo", "--bin", "node", ...option.split(" ")];
  expect(() => parseTestArguments(argv)).toThrow(`Failed to validate "${option}": ${message}`);
});

test.each([
  [["--at", "0-2s cut n0 n1"], '"0-2s cut n0 n1" has no effect'],
  [["--at", "1s lose n0->n9 n1->lin-kv"], "a link of n9"],
  [["--at", "# nothing"], "no faults or operations"],
  [["--aim"], "--aim has no effect"],
  [["--faults", "kill", "--moving-cut"], "--moving-cut has no effect"],
  [["--faults", "pause", "--brief-faults"], "--brief-faults has no effect"],
  [["--faults", "pause", "--max-down", "1"], "--max-down has no effect"],
  [["--assign-share", "0.125"], "--assign-share has no effect"],
  [["--own-keys"], "--own-keys has no effect"],
  [["--preempt", "5"], "--preempt has no effect"],
])("%j is an error, because it has no effect", (args, message) => {
  const options = parseTestArguments(["-w", "echo", "--module", "node.js", "--node-count", "2", ...args]);
  expect(() => assertOptionsTakeEffect(options, false)).toThrow(message);
});

test.each([
  [["--at", "0-2s cut n0", "--at", "0-2s lose n0->n1 n1->lin-kv"]],
  [["--at", "0-2s kill n0 n1", "--max-down", "1"]],
  [["--faults", "kill", "--aim", "--brief-faults", "--preempt", "5", "--jitter"]],
  [["--consistency-models", "linearizable"]],
])("%j takes effect", (args) => {
  const options = parseTestArguments(["-w", "g-set", "--module", "main.go", "--node-count", "2", ...args]);
  expect(() => assertOptionsTakeEffect(options)).not.toThrow();
  expect(options.notes).toEqual([]);
});

test("the command that repeats a run omits the options that would be errors", () => {
  const options = parseTestArguments("-w echo --bin node --max-down 1 --jitter --fifo".split(" "));
  expect(buildTestCommand(options, 1)).toBe(
    "glomers test -w echo --bin node --nodes n1,n2,n3,n4,n5 --fifo --seed 1",
  );
});

test.each([
  ["-w g-set --consistency-models serializable", "--consistency-models has no effect on a run of g-set"],
  ["-w g-set --topology line", "--topology has no effect on a run of g-set; it is only for broadcast"],
  ["-w kafka --max-txn-length 2", "--max-txn-length has no effect"],
  ["-w queue --key-count 2", "--key-count has no effect"],
  ["-w echo --max-writes-per-key 2", "--max-writes-per-key has no effect"],
  ["-w echo --nemesis-interval 2", "--nemesis-interval has no effect without --nemesis"],
  ["-w echo --latency-dist uniform", "--latency-dist has no effect without a --latency"],
  ["-w echo --nodes a,b --node-count 3", "--nodes has no effect with --node-count"],
])("%s is accepted, with a note", (line, note) => {
  expect(parseTestArguments(["--bin", "node", ...line.split(" ")]).notes).toEqual([
    expect.stringContaining(note),
  ]);
});

test.each([
  "-w broadcast --topology line --recovery 2 --nemesis partition --nemesis-interval 2",
  "-w kafka --key-count 2 --max-writes-per-key 2 --latency 5 --latency-dist uniform",
  "-w txn-rw-register --consistency-models read-committed --max-txn-length 2 --recovery 2",
])("%s gets no note, since each option has an effect", (line) => {
  expect(parseTestArguments(["--bin", "node", ...line.split(" ")]).notes).toEqual([]);
});

test.each(["2031-02-30", "2031-13-01", "1969-12-31", "2031-6-26", "today"])(
  "--start-date rejects %s",
  (day) => {
    expect(() => parseTestArguments(["--module", "a.js", "--start-date", day])).toThrow("Must be a day");
  },
);

test.each([
  ["", true],
  ["--no-final-phase", false],
  ["--maelstrom-compat", false],
  ["--maelstrom-compat --final-phase", true],
  ["--rate 0", false],
  ["--rate 0 --final-phase", true],
  ["--final-phase --no-final-phase", false],
])("with %j, the final phase is %s, also in the repeat command", (flags, finalPhase) => {
  const options = parseTestArguments(`-w echo --bin node ${flags}`.trim().split(" "));
  expect(options.finalPhase).toBe(finalPhase);
  expect(parseTestArguments(toTestArguments(options)).finalPhase).toBe(finalPhase);
});

import { expect, test } from "vitest";
import { parseTestArguments } from "./command-line.ts";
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

test("a scripted partition with all nodes on one side gets a note", () => {
  const readNotes = (line: string) =>
    parseTestArguments(["-w", "echo", "--bin", "node", "--node-count", "2", "--at", line]).notes;
  expect(readNotes("0-2s cut n0 n1")).toEqual([expect.stringContaining('"0-2s cut n0 n1" has no effect')]);
  expect(["0-2s cut n0", "0-2s cut n0->n1", "0-2s kill n0 n1"].flatMap(readNotes)).toEqual([]);
});

test("a scripted link to a node that does not exist gets a note, and one to a service does not", () => {
  const argv = ["-w", "echo", "--bin", "node", "--node-count", "2", "--at", "1s lose n0->n9 n1->lin-kv"];
  expect(parseTestArguments(argv).notes).toEqual([
    "there is no node n9, so the script's faults on its links have no effect",
  ]);
});

test.each([
  ["-w g-set --consistency-models linearizable", "--consistency-models has no effect on a run of g-set"],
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
  ["--final-phase --no-final-phase", false],
])("with %j, the final phase is %s, also in the repeat command", (flags, finalPhase) => {
  const options = parseTestArguments(`-w echo --bin node ${flags}`.trim().split(" "));
  expect(options.finalPhase).toBe(finalPhase);
  expect(parseTestArguments(toTestArguments(options)).finalPhase).toBe(finalPhase);
});

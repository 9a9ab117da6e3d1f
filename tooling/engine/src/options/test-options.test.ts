import { expect, test } from "vitest";
import { parseTestArguments } from "./command-line.ts";
import { testWords } from "./write-options.ts";

test.each([
  "-w broadcast --module node.js --node-count 3",
  "-w lin-kv --bin ./node --nodes a,b --concurrency 4n --rate 0.5 --time-limit 7.5 --seq-kv wrapping --maelstrom-compat",
  "-w kafka --module . --node-count 2 --concurrency 3 --latency 10 --latency-dist exponential --availability total --key-count 3",
  "-w txn-rw-register --module . --node-count 5 --nemesis partition --nemesis-interval 0.5 --faults pause,kill --loss 0.1 " +
    "--duplicate 0.2 --reorder 50 --slow n0=5,n1=7 --recovery 3 --consistency-models read-committed --max-txn-length 2",
])("%s is what its options say", (line) => {
  expect(testWords(parseTestArguments(line.split(" ")))).toEqual(line.split(" "));
});

test("a script is said line by line", () => {
  const typed = [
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
  expect(testWords(parseTestArguments(typed))).toEqual(typed);
});

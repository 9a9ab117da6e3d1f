import { parseTestArguments } from "@gossip-glomers/engine";
import { printEdn } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { getScript } from "./changes.ts";
import { withDistinctValues } from "./distinct-values.ts";

test.each([
  ["pn-counter", ["add 0", "add -3", "add 3"], ["1", "-2", "4"]],
  ["broadcast", ["broadcast 0", "broadcast 7"], ["10", "20"]],
  ["broadcast", ["broadcast 3", "broadcast 7"], ["3", "7"]],
  ["lin-kv", ["write [0 0]", "cas [0 [0 1]]"], ["[0 10]", "[0 [10 20]]"]],
  ["txn-rw-register", ["txn [[:w 0 1] [:r 1 nil] [:w 1 1]]"], ["[[:w 0 10] [:r 1 nil] [:w 1 20]]"]],
])("in %s, %j gets the values %j", (workload, operations, expected) => {
  const script = operations.flatMap((operation, index) => ["--at", `${index}s n1 ${operation}`]);
  const options = parseTestArguments(["-w", workload, "--bin", "node", ...script]);
  expect(getScript(withDistinctValues(options)).operations.map(({ value }) => printEdn(value))).toEqual(
    expected,
  );
});

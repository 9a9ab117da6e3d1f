import { identityOf } from "@gossip-glomers/checkers";
import { historyOf } from "@gossip-glomers/checkers/testing";
import { runOfHistory } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { render } from "../wording/render.ts";
import { describeKeys } from "./describe-transaction.ts";

test.each([
  ["()", "process 0 receives: key 1 is empty"],
  ["(1 2)", "process 0 receives: key 1 is [1,2]"],
])("words the EDN list %s like a vector", (list, sentence) => {
  const run = runOfHistory(historyOf(`0 invoke txn [[:r 1 nil]]\n0 ok txn [[:r 1 ${list}]]`));
  const completion = run.history.at(-1);
  const described = completion && describeKeys(run, completion, new Set([identityOf(1)]));
  expect(described && render(described)).toBe(sentence);
});

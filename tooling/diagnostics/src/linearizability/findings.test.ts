/** What Maelstrom is silent about in a run of lin-kv that is valid. */

import { runOfHistory } from "@gossip-glomers/checkers";
import { historyOf } from "@gossip-glomers/checkers/testing";
import { keyword } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { checkLinearizableByKey } from "../../test/checkers-with-findings.ts";

/** 1 is written to key 7, and then a read of `key` finds nothing. */
function findingsWhere(key: number) {
  const history = historyOf(`
    0 invoke write [7 1]
    0 ok     write [7 1]
    1 invoke read  [${key} nil]
    1 fail   read  [${key} nil]`);
  const run = history.map((operation) =>
    operation.type === "fail" ? { ...operation, error: [keyword("key-does-not-exist"), "none"] } : operation,
  );
  return checkLinearizableByKey(runOfHistory(run), { maelstromCompat: true });
}

test("a key that was written and is not found gets a warning under Maelstrom's verdict", () => {
  const { valid, findings } = findingsWhere(7);
  expect(valid).toBe(true);
  expect(findings).toMatchObject([
    { severity: "warning", story: { headline: "process 1 did not find key 7, which had been written." } },
  ]);
  expect(findingsWhere(8).findings).toEqual([]);
});

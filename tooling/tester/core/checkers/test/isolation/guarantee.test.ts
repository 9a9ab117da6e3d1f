import { expect, test } from "vitest";
import { precedes } from "../../src/transactions/isolation/guarantee.ts";
import type { Transaction } from "../../src/transactions/transaction.ts";

function createTransaction(id: number, invokedAt: number, completedAt: number): Transaction {
  const operation = { time: 0, process: id, f: "txn", value: [] };
  return {
    id,
    process: id,
    status: "ok",
    invocation: { ...operation, type: "invoke", index: invokedAt },
    completion: { ...operation, type: "ok", index: completedAt },
    steps: [],
    requestedSteps: [],
  };
}

test("in real time, a transaction precedes only those that begin after it has ended", () => {
  const first = createTransaction(0, 0, 2);
  expect(precedes("realtime", first, createTransaction(1, 3, 4))).toBe(true);
  expect(precedes("realtime", first, createTransaction(1, 1, 3))).toBe(false);
});

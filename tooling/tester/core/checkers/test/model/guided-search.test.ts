import { type Operation, runOfHistory } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { checkSpecification } from "../../src/model/check-specification.ts";
import { createGuidedSearch } from "../../src/model/guided-search.ts";
import { partitionCalls } from "../../src/model/partitions.ts";
import { recordCalls } from "../../src/model/recorded-operations.ts";
import { historyOf } from "../script-lines.ts";
import { TEST_OBJECTS, type TestObject } from "./models.ts";
import { simulateObject } from "./simulated-object.ts";

/** The test's queue, whose clients enqueue so many different characters that few occur twice. */
const QUEUE: TestObject = {
  ...TEST_OBJECTS.queue,
  requests: Array.from({ length: 20_000 }, (_, id) =>
    id % 5 < 2 ? { f: "enqueue", input: String.fromCharCode(0x100 + id) } : { f: "dequeue", input: null },
  ),
};

function check(history: readonly Operation[]) {
  return checkSpecification(runOfHistory(history), { model: QUEUE.model }, { configurations: 200_000 }).valid;
}

test("twelve concurrent enqueues that come out in reverse are valid", () => {
  const values = [..."abcdefghijkl"];
  const lines = [
    ...values.map((value, process) => `${process} invoke enqueue "${value}"`),
    ...values.map((value, process) => `${process} ok enqueue "${value}"`),
    ...values.toReversed().map((value) => `0 invoke dequeue nil\n0 ok dequeue "${value}"`),
  ];
  expect(check(historyOf(lines.join("\n")))).toBe(true);
});

test.each([1, 2, 3])("a correct queue with ten busy clients is valid, with seed %d", (seed) => {
  expect(
    check(simulateObject(QUEUE, { seed, operations: 200, clients: 10, infoRate: 0, faultRate: 0 })),
  ).toBe(true);
});

test("the guided search finds an order only where there is one", () => {
  const counts = { found: 0, invalid: 0 };
  for (let seed = 0; seed < 300; seed++) {
    const history = simulateObject(QUEUE, {
      seed,
      operations: 8,
      clients: 3,
      infoRate: 0.15,
      faultRate: 0.3,
    });
    const [partition] = partitionCalls(recordCalls(history), QUEUE.model);
    const status = createGuidedSearch(QUEUE.model, partition?.entries ?? [])?.run(10_000);
    // This check never falls back to the guided search, because so small a history uses little of the budget.
    const { valid } = checkSpecification(runOfHistory(history), { model: QUEUE.model });
    if (status === "reached-goal") expect(valid, `seed ${seed}`).toBe(true);
    if (status === "reached-goal") counts.found++;
    if (status !== undefined && valid === false) counts.invalid++;
  }
  expect(Math.min(counts.found, counts.invalid)).toBeGreaterThan(20);
});

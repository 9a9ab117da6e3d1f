import { type Datum, keyword, type Operation, runOfHistory } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { checkDelivery, checkEmptyDequeues, DELIVERY_GUARANTEES } from "../../src/queue/delivery.ts";
import { MalformedOperationError } from "../../src/run/malformed-operation.ts";
import { historyOf } from "../script-lines.ts";

type Outcome = "ok" | "fail" | "info";
type Step = readonly [f: string, value: Datum, outcome: Outcome];

/** Each call ends before the next begins. */
function toRun(steps: readonly Step[]) {
  const history = steps.flatMap(([f, value, type], process): Operation[] => [
    { index: 2 * process, time: 0, process, f, type: "invoke", value: f === "enqueue" ? value : null },
    { index: 2 * process + 1, time: 0, process, f, type, value },
  ]);
  return runOfHistory(history);
}

const enqueue = (value: Datum, outcome: Outcome = "ok"): Step => ["enqueue", value, outcome];
const dequeue = (value: Datum, outcome: Outcome = "ok"): Step => ["dequeue", value, outcome];
const drain = (values: Datum, outcome: Outcome = "ok"): Step => ["drain", values, outcome];
const exhausted = dequeue(keyword("exhausted"), "fail");

test.each<[string, readonly Step[], boolean | "unknown", boolean]>([
  ["another order", [enqueue(1), enqueue(2), drain([2, 1])], true, true],
  ["several drains", [enqueue(1), enqueue(2), drain([2]), drain(new Set([1])), drain(null)], true, true],
  ["a recovered element", [enqueue(1, "info"), enqueue(2, "info"), drain([2])], true, true],
  ["a value that went in and came out twice", [enqueue(1), enqueue(1), drain([1, 1])], true, true],
  ["a lost element", [enqueue(1), enqueue(2), drain([2])], false, true],
  ["one of two equal elements lost", [enqueue(1), enqueue(1), drain([1])], false, true],
  ["an element left over, without a drain", [enqueue(1)], false, true],
  ["an element enqueued after the drain", [drain([]), enqueue(1)], "unknown", true],
  ["a drain that timed out", [enqueue(1), drain(null, "info"), drain([])], "unknown", true],
  ["a drain that failed", [enqueue(1), drain(null, "fail")], "unknown", true],
  ["a duplicate", [enqueue(1), dequeue(1), drain([1])], true, false],
  ["a duplicate before the second enqueue", [enqueue(1), dequeue(1), dequeue(1), enqueue(1)], true, false],
  ["an element from nowhere", [enqueue(1), drain([1, "1"])], false, false],
  ["an element before its enqueue", [dequeue(1), enqueue(1)], false, false],
  ["an element whose enqueue failed", [enqueue(1, "fail"), drain([1])], false, false],
])("with %s, the two guarantees get their verdicts", (_, steps, atLeastOnce, atMostOnce) => {
  expect(checkDelivery(toRun(steps), ["at-least-once"]).valid).toBe(atLeastOnce);
  expect(checkDelivery(toRun(steps), ["at-most-once"]).valid).toBe(atMostOnce);
});

test("a drain must return a list", () => {
  expect(() => checkDelivery(toRun([drain(3)]), DELIVERY_GUARANTEES)).toThrow(MalformedOperationError);
});

describe("an empty dequeue", () => {
  test("shows that an earlier element is lost", () => {
    const { result } = checkEmptyDequeues(toRun([enqueue(1), enqueue(2), dequeue(1), exhausted, enqueue(3)]));
    expect(result.lost).toEqual([2]);
  });

  test("shows nothing if a dequeue of unknown outcome may have taken it", () => {
    expect(checkEmptyDequeues(toRun([enqueue(1), dequeue(null, "info"), exhausted])).valid).toBe(true);
  });

  test("is not a dequeue that failed for another reason", () => {
    expect(checkEmptyDequeues(toRun([enqueue(1), dequeue(keyword("timeout"), "fail")])).valid).toBe(true);
  });
});

test("a correct queue passes, and fails if its drain drops an element that was acknowledged once", async () => {
  const request = fc.record({ isEnqueue: fc.boolean(), value: fc.nat(4), hasTimedOut: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(request), (requests) => {
      const waiting: number[] = [];
      const steps = requests.map(({ isEnqueue, value, hasTimedOut }): Step => {
        if (!isEnqueue) return waiting.length === 0 ? exhausted : dequeue(waiting.shift() ?? null);
        waiting.push(value);
        return enqueue(value, hasTimedOut ? "info" : "ok");
      });
      expect(checkEmptyDequeues(toRun(steps)).valid).toBe(true);
      expect(checkDelivery(toRun([...steps, drain(waiting)]), DELIVERY_GUARANTEES).valid).toBe(true);
      const lossy = checkDelivery(toRun([...steps, enqueue(9), drain(waiting)]), DELIVERY_GUARANTEES);
      expect(lossy.result.lost).toEqual([9]);
    }),
  );
});

describe("calls that overlap", () => {
  const judge = (lines: string) => checkDelivery(runOfHistory(historyOf(lines)), DELIVERY_GUARANTEES).valid;

  test("a dequeue may return an element that was enqueued while it waited", () => {
    expect(judge("1 invoke dequeue\n0 invoke enqueue 7\n0 ok enqueue 7\n1 ok dequeue 7")).toBe(true);
  });

  test("an element may come out before its enqueue is acknowledged", () => {
    expect(judge("0 invoke enqueue 7\n1 invoke dequeue\n1 ok dequeue 7\n0 ok enqueue 7")).toBe(true);
  });

  test.each([
    ["during the enqueue", "0 invoke enqueue 7\n1 invoke drain\n1 ok drain []\n0 ok enqueue 7"],
    ["around the enqueue", "1 invoke drain\n0 invoke enqueue 7\n0 ok enqueue 7\n1 ok drain []"],
  ])("an empty drain %s does not show that the element is lost", (_, lines) => {
    expect(judge(lines)).toBe("unknown");
  });

  test("a dequeue that waits may take the second of two equal elements", () => {
    const lines = `
      0 invoke enqueue 7
      0 ok     enqueue 7
      1 invoke dequeue
      2 invoke dequeue
      2 ok     dequeue 7
      0 invoke enqueue 7
      0 ok     enqueue 7
      1 ok     dequeue 7`;
    expect(judge(lines)).toBe(true);
  });

  test("an element is lost although a slow enqueue of the same value is still under way", () => {
    const lines = `
      0 invoke enqueue 7
      1 invoke enqueue 7
      1 ok     enqueue 7
      2 invoke drain
      2 ok     drain []
      0 ok     enqueue 7`;
    expect(judge(lines)).toBe(false);
  });

  test("a correct queue is never accused, however early its calls begin and however late they end", async () => {
    const request = fc.record({
      f: fc.constantFrom("enqueue", "enqueue", "dequeue", "drain"),
      value: fc.nat(2),
      lead: fc.nat(4),
      lag: fc.nat(4),
    });
    await fc.assert(
      fc.property(fc.array(request), (requests) => {
        const waiting: number[] = [];
        const operations: Omit<Operation, "index">[] = [];
        // Each call takes effect at the time that is its position in the list.
        for (const [process, { f, value, lead, lag }] of requests.entries()) {
          const invocation = { process, f, value: f === "enqueue" ? value : null };
          const [, result, type] = perform(waiting, f, value);
          operations.push({ ...invocation, type: "invoke", time: process - lead - 0.25 });
          operations.push({ ...invocation, type, value: result, time: process + lag + 0.25 });
        }
        operations.sort((a, b) => a.time - b.time);
        const run = runOfHistory(operations.map((operation, index) => ({ ...operation, index })));
        const hasDrain = requests.some(({ f }) => f === "drain");
        expect(checkEmptyDequeues(run).valid).toBe(true);
        expect(checkDelivery(run, hasDrain ? DELIVERY_GUARANTEES : ["at-most-once"]).valid).not.toBe(false);
      }),
      { numRuns: 500 },
    );
  });
});

/** Applies a request to a correct queue. */
function perform(waiting: number[], f: string, value: number): Step {
  if (f === "drain") return drain(waiting.splice(0));
  if (f === "dequeue") return waiting.length === 0 ? exhausted : dequeue(waiting.shift() ?? null);
  waiting.push(value);
  return enqueue(value);
}

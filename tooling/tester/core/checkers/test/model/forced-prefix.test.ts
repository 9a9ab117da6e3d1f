import { type Operation, runOfHistory } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { checkSpecification } from "../../src/model/check-specification.ts";
import type { Json, Model } from "../../src/model/model.ts";

/** Printing every state of a queue this long would take more than the search's budget. */
const LENGTH = 5000;

const queue: Model<readonly Json[]> = {
  initial: [],
  step(values, { f, input }) {
    if (f === "dequeue") return { state: values.slice(1), output: values[0] ?? null };
    const enqueued = { state: values.concat([input]) };
    // An offer may also be dropped.
    return f === "offer" ? [{}, enqueued] : enqueued;
  },
};

type Event = Pick<Operation, "type" | "process" | "f" | "value">;

function call(f: string, value: number, process = 0): [Event, Event] {
  return [
    { type: "invoke", process, f, value: f === "dequeue" ? null : value },
    { type: "ok", process, f, value },
  ];
}

function callEach(f: string, values: readonly number[]): Event[] {
  return values.flatMap((value) => call(f, value));
}

function check(events: readonly Event[]) {
  const history = events.map((event, index) => ({ ...event, index, time: index }));
  const [key] = checkSpecification(runOfHistory(history), { model: queue }).analysis.keys;
  return key ?? expect.unreachable();
}

const values = Array.from({ length: LENGTH }, (_, value) => value);

test("a long history of one client is valid, within a small part of the budget", () => {
  const { valid, steps } = check([...callEach("enqueue", values), ...callEach("dequeue", values)]);
  expect(valid).toBe(true);
  expect(steps).toBeLessThan(10 * LENGTH);
});

test("a late mistake is found, and the report counts the skipped operations", () => {
  const dequeued = values.toSpliced(LENGTH - 10, 1);
  const { valid, counterexample } = check([...callEach("enqueue", values), ...callEach("dequeue", dequeued)]);
  const { deadEnd, witness, assumedCount } = counterexample?.() ?? expect.unreachable();
  const earlierCount = 2 * LENGTH - 10;
  expect(valid).toBe(false);
  expect(deadEnd.blocked.invocation.index).toBe(2 * earlierCount);
  expect(deadEnd.omittedCount + deadEnd.linearization.length).toBe(earlierCount);
  expect(assumedCount).toBeGreaterThan(earlierCount - 100);
  expect(witness.at(-1)).toEqual(deadEnd.blocked);
});

const [firstInvocation, firstCompletion] = call("enqueue", -1, 1);

test.each<[string, readonly Event[], readonly number[]]>([
  ["operations overlap", [firstInvocation, ...call("enqueue", -2), firstCompletion], [-2, -1]],
  ["an outcome is unknown", [firstInvocation, { ...firstCompletion, type: "info" }], []],
  ["the model has a choice", call("offer", -1), [-1]],
])("the search still tries each order once %s", (_, events, kept) => {
  const before = values.slice(0, 1000);
  const after = values.slice(1000, 1200);
  const history = [
    ...callEach("enqueue", before),
    ...callEach("dequeue", before),
    ...events,
    ...callEach("enqueue", after),
    ...callEach("dequeue", [...kept, ...after]),
  ];
  expect(check(history).valid).toBe(true);
});

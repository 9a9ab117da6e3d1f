import {
  type Datum,
  keyword,
  type Operation,
  type OperationType,
  type Run,
  runOfHistory,
} from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkSpecification } from "../../src/model/check-specification.ts";
import type { Json, Model, Specification } from "../../src/model/model.ts";
import { ModelError } from "../../src/model/model-error.ts";
import { judge } from "../../src/results/judge.ts";
import { MalformedOperationError } from "../../src/run/malformed-operation.ts";
import { historyOf } from "../script-lines.ts";
import { TEST_OBJECTS } from "./models.ts";
import { simulateObject } from "./simulated-object.ts";

type Line = readonly [f: string, input: Datum, type: OperationType, result?: Datum];

/** Builds a run whose operations do not overlap. For a failed operation, `result` is the error. */
function sequential(...lines: readonly Line[]): Run {
  const history = lines.flatMap(([f, input, type, result = null], process): Operation[] => {
    const invocation: Operation = { index: 2 * process, time: 0, type: "invoke", process, f, value: input };
    const outcome = type === "fail" ? { error: result } : { value: result };
    return [invocation, { ...invocation, index: 2 * process + 1, type, ...outcome }];
  });
  return runOfHistory(history);
}

const register: Model<Json> = {
  initial: null,
  isReadOnly: ({ f }) => f === "read",
  step: (state, { f, input }) => (f === "read" ? { output: state } : { state: input }),
};

describe("a model", () => {
  test("takes only the errors that it lists as observations", () => {
    const { model } = TEST_OBJECTS.lock;
    const failing = (error: string) => sequential(["acquire", "a", "fail", [keyword(error), "text"]]);
    expect(checkSpecification(failing("held"), { model }).valid).toBe(false);
    expect(checkSpecification(failing("net-timeout"), { model }).valid).toBe(true);
  });

  test("starts each key from the initial state", () => {
    const model: Model = { ...TEST_OBJECTS.lock.model, key: ({ input }) => input };
    const run = sequential(["acquire", "a", "ok"], ["acquire", "b", "ok"], ["acquire", "b", "ok"]);
    expect(checkSpecification(run, { model }).analysis.keys).toMatchObject([
      { key: '"a"', valid: true },
      { key: '"b"', valid: false },
    ]);
  });

  test("may inspect the output when it cannot list all results", () => {
    const model: Model<number> = {
      initial: 0,
      step(last, { output }) {
        if (output === undefined) return {};
        return Number(output) > last ? { state: Number(output) } : [];
      },
    };
    const tokens = (last: number) =>
      sequential(["next", null, "ok", 5], ["next", null, "info"], ["next", null, "ok", last]);
    expect(checkSpecification(tokens(9), { model }).valid).toBe(true);
    expect(checkSpecification(tokens(5), { model }).valid).toBe(false);
  });

  test("compares outputs by content, and keeps integers beyond 2^53 apart", () => {
    const check = (written: Datum, read: Datum) =>
      checkSpecification(sequential(["write", written, "ok"], ["read", null, "ok", read]), {
        model: register,
      }).valid;
    expect(check({ a: 1, b: [2] }, { b: [2], a: 1 })).toBe(true);
    expect(check({ a: 1 }, { a: 1, b: 2 })).toBe(false);
    expect(check([1], [1, 2])).toBe(false);
    expect(check([1], "[1]")).toBe(false);
    expect(check(2n ** 60n, 2n ** 60n + 1n)).toBe(false);
  });

  test("keeps states apart by its fingerprint, which must be a string or a number", () => {
    const run = sequential(["write", 1, "ok"], ["write", 2, "ok"], ["read", null, "ok", 2]);
    const checkWith = (fingerprint: (state: Json) => string) =>
      checkSpecification(run, { model: { ...register, fingerprint } }).valid;
    expect(checkWith(String)).toBe(true);
    expect(checkWith(() => "the same")).toBe(false);
    expect(() => checkWith(() => JSON.parse("{}"))).toThrow(/instead of a string or a number/);
  });

  test("rejects a history that its parse does not accept", () => {
    const model: Model = { ...register, parse: () => ({ expected: "a number" }) };
    expect(() => checkSpecification(sequential(["write", "x", "ok"]), { model })).toThrow(
      MalformedOperationError,
    );
  });
});

describe("an invalid history", () => {
  test("is described by the order so far, the states, and what the model allows", () => {
    const run = sequential(
      ["write", 1, "ok", 1],
      ["write", 2, "ok", 2],
      ["read", null, "ok", 2],
      ["write", 3, "info"],
      ["read", null, "ok", 1],
    );
    const [result] = checkSpecification(run, { model: register }).analysis.keys;
    expect(result?.deadEnd).toMatchObject({
      blocked: { text: "read()", outcome: { type: "ok", output: "1" } },
      states: [
        { state: "2", allowed: [{ type: "ok", output: "2" }] },
        { state: "3", allowed: [{ type: "ok", output: "3" }] },
      ],
      linearization: [
        { text: "write(1)", outcome: { output: null }, stateAfter: "1", hasChangedState: true },
        { text: "write(2)", stateAfter: "2", hasChangedState: true },
        { text: "read()", stateAfter: "2", hasChangedState: false },
      ],
      unplaced: [{ text: "write(3)", outcome: { type: "info" } }],
    });
    expect(result?.counterexample?.().witness.map(({ text }) => text)).toEqual(["write(2)", "read()"]);
  });

  test("has a witness that says how many operations it assumes, if they give too many states", () => {
    const enqueues = Array.from({ length: 30 }, (_, value): Line => ["enqueue", value, "ok"]);
    const run = sequential(...enqueues, ["dequeue", null, "ok", 99]);
    const [result] = checkSpecification(run, { model: TEST_OBJECTS.queue.model }).analysis.keys;
    expect(result?.counterexample?.()).toMatchObject({ witness: [{ text: "dequeue()" }], assumedCount: 20 });
  });
});

describe("the search", () => {
  const { queue, lock } = TEST_OBJECTS;
  const timeouts = Array.from({ length: 12 }, (_, value): Line => ["enqueue", value, "info"]);
  const hard = sequential(...timeouts, ["dequeue", null, "ok", 99]);

  test("is unknown when its budget runs out, and says where it was", () => {
    const { valid, analysis } = checkSpecification(hard, { model: queue.model }, { configurations: 2000 });
    expect(valid).toBe("unknown");
    expect(analysis.keys[0]?.steps).toBeLessThan(2100);
    expect(analysis.keys[0]?.deadEnd?.blocked.text).toBe("dequeue()");
  });

  test("is quick without the indeterminate operations that the model can ignore", () => {
    const model: Model = { ...queue.model, canIgnore: () => true };
    expect(checkSpecification(hard, { model }, { configurations: 10 }).valid).toBe(false);
  });

  test("reports its progress, and stops when the monitor says so", () => {
    const progress: number[] = [];
    const monitor = {
      onProgress: ({ steps }: { steps: number }) => progress.push(steps),
      aborted: () => progress.length === 3,
    };
    expect(checkSpecification(hard, { model: queue.model }, { monitor }).valid).toBe("unknown");
    expect(progress).toHaveLength(3);
  });

  test("refutes an easy key without finishing a hard one", () => {
    const model: Model = { ...queue.model, key: ({ f }) => f === "other" };
    const run = sequential(...timeouts, ["dequeue", null, "ok", 99], ["other", null, "ok", 99]);
    const { valid, analysis } = checkSpecification(run, { model });
    expect(valid).toBe(false);
    expect(analysis.keys[0]?.steps).toBeLessThan(1000);
  });

  test("needs few steps for a long valid history with many indeterminate operations", () => {
    const history = simulateObject(lock, {
      seed: 1,
      operations: 2000,
      clients: 5,
      infoRate: 0.1,
      faultRate: 0,
    });
    const options = { configurations: 200_000 };
    expect(checkSpecification(runOfHistory(history), { model: lock.model }, options).valid).toBe(true);
  });
});

describe("a mistake of the specification makes the verdict unknown, and is not an anomaly", () => {
  const run = sequential(["write", [1], "ok"], ["write", [2], "ok"], ["read", null, "ok", 7]);

  function errorOf(specification: Specification): ModelError {
    const options = { availability: null, maelstromCompat: false };
    const { valid, parts } = judge(run, () => checkSpecification(run, specification), options);
    const analysis = parts.get("workload")?.analysis;
    expect(valid).toBe("unknown");
    if (analysis?.kind !== "model-error") throw new Error("expected a model error");
    return analysis.error;
  }

  /** Builds a model without type checks, as a JavaScript user could. */
  function untyped(initial: unknown, step: (state: never) => unknown): Specification {
    return { model: Object.assign({ ...register }, { initial, step, isReadOnly: () => false }) };
  }

  test("a step that throws keeps its error as the cause", () => {
    const thrown = new RangeError("oops");
    const error = errorOf(
      untyped(0, () => {
        throw thrown;
      }),
    );
    expect(error).toBeInstanceOf(ModelError);
    expect(error).toMatchObject({ part: "step", cause: thrown, operation: { index: 0 } });
  });

  test.each<[string, unknown, (state: never) => unknown]>([
    ["an array", { items: [] }, (state: { items: number[] }) => state.items.push(1)],
    ["an object", { count: 0 }, (state: { count: number }) => state.count++],
    ["a Map", new Map(), (state: Map<number, number>) => state.set(1, 1)],
    ["a Set", [new Set()], (state: Set<number>[]) => state[0]?.add(1)],
  ])("a step that mutates %s fails at its own line", (_, initial, step) => {
    const { cause } = errorOf(untyped(initial, step));
    expect(cause instanceof TypeError && cause.stack).toContain("check-specification.test.ts");
  });

  test.each<[string, () => unknown, string]>([
    ["nothing", () => undefined, "returned undefined instead of { state, output }"],
    ["a bare state", () => ({ owner: 1 }), "returned {owner: 1} instead of"],
    ["a promise", async () => ({}), "returned an instance of Promise"],
    ["an unlisted error", () => ({ error: "held" }), 'the error "held", which `errors` does not list'],
    ["an output that is not JSON", () => ({ output: new Set() }), "an output that is not JSON"],
    ["a state without visible content", () => ({ state: new Date(0) }), "an instance of Date"],
  ])("a step that returns %s is named", (_, step, message) => {
    expect(errorOf(untyped(0, step)).message).toContain(message);
  });

  test("a step that keeps its state outside is found to be impure", () => {
    let count = 0;
    expect(errorOf(untyped(0, () => ({ state: ++count, output: null }))).message).toContain("not pure");
  });

  test("an update that is declared read-only is found", () => {
    expect(errorOf({ model: { ...register, isReadOnly: () => true } }).message).toContain(
      "changed the state",
    );
  });

  test("an invariant that names an operation outside the history is rejected", () => {
    const invariant = () => [{ message: "no", operations: [{ invokedAt: 99 }] }];
    expect(errorOf({ invariant }).message).toContain("not an operation of the history");
  });
});

test("an invariant sees every outcome, and its violations name their operations", () => {
  const run = sequential(["add", 1, "info"], ["add", 2, "fail", keyword("abort")], ["read", null, "ok", 2]);
  const { valid, analysis } = checkSpecification(run, {
    *invariant(history) {
      const message = history.map(({ type, error, completedAt }) => `${type} ${error} ${completedAt}`).join();
      yield { message, operations: history.slice(1) };
    },
  });
  expect(valid).toBe(false);
  expect(analysis.violations).toMatchObject([
    {
      message: "info undefined Infinity,fail abort 3,ok undefined 5",
      calls: [{ text: "add(2)" }, { text: "read()" }],
    },
  ]);
});

test("the search returns to a read that it has missed without trying every order of the later updates", () => {
  const history: Operation[] = [];
  function record(type: OperationType, process: number, f: string, value: Datum): void {
    history.push({ index: history.length, time: 0, type, process, f, value });
  }
  // The search first tries "a" before "b", but the slow read requires "b" first. Nine concurrent appends
  // follow, with 9! possible orders.
  const overlapping = [..."cdefghijk"];
  record("invoke", 100, "get", null);
  record("invoke", 101, "append", "a");
  record("invoke", 102, "append", "b");
  record("ok", 101, "append", null);
  record("ok", 102, "append", null);
  for (const [process, text] of overlapping.entries()) record("invoke", process, "append", text);
  for (const process of overlapping.keys()) record("ok", process, "append", null);
  record("ok", 100, "get", "b");

  const { leadsTo: _, ...model } = TEST_OBJECTS.log.model;
  expect(checkSpecification(runOfHistory(history), { model }, { configurations: 100_000 }).valid).toBe(true);
});

test.each([
  ["true", /instead of a list of violations/],
  ['["wrong"]', /instead of \{ message, operations \}/],
])("an invariant that returns %s is a mistake of the specification", (json, problem) => {
  const run = sequential(["write", 1, "ok"]);
  expect(() => checkSpecification(run, { invariant: () => JSON.parse(json) })).toThrow(problem);
});

describe("calls that overlap", () => {
  test.each(["abc", "bac"])(
    "the order of appends may show only in a read of %s that ends after another",
    (text) => {
      const model: Model<string> = {
        initial: "",
        isReadOnly: ({ f }) => f === "read",
        leadsTo: (state, { output }) => String(output).startsWith(state),
        step(state, { f, input }) {
          if (f === "read") return { output: state };
          return { state: f === "append" ? `${state}${input}` : String(input) };
        },
      };
      const history = historyOf(`
      0 invoke append "a"
      1 invoke append "b"
      0 ok     append "a"
      1 ok     append "b"
      2 invoke read nil
      3 invoke read nil
      0 invoke append "c"
      0 ok     append "c"
      0 invoke write "z"
      0 ok     write "z"
      2 ok     read "z"
      3 ok     read "${text}"`);
      expect(checkSpecification(runOfHistory(history), { model }).valid).toBe(true);
    },
  );

  test("a correct error reply is not suspected of a later wrong result", () => {
    const run = sequential(
      ["dequeue", null, "fail", [keyword("empty"), "text"]],
      ["enqueue", 1, "ok"],
      ["enqueue", 2, "ok"],
      ["dequeue", null, "ok", 2],
    );
    const model: Model<readonly Json[]> = {
      initial: [],
      errors: ["empty"],
      step(items, { f, input }) {
        if (f === "enqueue") return { state: [...items, input] };
        return items.length === 0 ? { error: "empty" } : { state: items.slice(1), output: items[0] ?? null };
      },
    };
    const [result] = checkSpecification(run, { model }).analysis.keys;
    expect(result?.counterexample?.().suspectFailures).toEqual([]);
  });

  test("a write is suspected of a wrong read although it fails only after that read", () => {
    const history = historyOf("0 invoke write 1\n1 invoke read nil\n1 ok read 1\n0 fail write 1");
    const [result] = checkSpecification(runOfHistory(history), { model: register }).analysis.keys;
    expect(result?.counterexample?.().suspectFailures).toMatchObject([{ text: "write(1)" }]);
  });
});

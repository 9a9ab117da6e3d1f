import { phrase, render } from "@gossip-glomers/diagnostics";
import type { Files } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { readSettings } from "./check-config.ts";
import { checkRun } from "./check-run.ts";
import { type CheckSettings, NO_OVERRIDES } from "./check-settings.ts";
import type { CheckedRun } from "./checked-run.ts";

function check(
  workload: string,
  calls: readonly string[],
  overrides: Partial<CheckSettings> = {},
): CheckedRun {
  const files: Files = {
    read: () => new TextEncoder().encode(calls.join("\n")),
    isFile: (path) => path === "history.edn",
    list: () => null,
  };
  return checkRun("history.edn", { ...NO_OVERRIDES, workload, ...overrides }, files);
}

function line(process: number, type: string, f: string, value: string): string {
  return `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}`;
}

function call(f: string, invoked: string, completed = invoked, type = "ok"): string {
  return `${line(0, "invoke", f, invoked)}\n${line(0, type, f, completed)}`;
}

const read = (value: string): string => call("read", "nil", value);

function listSummaries({ findings }: CheckedRun): readonly string[] {
  return findings.map(({ summary }) => summary);
}

/** Returns the operations that the first story marks as wrong. */
function listMarked({ findings }: CheckedRun): readonly (number | undefined)[] {
  return (findings[0]?.story.steps ?? []).filter(({ isWrong }) => isWrong).map(({ operation }) => operation);
}

describe("a bank", () => {
  const transfer = call("transfer", "{:from 0, :to 1, :amount 4}");

  test.each([
    ["first", [transfer, read("{0 36, 1 0}"), read("{0 36, 1 4}"), read("{0 36, 1 4}")], 3],
    ["second", [transfer, read("{0 36, 1 4}"), read("{0 36, 1 0}"), read("{0 36, 1 4}")], 5],
    ["later of two", [transfer, read("{0 36, 1 4}"), read("{0 36, 1 0}")], 5],
  ])("accuses only the read that differs from the rest: the %s", (_, calls, wrongRead) => {
    const checked = check("bank", calls);
    expect(checked.findings[0]?.summary).toBe("The balances add up to 36, not 40.");
    expect(listMarked(checked)).toEqual([wrongRead]);
  });

  test("trusts a read before the first transfer more than any majority", () => {
    const checked = check("bank", [read("[40 0]"), transfer, read("[36 0]"), read("[36 0]")]);
    expect(checked.findings[0]?.story).toMatchObject({
      headline: "The balances add up to 36, not 40.",
      count: 2,
    });
  });

  test("takes no total from a read without all its balances", () => {
    const checked = check("bank", [read("{}"), read("[36 nil]"), transfer, read("[36 4]")]);
    expect(checked.findings.at(-1)?.phrases.summary[0]).toMatchObject({
      id: "assumed-total",
      params: { total: 40 },
    });
  });

  test("states the assumed total of a valid history, and fails it if another is given", () => {
    const calls = [transfer, read("[36 0]")];
    expect(check("bank", calls).valid).toBe(true);
    expect(check("bank", calls).findings.map(({ phrases }) => phrases.summary)).toMatchObject([
      [{ id: "assumed-total", params: { total: 36 } }, { id: "advice-set-total" }],
    ]);
    expect(listSummaries(check("bank", calls, { total: 40 }))).toEqual([
      "The balances add up to 36, not 40.",
    ]);
    expect(check("bank", calls, { total: 36 })).toMatchObject({ valid: true, findings: [] });
  });

  test("forbids overdrafts", () => {
    expect(check("bank", [read("[20 10]"), read("[-1 31]")]).valid).toBe(false);
  });

  test("may name its accounts", () => {
    const refused = call("transfer", "{:from :ann, :to :bob, :amount 9}", "[:negative :ann -4]", "fail");
    const checked = check("bank", [refused, read("{:ann 5, :bob 5}"), read("{:ann 5, :bob 4}")], {
      total: 10,
    });
    expect(checked.findings.map(({ kind }) => kind)).toEqual(["invariant-violated", "never-ok"]);
  });
});

describe("a queue", () => {
  const enqueues = [call("enqueue", ":a"), call("enqueue", ":b")];
  const dequeue = (value: string): string => call("dequeue", "nil", value);
  const drain = (values: string): string => call("drain", "nil", values);

  test.each([
    ["a drain", [drain("[:a]")]],
    ["a dequeue that is exhausted", [dequeue(":a"), call("dequeue", "nil", ":exhausted", "fail")]],
    ["a dequeue with the error empty", [dequeue(":a"), call("dequeue", "nil", "nil, :error :empty", "fail")]],
  ])("names the element that is lost before %s", (_, calls) => {
    const checked = check("queue", [...enqueues, ...calls]);
    expect(checked.valid).toBe(false);
    expect(checked.findings[0]?.phrases.summary[0]).toEqual(phrase("queue-element-lost", { value: ":b" }));
  });

  test("must not be exhausted while it has an element that comes out later", () => {
    const calls = [...enqueues, call("dequeue", "nil", ":exhausted", "fail"), dequeue(":a"), dequeue(":b")];
    expect(check("queue", calls).valid).toBe(false);
  });

  test("with a drain may repeat and reorder, which the report says, unless the options forbid it", () => {
    const calls = [...enqueues, drain("[:b :a :b]")];
    expect(check("queue", calls).valid).toBe(true);
    expect(listSummaries(check("queue", calls))).toEqual([expect.stringContaining("total-queue")]);
    const strict = check("queue", calls, { consistencyModels: ["at-least-once", "at-most-once"] });
    const duplicate = phrase("queue-element-unexpected", { value: ":b", reason: "duplicate-delivery" });
    expect(listSummaries(strict)).toEqual([expect.stringContaining(render(duplicate))]);
  });

  test("without a drain is first in, first out, and the report names the option that allows another order", () => {
    const calls = [...enqueues, dequeue(":b"), dequeue(":a")];
    expect(check("queue", calls).valid).toBe(false);
    expect(listSummaries(check("queue", calls)).at(-1)).toContain("--consistency-models at-least-once");
    expect(check("queue", calls, { consistencyModels: ["at-least-once"] }).valid).toBe(true);
    expect(check("queue", calls, { consistencyModels: ["at-least-once", "linearizable"] }).valid).toBe(false);
  });

  test("is unknown if an element went in after the drain, and the report says why", () => {
    const checked = check("queue", [drain("[]"), call("enqueue", "1")]);
    expect(checked.valid).toBe("unknown");
    expect(checked.findings[0]?.phrases.summary).toContainEqual(phrase("advice-drain-last"));
  });
});

describe("a stale read", () => {
  const linearizable = { consistencyModels: ["linearizable"] };

  test("of a set is mentioned, and is invalid if the set must be linearizable", () => {
    const calls = [call("add", "7"), read("#{}"), read("#{7}")];
    expect(check("g-set", calls).valid).toBe(true);
    expect(listSummaries(check("g-set", calls))).toEqual([expect.stringContaining("linearizable")]);
    const checked = check("g-set", calls, linearizable);
    expect(checked.valid).toBe(false);
    expect(listMarked(checked)).toEqual([3]);
  });

  test("is not one that overlaps the add", () => {
    const calls = [
      line(1, "invoke", "read", "nil"),
      call("add", "7"),
      line(1, "ok", "read", "[]"),
      read("[7]"),
    ];
    expect(check("g-set", calls, linearizable)).toMatchObject({ valid: true, findings: [] });
  });

  test("does not call an add acknowledged that timed out", () => {
    const calls = [call("add", "7", "7", "info"), read("[7]"), read("[]"), read("[7]")];
    const [finding] = check("g-set", calls, linearizable).findings;
    expect(finding?.phrases.summary).toEqual([
      phrase("stale-set-read", { value: "7", isAcknowledged: false }),
    ]);
    expect(JSON.stringify(finding?.story.steps)).not.toContain("acknowledge");
  });

  test("of a counter with final reads is invalid only if the counter must be linearizable", () => {
    const calls = [call("add", "3"), read("0"), read("3, :final? true")];
    expect(check("g-counter", calls).valid).toBe(true);
    expect(check("g-counter", calls, linearizable).valid).toBe(false);
  });
});

test("a counter's add that timed out counts with the delta of its invocation", () => {
  const timeout = call("add", "3", ":timed-out", "info");
  expect(check("g-counter", [timeout, read("3")]).valid).toBe(true);
  expect(check("g-counter", [timeout, read("4")]).valid).toBe(false);
});

test("in JSON, 7.0 is the element 7", () => {
  const toJson = (type: string, f: string, value: string) =>
    `{"process": 0, "type": "${type}", "f": "${f}", "value": ${value}}`;
  const add = [toJson("invoke", "add", "7.0"), toJson("ok", "add", "7.0")];
  expect(check("g-set", [...add, toJson("invoke", "read", "null"), toJson("ok", "read", "[7]")]).valid).toBe(
    true,
  );
});

describe("an option", () => {
  const linearizable = ["linearizable"];

  test.each<[string, Partial<CheckSettings>, string]>([
    [
      "g-set",
      { consistencyModels: ["serializable"] },
      "g-set can be checked as linearizable, but not as serializable",
    ],
    ["g-set", { consistencyModels: linearizable, maelstromCompat: true }, "allows stale reads"],
    ["lin-kv", { consistencyModels: ["sequential"] }, "but not as sequential"],
    ["queue", { consistencyModels: ["causal"] }, "at-least-once or at-most-once, but not as causal"],
    ["queue", { consistencyModels: linearizable }, "a :drain does not say when"],
    ["kafka", { consistencyModels: linearizable }, "kafka has no consistency model"],
    ["bank", { consistencyModels: linearizable }, "bank has no consistency model"],
    [
      "mutex",
      { maelstromCompat: true },
      "--maelstrom-compat does not apply: Maelstrom has no workload mutex",
    ],
    ["g-counter", { total: 5 }, "--total does not apply: only -w bank"],
  ])("that %s would ignore is refused: %j", (workload, overrides, reason) => {
    expect(() => check(workload, [call("drain", "nil", "[]")], overrides)).toThrow(reason);
  });

  test.each(["lin-kv", "register"])("may name the model that %s has anyway", (workload) => {
    expect(check(workload, [call("write", "1")], { consistencyModels: linearizable }).valid).toBe(true);
  });

  test("that Maelstrom was given and ignored stays ignored", () => {
    expect(
      readSettings(["-w", "g-set", "--consistency-models", "linearizable"]).consistencyModels,
    ).toBeNull();
  });
});

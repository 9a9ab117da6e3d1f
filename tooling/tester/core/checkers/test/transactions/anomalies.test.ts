/** Elle's anomalies, and the quirks that Maelstrom's verdict must keep. */
import { EdnList, Keyword, type Operation, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { MalformedOperationError } from "../../src/run/malformed-operation.ts";
import { checkListAppend, checkRwRegister } from "../../src/transactions/check.ts";
import { consistencyModelNames } from "../../src/transactions/elle/model/consistency-models.ts";
import { boundsOf } from "../../src/transactions/models.ts";
import type { Verdict } from "../../src/verdict.ts";
import { satisfies } from "../isolation/oracle.ts";
import { generateSmallHistory, toOperations } from "../isolation/small-histories.ts";
import { listAppendMutations, registerMutations, withRelatedPair } from "./examples.ts";
import { concurrent, fail, info, ok, serial } from "./script.ts";

type Check = typeof checkListAppend;

function judgeLikeMaelstrom(check: Check, history: readonly Operation[], model = "strict-serializable") {
  return check(runOfHistory(history), { consistencyModels: [model], maelstromCompat: true });
}

function anomalyTypes({ result }: Verdict): readonly string[] {
  const types = result["anomaly-types"];
  if (!(types instanceof EdnList)) return [];
  return types.items.map((type) => (type instanceof Keyword ? type.name : "?"));
}

describe.each([
  { write: "append", check: checkListAppend, mutations: listAppendMutations },
  { write: "w", check: checkRwRegister, mutations: registerMutations },
] as const)("with the write $write", ({ write, check, mutations }) => {
  describe.each(mutations)("$kind", ({ kind, model, ...histories }) => {
    const valid = withRelatedPair(histories.valid, write);
    const broken = withRelatedPair(histories.broken, write);

    test.each([false, true])(
      `violates ${model} only after the change (maelstromCompat: %s)`,
      (maelstromCompat) => {
        const options = { consistencyModels: [model], maelstromCompat };
        expect(check(runOfHistory(valid), options).valid).toBe(true);
        const verdict = check(runOfHistory(broken), options);
        expect(verdict.valid).toBe(false);
        expect(anomalyTypes(verdict)).toContain(kind);
      },
    );

    test("passes Maelstrom under a model for which Elle knows no anomaly", () => {
      expect(judgeLikeMaelstrom(check, broken, "monotonic-reads").valid).toBe(true);
    });
  });

  // Skip read uncommitted, because there Elle infers the version order from dirty reads.
  test("every anomaly that Elle reports from read committed upwards is a violation by brute force", () => {
    const dataType = write === "append" ? "list" : "register";
    const wrongSeeds: number[] = [];
    let reportedCount = 0;
    for (let seed = 0; seed < 1_000; seed++) {
      const model = consistencyModelNames[seed % consistencyModelNames.length] ?? "";
      const guarantee = boundsOf(model)?.sufficient;
      if (guarantee === undefined || guarantee.level === "read-uncommitted") continue;
      const { txns } = generateSmallHistory(seed, { dataType });
      const history = { dataType, txns: txns.filter(({ status }) => status !== "info") } as const;
      if (judgeLikeMaelstrom(check, withRelatedPair(toOperations(history), write), model).valid !== false)
        continue;
      reportedCount++;
      if (satisfies(history, guarantee)) wrongSeeds.push(seed);
    }
    expect(wrongSeeds).toStrictEqual([]);
    expect(reportedCount).toBeGreaterThan(50);
  });
});

test.each([
  ["phantom-element", checkListAppend, serial(ok("[[:r 1 [7]]]"))],
  ["duplicate-append", checkListAppend, serial(ok("[[:append 1 1]]"), ok("[[:append 1 1]]"))],
  ["read-is-no-list", checkListAppend, serial(ok("[[:r 1 7]]"))],
  ["duplicate-write", checkRwRegister, serial(ok("[[:w 1 1]]"), ok("[[:w 1 1]]"), ok("[[:r 1 1]]"))],
  ["mixed-keys", checkRwRegister, serial(ok("[[:w 1 1]]"), ok('[[:r "1" 1]]'))],
])("Maelstrom's verdict is unknown where Elle throws: %s", (kind, check, history) => {
  expect(judgeLikeMaelstrom(check, history)).toMatchObject({
    valid: "unknown",
    result: { error: kind },
    analysis: { kind: "uncheckable", reason: { kind } },
  });
});

test("the verdict is unknown for a model that does not exist", () => {
  expect(checkRwRegister(runOfHistory([]), { consistencyModels: ["a,b"] })).toMatchObject({
    valid: "unknown",
    analysis: { reason: { kind: "unknown-consistency-model", models: ["a,b"] } },
  });
});

test("Maelstrom's verdict on an empty graph is unknown for lists and invalid for registers", () => {
  const history = serial(fail("[[:r 1 nil]]"));
  expect(judgeLikeMaelstrom(checkListAppend, history).valid).toBe("unknown");
  expect(judgeLikeMaelstrom(checkRwRegister, history).valid).toBe(false);
});

test("a step of another workload is an error that names the operation and the expected form", () => {
  const run = runOfHistory(serial(ok("[[:append 1 1]]")));
  expect(() => checkRwRegister(run)).toThrow(MalformedOperationError);
  expect(() => checkRwRegister(run)).toThrow(
    "operation 1 (ok txn): its value is [[:append 1 1]] and should be a transaction, a list of [:r key value] and " +
      "[:w key value]; check that the history is one of this workload",
  );
});

describe("an indeterminate transaction", () => {
  const neverCompleted = serial(ok("[[:append 1 1]]"), ok("[[:append 1 2]]"), ok("[[:r 1 [1 2]]]")).toSpliced(
    3,
    1,
  );

  test.each([
    ["may have committed", serial(info("[[:append 1 1]]"), ok("[[:r 1 [1]]]"))],
    ["may have aborted", serial(info("[[:append 1 1]]"), ok("[[:append 2 1] [:r 1 nil]]"))],
    [
      "has placeholders for its reads",
      serial(ok("[[:append 1 1]]"), info("[[:r 1 nil]]"), ok("[[:r 1 [1]]]")),
    ],
    ["is also one that never completes", neverCompleted],
  ])("%s, under both verdicts", (_, history) => {
    expect(judgeLikeMaelstrom(checkListAppend, history)).toMatchObject({
      valid: true,
      other: { valid: true },
    });
  });
});

/**
 * Elle orders a transaction's first read of a register before its last write, even if both are the same
 * version (MAELSTROM.md 15.4). Any other reader of that version then both precedes and follows the writer, so
 * the two form a strongly connected component. In that component, Elle reports the writer's self-loop as a
 * G1c.
 */
describe("for Maelstrom, a register transaction that reads its own later write", () => {
  const futureRead = "[[:r 1 1] [:w 1 1]]";
  const withOtherReader = withRelatedPair(concurrent(ok(futureRead), ok("[[:r 1 1]]")), "w");
  const typesUnder = (history: readonly Operation[], model: string): readonly string[] =>
    anomalyTypes(judgeLikeMaelstrom(checkRwRegister, history, model));

  test.each([
    ["read-uncommitted", []],
    ["read-committed", ["G1c"]],
    ["serializable", ["G-single-item", "G1c"]],
  ])("has, with another reader and under %s, the anomalies %j", (model, types) => {
    expect(typesUnder(withOtherReader, model)).toStrictEqual(types);
  });

  test("goes unnoticed if it is in no component", () => {
    const alone = withRelatedPair(serial(ok(futureRead), ok("[[:w 2 1]]")), "w");
    expect(typesUnder(alone, "serializable")).toStrictEqual([]);
  });

  test.each([futureRead, "[[:r 1 nil] [:w 1 1]]"])("is an edge, so the graph of %s is not empty", (steps) => {
    expect(judgeLikeMaelstrom(checkRwRegister, serial(ok(steps)), "serializable").valid).toBe(true);
  });

  test("is noticed in a component that other keys form", () => {
    const history = concurrent(ok("[[:r 1 1] [:w 1 1] [:r 2 nil]]"), ok("[[:w 2 1] [:r 1 nil]]"));
    expect(typesUnder(history, "read-committed")).toStrictEqual(["G1c"]);
  });
});

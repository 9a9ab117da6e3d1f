import { type Datum, keyword, type Operation, type OperationType } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { maelstromWorkloads } from "../workloads/maelstrom.ts";
import { findMultiRegister, findStructuralProblem, findWorkloadProblem } from "./validate-history.ts";

function operation(index: number, type: OperationType, process: Operation["process"] = 0): Operation {
  return { index, time: index, type, process, f: "read", value: null };
}

type Call = readonly [f: string, invoked: Datum, completed: Datum];

/** Builds a history of successful calls by one process. */
function sequential(...calls: readonly Call[]): readonly Operation[] {
  return calls.flatMap(([f, invoked, completed], position) => [
    { ...operation(2 * position, "invoke"), f, value: invoked },
    { ...operation(2 * position + 1, "ok"), f, value: completed },
  ]);
}

describe("findStructuralProblem", () => {
  test("accepts operations that are still in flight, and unpaired nemesis operations", () => {
    const history = [
      operation(0, "info", "nemesis"),
      operation(1, "info", "nemesis"),
      operation(2, "invoke"),
      operation(3, "invoke", 1),
      operation(5, "ok"),
      operation(6, "invoke"),
    ];
    expect(findStructuralProblem(history)).toBeNull();
  });

  test.each<[string, readonly Operation[]]>([
    [
      "process 1 completes an operation that it did not start",
      [operation(0, "invoke"), operation(1, "ok", 1)],
    ],
    ["process 0 had not finished its previous operation", [operation(0, "invoke"), operation(1, "invoke")]],
    ["index 1 comes after index 1", [operation(1, "invoke"), operation(1, "ok")]],
    [
      "process 0 invoked :read, but completes :cas",
      [operation(0, "invoke"), { ...operation(1, "ok"), f: "cas" }],
    ],
    [
      "this history has only completions, but invocations are required",
      [operation(0, "info", "nemesis"), operation(1, "ok")],
    ],
  ])("reports: %s", (message, history) => {
    expect(findStructuralProblem(history)).toMatchObject({ position: 1, message });
  });
});

test("transactions of :read and :write are a multi-register, and those of :r and :w are not", () => {
  const transaction = (f: string) => sequential(["txn", [[keyword(f), 1, 3]], [[keyword(f), 1, 3]]]);
  expect(findMultiRegister(transaction("write"))?.message).toContain("multi-register");
  expect(findMultiRegister(transaction("w"))).toBeNull();
});

describe("a register history", () => {
  test.each<[string, ...Call[]]>([
    ["without keys", ["write", 6, 6], ["cas", [6, 7], [6, 7]], ["read", null, 7]],
    ["with keys", ["write", [1, 6], [1, 6]], ["cas", [1, [6, 7]], [1, [6, 7]]], ["read", [1, null], [1, 7]]],
    ["whose write has its value only on completion", ["write", null, 6]],
  ])("%s is accepted", (_, ...calls) => {
    expect(findWorkloadProblem(sequential(...calls), maelstromWorkloads["lin-kv"])).toBeNull();
  });

  test.each<[string, ...Call[]]>([
    ['this read has the pair ["row" 6]', ["write", 6, 6], ["read", null, ["row", 6]]],
    [
      "invoked with [0 [nil 3]], but completes with [0 [1 3]]",
      ["read", [0, null], [0, null]],
      ["write", [0, [null, 3]], [0, [1, 3]]],
    ],
    ["invoked with 3, but completes with nil", ["read", null, null], ["write", 3, null]],
    [
      "invoked with [1 nil], but completes with [2 6]",
      ["write", [2, 6], [2, 6]],
      ["read", [1, null], [2, 6]],
    ],
  ])("is rejected at the offending completion: %s", (message, ...calls) => {
    const problem = findWorkloadProblem(sequential(...calls), maelstromWorkloads["lin-kv"]);
    expect(problem).toMatchObject({ position: 3, message: expect.stringContaining(message) });
  });
});

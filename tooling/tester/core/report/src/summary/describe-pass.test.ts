import { checkRun, NO_OVERRIDES, toJudgedRun } from "@gossip-glomers/engine/stored";
import { createMemoryFiles } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { describePass } from "./describe-pass.ts";

type Call = readonly [process: number, f: string, type: string, value: string, isFinal?: boolean];

function checkCalls(workload: string, calls: readonly Call[], maelstromCompat = false) {
  const lines = calls.flatMap(([process, f, type, value, isFinal = false]) =>
    ["invoke", type].map(
      (each) => `{:process ${process}, :type :${each}, :f :${f}, :value ${value}, :final? ${isFinal}}`,
    ),
  );
  const files = createMemoryFiles(new Map([["history.edn", new TextEncoder().encode(lines.join("\n"))]]));
  const judged = toJudgedRun(checkRun("history.edn", { ...NO_OVERRIDES, workload, maelstromCompat }, files));
  expect(judged.valid).toBe(true);
  return judged;
}

const ADD: Call = [0, "add", "ok", "1"];

test("a counter's pass quotes the final reads, which need not agree", () => {
  const pass = checkCalls("g-counter", [
    ADD,
    [3, "add", "info", "2"],
    [0, "read", "ok", "1", true],
    [1, "read", "ok", "3", true],
  ]);
  expect(describePass(pass).because).toContain("The final reads returned 1 and 3.");
});

test.each([
  [[ADD], "Every value appeared in every final read."],
  [[ADD, [0, "add", "fail", "2"]], "1 of 2 values appeared in every final read."],
] as const)("a set's pass counts the values that the final reads returned", (adds, headline) => {
  const pass = checkCalls("g-set", [...adds, [0, "read", "ok", "[1]", true]]);
  expect(describePass(pass).headline).toBe(headline);
});

test("a pass on two nodes says that the values reached both", () => {
  const pass = checkCalls("g-set", [ADD, [0, "read", "ok", "[1]", true], [1, "read", "ok", "[1]", true]]);
  const header = { ...pass.header, nodes: ["n0", "n1"] };
  expect(describePass({ ...pass, header }).headline).toBe("Every value reached both nodes.");
});

test("a history that only Maelstrom accepts gets no guarantee", () => {
  const pass = checkCalls(
    "g-set",
    [ADD, [0, "read", "ok", "[]", true], [1, "read", "ok", "[1]", true]],
    true,
  );
  expect(describePass(pass).headline).toBe("Maelstrom's checkers accept the history.");
});

test("a workload of the user is named, and its declared errors count as correct", () => {
  const pass = checkCalls("g-set", [ADD, [0, "read", "ok", "[1]", true]]);
  const results = {
    "valid?": true,
    stats: { count: 26, "ok-count": 16, "fail-count": 10 },
    availability: { "ok-fraction": 1 },
    net: { servers: { "msgs-per-op": 1.001 } },
  };
  expect(describePass({ ...pass, header: { ...pass.header, workload: "lock" }, results })).toEqual({
    headline: "The history satisfies the specification of lock.",
    because:
      "16 of 26 operations returned ok, at 1 message between servers per operation. 10 correctly returned a declared error.",
  });
});

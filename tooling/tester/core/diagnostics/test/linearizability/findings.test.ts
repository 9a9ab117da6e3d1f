/** The findings for small histories of registers. */

import { HOPELESS_SEARCH, historyOf, VALID_REGISTER } from "@gossip-glomers/checkers/testing";
import { keyword, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkLinearizableByKey } from "../checkers-with-findings.ts";

describe("a register", () => {
  test("may show a write before it is acknowledged", () => {
    const verdict = checkLinearizableByKey(runOfHistory(historyOf(VALID_REGISTER)));
    expect(verdict.valid).toBe(true);
    expect(verdict.findings).toStrictEqual([]);
  });

  // Each line is one reply of the valid history, changed so that no order explains it.
  test.each([
    [
      "a stale read",
      "0 ok     read  [7 2]",
      "0 ok     read  [7 1]",
      "process 0's read of key 7 returned 1, which no valid order of the operations explains.",
    ],
    [
      "a value from nowhere",
      "1 ok     read  [7 1]",
      "1 ok     read  [7 9]",
      "process 1's read of key 7 returned 9, which no valid order of the operations explains.",
    ],
    [
      "a cas from a value that is not there",
      "[1 2]",
      "[3 2]",
      "process 1's cas of key 7 from value 3 succeeded, which no valid order of the operations explains.",
    ],
  ])("%s is invalid, and explained", (_, reply, changed, headline) => {
    const verdict = checkLinearizableByKey(
      runOfHistory(historyOf(VALID_REGISTER.replaceAll(reply, changed))),
    );
    expect(verdict.valid).toBe(false);
    expect(verdict.findings[0]?.kind).toBe("not-linearizable");
    expect(verdict.findings[0]?.story.headline).toBe(headline);
  });

  test("an indeterminate cas is not blamed for a stale read", () => {
    const history = historyOf(`
      0 invoke write [0 1]
      0 ok     write [0 1]
      1 invoke cas   [0 [2 1]]
      1 info   cas   [0 [2 1]]
      0 invoke cas   [0 [1 3]]
      0 ok     cas   [0 [1 3]]
      0 invoke read  [0 nil]
      0 ok     read  [0 1]`);
    const [finding] = checkLinearizableByKey(runOfHistory(history)).findings;
    expect(finding?.story.because).toBe("After cas(from: 1, to: 3), the state is 3.");
    expect(finding?.operations).toEqual([5, 7]);
  });

  test("a read that is answered with error 22 passes, with a warning", () => {
    const history = historyOf(`
      0 invoke read [0 nil]
      0 fail   read [0 nil]`).map((op) =>
      op.type === "fail" ? { ...op, error: [keyword("precondition-failed"), "no"] } : op,
    );
    const { valid, findings } = checkLinearizableByKey(runOfHistory(history));
    expect(valid).toBe(true);
    expect(findings.map(({ severity, story }) => [severity, story.headline])).toEqual([
      ["warning", "process 0 received error 22 for a read of key 0."],
    ]);
  });

  test("Maelstrom's verdict accepts a read of null, with a warning", () => {
    const verdict = checkLinearizableByKey(
      runOfHistory(historyOf(VALID_REGISTER.replace("0 ok     read  [7 2]", "0 ok     read  [7 nil]"))),
      { maelstromCompat: true },
    );
    expect(verdict.valid).toBe(true);
    expect(verdict.findings.map(({ kind, severity }) => [kind, severity])).toStrictEqual([
      ["read-of-null", "warning"],
    ]);
  });
});

test("a violation has the picture of a model: the longest order, the results, and the wrong operation", () => {
  const history = historyOf(`
    0 invoke write [7 1]
    0 ok     write [7 1]
    0 invoke cas   [7 [1 2]]
    0 ok     cas   [7 [1 2]]
    1 invoke read  [7 nil]
    1 ok     read  [7 1]`);
  const [finding] = checkLinearizableByKey(runOfHistory(history)).findings;
  expect(finding?.linearization).toMatchObject({
    key: "7",
    rows: [
      { kind: "linearized", call: "write(1)", result: "ok", state: "1", isWitness: false },
      { kind: "linearized", call: "cas(from: 1, to: 2)", state: "2", isWitness: true },
      { kind: "blocked", call: "read()", result: "1", isWitness: true },
    ],
    states: [{ state: "2", allowed: ["2"] }],
  });
});

describe("keys", () => {
  test("are judged apart, and the broken ones are named", () => {
    const verdict = checkLinearizableByKey(
      runOfHistory(
        historyOf(`
        0 invoke write [2 1]
        0 ok     write [2 1]
        0 invoke read  [1 nil]
        0 ok     read  [1 5]
        0 invoke read  [2 nil]
        0 ok     read  [2 1]`),
      ),
    );
    expect(verdict.findings).toMatchObject([
      { operations: [3], story: { headline: expect.stringContaining("key 1") } },
    ]);
  });

  test("are optional in the history of a single register", () => {
    const history = `
      0 invoke write 1
      0 ok     write 1
      0 invoke cas   [1 2]
      0 ok     cas   [1 2]
      0 invoke read  nil
      0 ok     read  VALUE`;
    const judged = (value: string) =>
      checkLinearizableByKey(runOfHistory(historyOf(history.replace("VALUE", value))));
    expect(judged("1")).toMatchObject({ valid: false, findings: [{ operations: [3, 5] }] });
  });
});

describe("the budget", () => {
  test("ends a hopeless search with an unknown verdict that says what was not ruled out", () => {
    const verdict = checkLinearizableByKey(runOfHistory(HOPELESS_SEARCH), { configurations: 1000 });
    expect(verdict.valid).toBe("unknown");
    expect(verdict.findings[0]).toMatchObject({ kind: "undecided", severity: "warning" });
    expect(verdict.findings[0]?.story.because).toContain("not ruled out");
  });
});

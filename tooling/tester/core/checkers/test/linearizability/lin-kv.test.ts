import { keyword, type Operation, printEdn, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkLinearizableByKey, type LinKvOptions } from "../../src/maelstrom/lin-kv.ts";
import { MalformedOperationError } from "../../src/run/malformed-operation.ts";
import type { SearchProgress } from "../../src/search-budget.ts";
import { historyOf } from "../script-lines.ts";
import { HOPELESS_SEARCH, VALID_REGISTER, withError } from "./examples.ts";
import { type SimulationOptions, simulateRegister } from "./simulated-register.ts";

function check(history: string | readonly Operation[], options: LinKvOptions = {}) {
  const operations = typeof history === "string" ? historyOf(history) : history;
  return checkLinearizableByKey(runOfHistory(operations), options);
}

function concatenate(...histories: (readonly Operation[])[]): readonly Operation[] {
  return histories.flat().map((operation, index) => ({ ...operation, index }));
}

describe("a register", () => {
  test("may return a written value before the write is acknowledged", () => {
    expect(check(VALID_REGISTER).valid).toBe(true);
  });

  test.each([
    ["a stale read", "0 ok     read  [7 2]", "0 ok     read  [7 1]"],
    ["a read of a value that nobody wrote", "1 ok     read  [7 1]", "1 ok     read  [7 9]"],
    ["a cas from a value that the register does not hold", "[1 2]", "[3 2]"],
  ])("is invalid after %s", (_, original, replacement) => {
    const verdict = check(VALID_REGISTER.replaceAll(original, replacement));
    expect(verdict.valid).toBe(false);
    expect(verdict.result.failures).toStrictEqual([7]);
  });

  test("may apply an indeterminate write late, or never", () => {
    const endingInReadOf = (value: number) => `
      0 invoke write 1
      0 ok     write 1
      1 invoke write 2
      1 info   write 2
      2 invoke read  nil
      2 ok     read  1
      2 invoke read  nil
      2 ok     read  ${value}`;
    expect([1, 2, 3].map((value) => check(endingInReadOf(value)).valid)).toEqual([true, true, false]);
  });

  test("must not apply a failed write", () => {
    const history = `
      0 invoke write 1
      0 fail   write 1
      0 invoke read  nil
      0 ok     read  1`;
    expect(check(history).valid).toBe(false);
  });

  test("may linearize a write of the current value after a concurrent cas", () => {
    const history = `
      0 invoke write 4
      0 ok     write 4
      0 invoke cas   [4 3]
      1 invoke write 4
      1 ok     write 4
      0 ok     cas   [4 3]
      0 invoke read  nil
      0 ok     read  4`;
    expect(check(history).valid).toBe(true);
  });
});

describe("after an acknowledged write of 1", () => {
  function failAfterWrite(request: string, error: string): readonly Operation[] {
    return withError(
      historyOf(`0 invoke write 1\n0 ok write 1\n0 invoke ${request}\n0 fail ${request}`),
      error,
    );
  }

  test.each([
    ["a read that finds no key", failAfterWrite("read nil", "key-does-not-exist")],
    ["a cas that finds no key", failAfterWrite("cas [2 3]", "key-does-not-exist")],
    ["a cas from 1 whose precondition fails", failAfterWrite("cas [1 3]", "precondition-failed")],
    ["a read of nil", historyOf("0 invoke write 1\n0 ok write 1\n0 invoke read nil\n0 ok read nil")],
  ])("%s is invalid by the definition and valid for Maelstrom", (_, history) => {
    expect(check(history)).toMatchObject({ valid: false, other: { valid: true } });
    expect(check(history, { maelstromCompat: true })).toMatchObject({ valid: true, other: { valid: false } });
  });

  test.each([
    ["cas [2 3]", "precondition-failed"],
    ["cas [1 3]", "temporarily-unavailable"],
    ["read nil", "precondition-failed"],
    ["write 2", "key-does-not-exist"],
  ])("%s may fail with %s", (request, error) => {
    const verdict = check(failAfterWrite(request, error));
    expect(verdict.valid).toBe(true);
    expect(verdict.other).toBeUndefined();
  });

  test("a cas from 1 may fail without an error name", () => {
    expect(check("0 invoke write 1\n0 ok write 1\n0 invoke cas [1 2]\n0 fail cas [1 2]").valid).toBe(true);
  });

  test.each([keyword("key-does-not-exist"), "key-does-not-exist", ["key-does-not-exist", "gone"]])(
    "the error may be written as %j",
    (error) => {
      const history = failAfterWrite("read nil", "").map((operation) =>
        operation.type === "fail" ? { ...operation, error } : operation,
      );
      expect(check(history).valid).toBe(false);
    },
  );
});

describe("keys", () => {
  test("are checked separately, and the invalid ones are listed", () => {
    const history = `
      0 invoke write [2 1]
      0 ok     write [2 1]
      0 invoke read  [1 nil]
      0 ok     read  [1 5]
      0 invoke read  [2 nil]
      0 ok     read  [2 1]`;
    expect(check(history).result.failures).toStrictEqual([1]);
  });

  test("must be in all values if they are in one", () => {
    const history = "0 invoke read [1 nil]\n1 invoke read 5";
    expect(() => check(history)).toThrow(MalformedOperationError);
    expect(() => check(history)).toThrow(/^operation 1 \(invoke read\): .*\[key value\]/);
  });

  test("may be absent from the history of a single register", () => {
    const endingInReadOf = (value: number) => `
      0 invoke write 1
      0 ok     write 1
      0 invoke cas   [1 2]
      0 ok     cas   [1 2]
      0 invoke read  nil
      0 ok     read  ${value}`;
    expect(check(endingInReadOf(2)).valid).toBe(true);
    expect(check(endingInReadOf(1))).toMatchObject({
      valid: false,
      analysis: { registers: [{ firstUnlinearizable: { end: { index: 5 } } }] },
    });
  });
});

describe("a search", () => {
  test("is unknown if its budget runs out, and invalid if the budget suffices", () => {
    const verdict = check(HOPELESS_SEARCH, { configurations: 1000 });
    expect(verdict.valid).toBe("unknown");
    expect(printEdn(verdict.result)).toMatch(/not decided after 100\d steps/);
    expect(check(HOPELESS_SEARCH).valid).toBe(false);
  });

  test("reports its progress, and stops when it is aborted", () => {
    const reports: SearchProgress[] = [];
    const monitor = {
      onProgress: (progress: SearchProgress) => reports.push(progress),
      aborted: () => reports.length >= 2,
    };
    expect(check(HOPELESS_SEARCH, { configurations: 1e6, monitor }).valid).toBe("unknown");
    expect(reports).toHaveLength(2);
    expect(reports[1]?.steps).toBeGreaterThan(reports[0]?.steps ?? 0);
  });

  test("that is undecided does not hide another key that is invalid", () => {
    const undecided = HOPELESS_SEARCH.map((operation) => ({ ...operation, value: [1, operation.value] }));
    const invalid = historyOf("50 invoke read [2 nil]\n50 ok read [2 1]");
    const verdict = check(concatenate(undecided, invalid), { configurations: 1000 });
    expect(verdict.valid).toBe(false);
    expect(verdict.result.failures).toStrictEqual([2]);
  });
});

describe("with many indeterminate operations, a small budget is enough", () => {
  const SIMULATION: SimulationOptions = {
    seed: 1,
    operations: 2000,
    clients: 20,
    values: 5,
    infoShare: 0.2,
    hasErrorNames: true,
  };
  const simulated = simulateRegister(SIMULATION);

  test("to find a linearization", () => {
    expect(check(simulated, { configurations: 20_000 }).valid).toBe(true);
  });

  test.each([
    ["that nobody wrote", ""],
    [
      "whose only write was overwritten",
      "9000 invoke write 77\n9000 ok write 77\n9000 invoke write 0\n9000 ok write 0",
    ],
  ])("to refute a read of a value %s", (_, before) => {
    const history = concatenate(
      simulated,
      historyOf(before),
      historyOf("9000 invoke read nil\n9000 ok read 77"),
    );
    const [register] = check(history, { configurations: 10 }).analysis.registers;
    expect(register).toMatchObject({ valid: false, firstUnlinearizable: { end: history.at(-1) } });
  });

  test("to refute reads that flip between two values", () => {
    const flipping = historyOf(`
      9000 invoke write 77
      9001 invoke write 88
      9000 ok     write 77
      9001 ok     write 88
      9000 invoke read  nil
      9000 ok     read  77
      9000 invoke read  nil
      9000 ok     read  88`);
    const history = concatenate(simulateRegister({ ...SIMULATION, operations: 500, clients: 5 }), flipping);
    const [register] = check(history, { configurations: 400_000 }).analysis.registers;
    expect(register).toMatchObject({ valid: false, firstUnlinearizable: { end: history.at(-1) } });
  });
});

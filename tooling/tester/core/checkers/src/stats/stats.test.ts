import { type Operation, printEdn, runOfHistory } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { sequentialHistory } from "../../test/script.ts";
import { checkAvailability } from "../availability/availability.ts";
import { checkStats } from "./stats.ts";

const outcome = fc.constantFrom<"ok" | "fail" | "info">("ok", "fail", "info");
const steps = fc.array(
  fc.tuple(fc.constantFrom("read", "write", "crash"), fc.constant(null), outcome, fc.constant(null)),
);

const NEMESIS: Operation = {
  index: 99,
  time: 0,
  type: "info",
  process: "nemesis",
  f: "start-partition",
  value: null,
};

describe("checkStats", () => {
  test("counts completions by function, without the nemesis", () => {
    const history = sequentialHistory([
      ["write", 1, "ok", 1],
      ["read", null, "ok", 1],
      ["read", null, "fail", null],
      ["read", null, "info", null],
    ]);
    const { valid, result } = checkStats(runOfHistory([...history, NEMESIS]));
    expect(valid).toBe(true);
    expect(result).toStrictEqual({
      count: 4,
      "ok-count": 2,
      "fail-count": 1,
      "info-count": 1,
      "by-f": {
        read: { "valid?": true, count: 3, "ok-count": 1, "fail-count": 1, "info-count": 1 },
        write: { "valid?": true, count: 1, "ok-count": 1, "fail-count": 0, "info-count": 0 },
      },
    });
    expect(Object.keys(Object(result["by-f"]))).toStrictEqual(["read", "write"]);
  });

  test("is invalid if a function never succeeded, and names its first completion", () => {
    const history = sequentialHistory([
      ["read", null, "ok", 1],
      ["write", 1, "info", 1],
      ["write", 2, "fail", 2],
    ]);
    const { valid, analysis } = checkStats(runOfHistory(history));
    expect(valid).toBe(false);
    expect([...analysis.neverOk]).toStrictEqual([["write", { ok: 0, fail: 1, info: 1, first: history[3] }]]);
  });

  test("does not require a crash to succeed", () => {
    expect(checkStats(runOfHistory(sequentialHistory([["crash", null, "info", null]])))).toMatchObject({
      valid: true,
      result: { "by-f": { crash: { "valid?": false } } },
      analysis: { neverOk: new Map() },
    });
  });

  test("names a crash request that only returns errors, but stays valid", () => {
    const history = sequentialHistory([["crash", null, "info", null]]).map((op) => ({ ...op, error: "no" }));
    const { valid, analysis } = checkStats(runOfHistory(history));
    expect(valid).toBe(true);
    expect([...analysis.neverOk.keys()]).toEqual(["crash"]);
  });

  test("accounts for every completion once", async () => {
    await fc.assert(
      fc.property(steps, (operations) => {
        const { result } = checkStats(runOfHistory(sequentialHistory(operations)));
        expect(result.count).toBe(operations.length);
        const { "ok-count": ok, "fail-count": fail, "info-count": info } = result;
        expect(Number(ok) + Number(fail) + Number(info)).toBe(operations.length);
      }),
    );
  });
});

describe("checkAvailability", () => {
  const nineOfTen = runOfHistory(
    sequentialHistory(
      Array.from({ length: 10 }, (_, step) => ["read", null, step === 4 ? "info" : "ok", null] as const),
    ),
  );

  test.each([
    ["total", false],
    [0.95, false],
    // The nearest 32-bit float to 9/10 is slightly less, and Maelstrom compares that.
    [0.9, false],
    [0.899, true],
    [0, true],
    [null, true],
  ] as const)("with 9 of 10 successful and %s required, valid is %s", (required, valid) => {
    const verdict = checkAvailability(nineOfTen, required);
    expect(verdict.valid).toBe(valid);
    expect(verdict.result).toStrictEqual({ "ok-fraction": 0.9 });
    expect(verdict.analysis).toMatchObject({ invoked: 10, missed: 1 });
  });

  // This is the only case in which the fraction is an integer (MAELSTROM.md 17.1).
  test("is 1 if there are no invocations", () => {
    const { valid, result } = checkAvailability(runOfHistory([NEMESIS]), "total");
    expect(valid).toBe(true);
    expect(printEdn(result)).toBe("{:ok-fraction 1}");
  });

  test("total availability requires every operation to succeed", async () => {
    await fc.assert(
      fc.property(steps, (operations) => {
        const { valid } = checkAvailability(runOfHistory(sequentialHistory(operations)), "total");
        expect(valid).toBe(operations.every(([, , type]) => type === "ok"));
      }),
    );
  });
});

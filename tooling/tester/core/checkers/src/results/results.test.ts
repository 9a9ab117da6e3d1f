import { keyword, type Operation, prettyEdn, runOfEvents, runOfHistory } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { echoRun } from "../../test/echo/examples.ts";
import { sequentialHistory } from "../../test/script.ts";
import { checkEcho } from "../echo/echo.ts";
import { checkSetFull } from "../set-full/set-full.ts";
import { mergeValidity, selectVerdict, type Validity } from "../verdict.ts";
import { type Checker, judge, otherVerdict, resultsDatum } from "./judge.ts";

const OPTIONS = { maelstromCompat: false, availability: null };

describe("mergeValidity", () => {
  test("ranks false over unknown over true, in any order", async () => {
    await fc.assert(
      fc.property(fc.array(fc.constantFrom<Validity>(true, false, "unknown")), (parts) => {
        const expected = parts.includes(false) ? false : parts.includes("unknown") ? "unknown" : true;
        expect(mergeValidity(parts)).toBe(expected);
      }),
    );
  });
});

describe("two verdicts", () => {
  const run = runOfEvents(echoRun().events);
  const checkWithQuirk: Checker = (checked, options) => {
    const maelstrom = checkEcho(checked);
    const definition = { ...maelstrom, valid: false, result: { reason: "strict" } };
    return selectVerdict({ definition, maelstrom }, options.maelstromCompat);
  };

  test.each([false, true])("maelstromCompat: %s selects one verdict and records both", (maelstromCompat) => {
    const verdict = judge(run, checkWithQuirk, { ...OPTIONS, maelstromCompat });
    expect(verdict.valid).toBe(maelstromCompat);
    expect(resultsDatum(verdict).verdicts).toEqual({ definition: false, maelstrom: true });
  });

  test("otherVerdict has the results that the other option gives", () => {
    const definition = judge(run, checkWithQuirk, OPTIONS);
    const maelstrom = judge(run, checkWithQuirk, { ...OPTIONS, maelstromCompat: true });
    expect(resultsDatum(otherVerdict(definition))).toEqual(resultsDatum(maelstrom));
    expect(resultsDatum(otherVerdict(maelstrom))).toEqual(resultsDatum(definition));
  });

  test("there is no disagreement if another part makes the run invalid under both", () => {
    const script = echoRun();
    script.fault(200, "n0", { fault: "not-json", line: "hello", reason: "no" });
    expect(judge(runOfEvents(script.events), checkWithQuirk, OPTIONS).disagreement).toBeNull();
  });
});

describe("judge", () => {
  test("prints results exactly as Maelstrom does", () => {
    const verdict = judge(runOfEvents(echoRun().events), checkEcho, OPTIONS);
    const datum = resultsDatum(verdict);
    expect(verdict.valid).toBe(true);
    expect(prettyEdn(datum)).toBe(
      [
        "{:perf {:latency-graph {:valid? true},",
        "        :rate-graph {:valid? true},",
        "        :valid? true},",
        " :timeline {:valid? true},",
        " :exceptions {:valid? true},",
        " :stats {:valid? true,",
        "         :count 1,",
        "         :ok-count 1,",
        "         :fail-count 0,",
        "         :info-count 0,",
        "         :by-f {:echo {:valid? true,",
        "                       :count 1,",
        "                       :ok-count 1,",
        "                       :fail-count 0,",
        "                       :info-count 0}}},",
        " :availability {:valid? true, :ok-fraction 1.0},",
        " :net {:all {:send-count 2,",
        "             :recv-count 2,",
        "             :msg-count 2,",
        "             :msgs-per-op 2.0},",
        "       :clients {:send-count 2, :recv-count 2, :msg-count 2},",
        "       :servers {:send-count 0,",
        "                 :recv-count 0,",
        "                 :msg-count 0,",
        "                 :msgs-per-op 0.0},",
        "       :valid? true},",
        " :workload {:valid? true, :errors ()},",
        " :valid? true}",
      ].join("\n"),
    );
  });

  test("is invalid after a node fault, even if all of Maelstrom's parts are valid", () => {
    const script = echoRun();
    script.fault(200, "n0", { fault: "not-json", line: "hello", reason: "no" });
    const run = runOfEvents(script.events);
    const { valid, parts, nodeFaults } = judge(run, checkEcho, OPTIONS);
    expect(valid).toBe(false);
    expect([...parts.values()].every((part) => part.valid === true)).toBe(true);
    expect(nodeFaults.analysis).toMatchObject({ errors: new Set(run.nodeFaults) });
    expect(judge(run, checkEcho, { ...OPTIONS, maelstromCompat: true }).valid).toBe(true);
  });

  test("is unknown for a malformed operation, and returns that operation", () => {
    const history = sequentialHistory([["read", null, "ok", 7]]);
    const { valid, parts } = judge(runOfHistory(history), checkSetFull, OPTIONS);
    expect(valid).toBe("unknown");
    expect(parts.get("workload")?.analysis).toMatchObject({
      kind: "malformed-operation",
      error: { operation: history[1], expected: "a list" },
    });
  });

  test("omits :net for a history without a trace", () => {
    const invoked: Operation = { index: 0, time: 0, type: "invoke", process: 0, f: "echo", value: "a" };
    expect(resultsDatum(judge(runOfHistory([invoked]), checkEcho, OPTIONS))).not.toHaveProperty("net");
  });

  test("keeps the other parts if a checker throws", () => {
    const verdict = judge(
      runOfEvents(echoRun().events),
      () => {
        throw new Error("a bug in the checker");
      },
      OPTIONS,
    );
    const datum = resultsDatum(verdict);
    expect(verdict.valid).toBe("unknown");
    expect(datum.workload).toMatchObject({
      "valid?": keyword("unknown"),
      error: expect.stringContaining("a bug in the checker"),
    });
    expect(datum.stats).toMatchObject({ count: 1 });
  });
});

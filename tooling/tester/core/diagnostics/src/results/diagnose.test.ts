import {
  type Checker,
  checkEcho,
  judge,
  MalformedOperationError,
  resultsDatum,
} from "@gossip-glomers/checkers";
import { echoRun } from "@gossip-glomers/checkers/testing";
import { keyword, prettyEdn, runOfEvents } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { judgeAndDiagnose } from "../../test/checkers-with-findings.ts";
import { diagnose } from "./diagnose.ts";

const OPTIONS = { maelstromCompat: false, availability: null };

describe("diagnose", () => {
  test("the results equal Maelstrom's if there are no findings", () => {
    const run = runOfEvents(echoRun().events);
    const verdict = judge(run, checkEcho, OPTIONS);
    expect(prettyEdn(diagnose(run, verdict, OPTIONS).datum)).toBe(prettyEdn(resultsDatum(verdict)));
  });

  test("a node's fault invalidates the run, and is listed after Maelstrom's parts", () => {
    const script = echoRun();
    script.fault(200, "n0", { fault: "not-json", line: "hello", reason: "no" });
    const { valid, datum, findings } = judgeAndDiagnose(runOfEvents(script.events), checkEcho, OPTIONS);
    expect(valid).toBe(false);
    expect(findings).toHaveLength(2);
    expect(Object.keys(datum).slice(-3)).toStrictEqual(["workload", "findings", "valid?"]);
    expect(datum.workload).toMatchObject({ "valid?": true });
    expect(datum.findings).toMatchObject([
      {
        kind: keyword("not-json"),
        severity: keyword("error"),
        at: 200_000_000,
        node: "n0",
        details: ["stdout: hello"],
      },
      { kind: keyword("verdicts-differ"), severity: keyword("warning") },
    ]);
  });

  test("errors come before warnings", () => {
    const script = echoRun();
    script.fault(100, "n0", { fault: "trailing-text", line: "{}{}", text: "{}" });
    script.fault(200, "n0", { fault: "not-json", line: "hello", reason: "no" });
    const { findings } = judgeAndDiagnose(runOfEvents(script.events), checkEcho, OPTIONS);
    expect(findings.map(({ severity }) => severity)).toStrictEqual(["error", "warning", "warning"]);
  });

  test("a malformed operation is named, and leaves the verdict unknown", () => {
    const { valid, findings } = judgeAndDiagnose(
      runOfEvents(echoRun().events),
      () => {
        throw new MalformedOperationError(
          { index: 1, time: 0, type: "ok", process: 0, f: "echo", value: 7 },
          "a list",
        );
      },
      OPTIONS,
    );
    expect(valid).toBe("unknown");
    expect(findings).toMatchObject([
      {
        kind: "malformed-operation",
        severity: "error",
        summary:
          "Operation 1 (ok echo): its value is 7 and should be a list; check that the history is one of this workload.",
        operations: [1],
        messages: [0, 1],
      },
    ]);
  });

  test("findings are computed once, on demand, and the verdict and the anomaly stand if that throws", () => {
    let explainCount = 0;
    const checker: Checker = () => ({
      valid: false,
      result: { errors: ["wrong echo"] },
      analysis: {
        kind: "echo",
        get wrong(): never {
          explainCount += 1;
          throw new Error("a bug in a story");
        },
      },
    });
    const judged = judgeAndDiagnose(runOfEvents(echoRun().events), checker, OPTIONS);
    expect([judged.valid, judged.datum["valid?"], explainCount]).toStrictEqual([false, false, 0]);
    expect(judged.findings).toMatchObject([
      {
        kind: "untold",
        severity: "error",
        summary: expect.stringContaining("a bug in a story"),
        story: { quotes: ['errors: ["wrong echo"]'] },
      },
    ]);
    expect([judged.findings.length, explainCount]).toStrictEqual([1, 1]);
  });
});

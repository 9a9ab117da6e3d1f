import { Script, sequentialHistory } from "@gossip-glomers/checkers/testing";
import { keyword, type Operation, runOfEvents, runOfHistory } from "@gossip-glomers/history";
import { describe, expect, test } from "vitest";
import { checkAvailability, checkStats } from "../../test/checkers-with-findings.ts";

describe("checkStats", () => {
  test("tells of a function that never succeeded who tried it first and what came of it", () => {
    const script = new Script();
    script.operation(10, 3, "n2", "generate", null, {
      at: 5010,
      type: "info",
      error: keyword("net-timeout"),
    });
    const { valid, findings } = checkStats(runOfEvents(script.events));
    expect(valid).toBe(false);
    expect(findings).toMatchObject([
      {
        kind: "never-ok",
        summary: "The only generate request did not succeed. The first failure was on n2. n2 did not reply.",
      },
    ]);
  });

  test("tells how to keep nodes up if a kill was the reason", () => {
    const script = new Script();
    const value = new Map([["n2", keyword("killed")]]);
    const kill: Operation = { index: 9, time: 5e6, type: "info", process: "nemesis", f: "kill", value };
    script.events.push({ kind: "op", at: kill.time, op: kill });
    script.operation(10, 3, "n2", "generate", null, {
      at: 5010,
      type: "info",
      error: keyword("net-timeout"),
    });
    const drop = { kind: "drop", at: 11e6, id: 0, reason: "down" } as const;
    const events = script.events.map((event) => (event.kind === "recv" ? drop : event));
    const { findings } = checkStats(runOfEvents(events));
    expect(findings[0]?.summary).toMatch(/n2 was down\. A shorter --nemesis-interval/);
  });

  test("expects no success of a crash", () => {
    expect(checkStats(runOfHistory(sequentialHistory([["crash", null, "info", null]])))).toMatchObject({
      findings: [],
    });
  });
});

describe("checkAvailability", () => {
  const nineOfTen = runOfHistory(
    sequentialHistory(
      Array.from({ length: 10 }, (_, step) => ["read", null, step === 4 ? "info" : "ok", null] as const),
    ),
  );

  test.each([
    ["total", 1],
    [0.95, 1],
    [0.9, 1],
    [0.899, 0],
    [0, 0],
    [null, 0],
  ] as const)("of 9 in 10, %s being required, has %i findings", (required, count) => {
    expect(checkAvailability(nineOfTen, required).findings).toHaveLength(count);
  });

  test("names the first operation that did not succeed", () => {
    expect(checkAvailability(nineOfTen, "total").findings[0]).toMatchObject({
      summary:
        "1 of 10 operations did not succeed, but all must succeed. The first failure was a read request. The node did not reply.",
      operations: [9],
    });
  });
});

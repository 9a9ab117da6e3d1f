import { checkStats as tallyOperations } from "@gossip-glomers/checkers";
import { Script, sequentialHistory } from "@gossip-glomers/checkers/testing";
import { keyword, type Operation, runOfEvents, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkAvailability, checkStats } from "../../test/checkers-with-findings.ts";
import { RunBuilder } from "../../test/run-builder.ts";
import { explainStats } from "./findings.ts";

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

describe("requests that fail from the start", () => {
  function refuse(run: RunBuilder, node: string, type: string, text: string): void {
    const error = [keyword("temporarily-unavailable"), text];
    run.reply(
      run.wait(1000).call(node, { type }),
      { type: "error", code: 11, text },
      { type: "fail", error },
    );
  }

  test("get one finding if nothing succeeded, with a late refusal and the nodes' last exchange", () => {
    const run = new RunBuilder();
    refuse(run, "n1", "cas", "starting");
    const request = run.send("n0", "n1", { type: "propose" });
    const answer = run.send("n1", "n0", { type: "accept" });
    refuse(run, "n0", "read", "still waiting");
    refuse(run, "n1", "write", "ask n0");
    const [finding, ...others] = checkStats(runOfEvents(run.events)).findings;
    expect(others).toEqual([]);
    expect(finding?.story.headline).toBe("None of the 3 requests of any type succeeded.");
    expect(finding?.story.because).toMatch(/a read request to n0 still failed.*"still waiting"/);
    expect(finding?.story.steps.slice(0, 2).map(({ message }) => message)).toEqual([request, answer]);
  });

  test.each([
    ["blame a lost message if the nodes stay silent after the fault", false],
    ["blame no lost message if a node sends again after the fault", true],
  ])("%s", (_, retries) => {
    const run = new RunBuilder();
    run.nemesis("start-partition", [keyword("isolated"), new Map([["n1", new Set(["n0"])]])]);
    const lost = run.wait(1).sendInFlight("n0", "n1", { type: "request_vote" });
    run.drop(lost);
    run.wait(100).nemesis("stop-partition", keyword("network-healed"));
    if (retries) run.wait(1).send("n0", "n1", { type: "request_vote" });
    refuse(run, "n0", "read", "not a leader");
    const [finding] = checkStats(runOfEvents(run.events)).findings;
    expect(finding?.story.because.includes("no node sent another a message")).toBe(!retries);
    expect(finding?.story.steps.find(({ isRootCause }) => isRootCause)?.message === lost).toBe(!retries);
  });

  test("are counted only before the final phase if one succeeds in that phase", () => {
    const run = new RunBuilder();
    refuse(run, "n0", "read", "starting");
    refuse(run, "n0", "read", "starting");
    const { analysis } = tallyOperations(runOfEvents([...run.events]));
    run.reply(run.call("n0", { type: "read" }), { type: "error", code: 20 }, { type: "fail", final: true });
    run.reply(run.call("n0", { type: "read" }), { type: "read_ok" }, { type: "ok", final: true });
    const [finding] = explainStats(runOfEvents(run.events), analysis, "warning");
    expect(finding?.story.headline).toBe("None of the 2 read requests before the final phase succeeded.");
  });

  test("are explained by a late refusal if only one type keeps failing", () => {
    const run = new RunBuilder();
    refuse(run, "n0", "cas", "starting");
    run.reply(run.call("n0", { type: "read" }), { type: "read_ok" });
    refuse(run, "n0", "cas", "no cas yet");
    const { findings } = checkStats(runOfEvents(run.events));
    expect(findings[0]?.summary).toMatch(/^None of the 2 cas requests succeeded.*"no cas yet"/);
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

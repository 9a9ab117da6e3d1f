import { phrase, plainStory, render } from "@gossip-glomers/diagnostics";
import { buildTraceHeader, parseTestArguments } from "@gossip-glomers/engine";
import { expect, it } from "vitest";
import { TraceBuilder } from "../../../engine/src/challenges/trace-builder.fixture.ts";
import { explainOverload, explainSlowStart, type MeasuredRun } from "./overload.ts";

/** A story that names no mistake of a node. */
const story = plainStory(phrase("findings-unexplained"));

/** A run in which five clients were asked for 1000 operations: 100 per second for 10 seconds. */
function createRun(
  operations: number,
  overrides: Partial<MeasuredRun> = {},
  target = "--bin any",
): MeasuredRun {
  const options = `${target} -w broadcast --node-count 5 --time-limit 10 --rate 100`;
  return {
    header: buildTraceHeader(parseTestArguments(options.split(" ")), 7),
    valid: false,
    results: {
      stats: {
        count: operations,
        "ok-count": operations,
        "fail-count": 0,
        "info-count": 0,
      },
    },
    run: new TraceBuilder().run(),
    machineLoad: null,
    ...overrides,
  };
}

function explain(run: MeasuredRun, latencyMs: number): string {
  return render(explainOverload(run, { median: latencyMs, p99: latencyMs, max: latencyMs }));
}

const runWithTimeout = new TraceBuilder().op("n0", "read", [1, 6], null, "fail").run();
const starved = { seconds: 20, latestMs: 3, starvedSeconds: 12 };

it("reports a rate that the clients could not reach", () => {
  expect(explain(createRun(130), 400)).toBe(
    "--rate 100 was too much: clients waited for answers, and performed 130 operations instead of 1000. " +
      "Try a lower --rate, or find out what is slow.",
  );
});

it("reports nothing if load cannot cause the failure", () => {
  const explainKind = (kind: string, overrides: Partial<MeasuredRun> = {}) =>
    explain({ ...createRun(130, overrides), findings: [{ kind, story }] }, 400);
  expect(explainKind("lost-element")).toMatch(/too much/);
  for (const kind of ["unheard-answer", "not-linearizable", "duplicate-id", "unresponsive"])
    expect(explainKind(kind)).toBe("");
  const machineLoad = { latestMs: 3, seconds: 10, starvedSeconds: 10 };
  expect(explainKind("unresponsive", { machineLoad })).toMatch(/too much/);
  const findings = [
    { kind: "stale-element", story },
    { kind: "flood", story },
  ];
  expect(explain({ ...createRun(130), findings }, 400)).toBe("");
});

it.each(["exited", "flood", "unanswered"])("does not put %s down to load, even in a valid run", (kind) => {
  expect(explain(createRun(130, { valid: true, findings: [{ kind, story }] }), 400)).toBe("");
});

it("does not put a silence down to load if an exception explains it, even in a valid run", () => {
  const explainSilence = (because: Parameters<typeof plainStory>[1]) => {
    const findings = [{ kind: "unresponsive", story: plainStory(story.phrases.headline, because) }];
    return explain(createRun(130, { valid: true, findings }), 400);
  };
  expect(explainSilence([])).toMatch(/too much/);
  expect(explainSilence([phrase("raised-at", { node: "n0", file: "node.py", line: 9 })])).toBe("");
});

it("does not put a lone node's lost update down to load", () => {
  const run = createRun(130, { findings: [{ kind: "wrong-total", story }] });
  expect(explain(run, 400)).toMatch(/too much/);
  expect(explain({ ...run, header: { ...run.header, nodes: ["n0"] } }, 400)).toBe("");
});

it("reports nothing if replies are fast, even if few operations completed", () => {
  expect(explain(createRun(130), 1)).toBe("");
  expect(explain(createRun(900), 60)).toBe("");
});

it("reports nothing if network latency or virtual time explains the slow replies", () => {
  expect(explain(createRun(130, {}, "--bin any --latency 100"), 400)).toBe("");
  expect(explain(createRun(130, {}, "--module any"), 400)).toBe("");
});

it("blames a failed start on a busy machine, unless the node exited immediately", () => {
  const explainStart = (seconds: number, starvedSeconds: number) =>
    render(explainSlowStart({ seconds, starvedSeconds, latestMs: 0 }));
  expect(explainStart(10, 10)).toMatch(
    /^This machine was too busy for the test\. No processor was idle in 10 of 10 s\./,
  );
  expect(explainStart(10, 0)).toBe("");
  expect(explainStart(1, 1)).toBe("");
});

it("reports a busy machine only if a client timed out", () => {
  expect(explain(createRun(990), 1)).toBe("");
  expect(explain(createRun(990, { machineLoad: starved }), 1)).toBe("");
  expect(explain(createRun(990, { machineLoad: starved, run: runWithTimeout }), 1)).toMatch(
    /^This machine was too busy for the test\. No processor was idle in 12 of 20 s\./,
  );
});

import { phrase, render } from "@gossip-glomers/diagnostics";
import { buildTraceHeader, parseTestArguments } from "@gossip-glomers/engine";
import { TraceBuilder } from "@gossip-glomers/engine/testing";
import { type MachineLoad, type Operation, runOfHistory } from "@gossip-glomers/trace";
import { expect, it } from "vitest";
import { explainOverload, explainSlowStart, type MeasuredRun } from "./overload.ts";

function invoke(count: number, time: number): readonly Operation[] {
  return Array.from({ length: count }, (_, process) => ({
    index: process,
    time,
    type: "invoke",
    process,
    f: "read",
    value: null,
  }));
}

/**
 * A run in which five clients were asked for 1000 operations, 100 per second, and then for five final reads.
 */
function createRun(
  operations: number,
  {
    machineLoad = null,
    ...overrides
  }: Partial<MeasuredRun> & { readonly machineLoad?: MachineLoad | null } = {},
  target = "--bin any",
): MeasuredRun {
  const options = `${target} -w broadcast --node-count 5 --time-limit 10 --rate 100 --recovery 3`;
  const run = overrides.run ?? runOfHistory([...invoke(operations, 0), ...invoke(5, 20e9)]);
  return {
    header: buildTraceHeader(parseTestArguments(options.split(" ")), 7),
    valid: true,
    results: {},
    listAnomalies: () => [],
    ...overrides,
    run: { ...run, machineLoad },
  };
}

function explain(run: MeasuredRun, latencyMs: number): string {
  return render(explainOverload(run, { median: latencyMs, p99: latencyMs, max: latencyMs }));
}

const runWithTimeout = new TraceBuilder().op("n0", "read", [1, 6], null, "fail").run();
const stalled = { seconds: 20, latestMs: 900, starvedSeconds: 0 };

const missedRate = phrase("overload-rate", { rate: 100, performed: 130, requested: 1000 });

it("reports a rate that the clients could not reach", () => {
  expect(explain(createRun(130), 400)).toBe(render([missedRate, phrase("advice-slow-nodes-or-machine")]));
});

it("does not suspect a machine that was measured to be idle", () => {
  const machineLoad = { seconds: 20, latestMs: 3, starvedSeconds: 0 };
  expect(explain(createRun(130, { machineLoad }), 400)).toBe(
    render([missedRate, phrase("advice-lower-rate-or-profile")]),
  );
});

it("does not lead with slow answers if the run shows something worse", () => {
  expect(explain(createRun(130, { valid: false }), 400)).toBe("");
  expect(explain(createRun(130, { findings: [{ kind: "flood" }] }), 400)).toBe("");
});

it("reports nothing if replies are fast, even if few operations completed", () => {
  expect(explain(createRun(130), 1)).toBe("");
  expect(explain(createRun(900), 60)).toBe("");
});

it("reports nothing if network latency or virtual time explains the slow replies", () => {
  expect(explain(createRun(130, {}, "--bin any --latency 100"), 400)).toBe("");
  expect(explain(createRun(130, {}, "--module any"), 400)).toBe("");
});

it("names the wait that explains a failed start", () => {
  expect(explainSlowStart(stalled).slice(0, 2)).toEqual([
    phrase("overload-machine"),
    phrase("overload-symptoms", { text: expect.stringContaining("waited for a processor for 900 of ") }),
  ]);
  expect(explainSlowStart({ ...stalled, latestMs: 3, starvedSeconds: 20 })).toEqual([]);
});

it("reports a busy machine only if something went wrong that a wait explains", () => {
  const failed = { valid: false, run: runWithTimeout } as const;
  expect(explain(createRun(990, { machineLoad: stalled }), 1)).toBe("");
  expect(explain(createRun(990, { ...failed, machineLoad: { ...stalled, latestMs: 3 } }), 1)).toBe("");
  expect(explain(createRun(990, { ...failed, machineLoad: stalled }), 1)).toContain(
    render(phrase("overload-machine")),
  );
});

it.each([
  "not-json",
  "malformed-message",
  "unknown-address",
  "trailing-text",
  "silent-node",
  "unresponsive",
] as const)("does not call a node slow if its clients waited for replies that never came: %s", (kind) => {
  expect(explain(createRun(130, { findings: [{ kind }] }), 400)).toBe("");
});

it.each(["late-reply", "duplicate-in-read"] as const)(
  "still calls a node slow beside the warning %s",
  (kind) => {
    const run = createRun(130, { findings: [{ kind }] });
    expect(explain(run, 400)).toContain(render(missedRate));
  },
);

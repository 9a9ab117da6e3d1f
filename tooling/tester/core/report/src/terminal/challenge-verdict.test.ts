import { buildTraceHeader, parseTestArguments } from "@gossip-glomers/engine";
import { TraceBuilder } from "@gossip-glomers/engine/testing";
import { Float } from "@gossip-glomers/trace";
import { expect, it } from "vitest";
import type { MeasuredRun } from "../summary/overload.ts";
import { renderPartVerdict } from "./challenge-verdict.ts";
import { createStyle } from "./style.ts";

/** The settings of challenges 3d and 3e. */
const EFFICIENT_BROADCAST = "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100";

function createRun(
  options: string,
  { msgsPerOp, medianMs, maxMs }: Record<"msgsPerOp" | "medianMs" | "maxMs", number>,
  overrides: Partial<MeasuredRun> = {},
): MeasuredRun {
  return {
    header: buildTraceHeader(parseTestArguments(["--bin", "any", ...options.split(" ")]), 7),
    valid: true,
    results: {
      net: { servers: { "msgs-per-op": new Float(msgsPerOp) } },
      workload: {
        "stable-latencies": new Map([
          [0.5, medianMs],
          [1, maxMs],
        ]),
      },
    },
    run: new TraceBuilder().run(),
    listAnomalies: () => [],
    ...overrides,
  };
}

const renderPlain = (run: MeasuredRun) => renderPartVerdict(run, createStyle(false).palette);

it("compares a passing run with each limit of its challenges", () => {
  expect(renderPlain(createRun(EFFICIENT_BROADCAST, { msgsPerOp: 1.04, medianMs: 282, maxMs: 433 }))).toEqual(
    {
      lines: [
        "3d: met. 1.04 messages per operation (limit 30), median latency 282 ms (limit 400 ms), max latency 433 ms (limit 600 ms).",
        "3e: met. 1.04 messages per operation (limit 20), median latency 282 ms (limit 1000 ms), max latency 433 ms (limit 2000 ms).",
      ],
      missedLimit: false,
    },
  );
});

it("names the limits that a valid run misses", () => {
  expect(renderPlain(createRun(EFFICIENT_BROADCAST, { msgsPerOp: 24, medianMs: 482, maxMs: 590 }))).toEqual({
    lines: [
      "3d: not met. Median latency 482 ms; the limit is 400 ms.",
      "3e: not met. 24 messages per operation; the limit is 20.",
    ],
    missedLimit: true,
  });
});

it("says that a measure must stay below a limit that it equals", () => {
  const { lines } = renderPlain(createRun(EFFICIENT_BROADCAST, { msgsPerOp: 20, medianMs: 1, maxMs: 1 }));
  expect(lines).toContain("3e: not met. 20 messages per operation; this must be less than 20.");
});

it("mentions a busy machine if it may have caused the miss", () => {
  const machineLoad = { seconds: 30, latestMs: 90, starvedSeconds: 0 };
  const run = { ...new TraceBuilder().run(), machineLoad };
  const [first] = renderPlain(
    createRun(EFFICIENT_BROADCAST, { msgsPerOp: 2, medianMs: 482, maxMs: 590 }, { run }),
  ).lines;
  expect(first).toMatch(/^3d: not met, perhaps because this machine was busy\. Median/);
});

it("handles challenges without limits, and limits that refer to another run", () => {
  const lines = (options: string, overrides: Partial<MeasuredRun> = {}) =>
    renderPlain(createRun(options, { msgsPerOp: 12.3, medianMs: 0, maxMs: 0 }, overrides)).lines;
  const twoNodeKafka = "-w kafka --concurrency 2n --time-limit 20 --rate 1000 --node-count 2";
  expect(lines("-w echo --node-count 1 --time-limit 10")).toEqual(["1: met."]);
  expect(lines("-w echo --node-count 1 --time-limit 10", { valid: false })).toEqual(["1: not met."]);
  expect(lines("-w echo --node-count 1 --time-limit 9")).toEqual([]);
  expect(lines("-w echo --node-count 1 --time-limit 10 --key-count 3")).toEqual(["1: met."]);
  expect(lines(`${twoNodeKafka} --key-count 3`)).toEqual([]);
  expect(lines(twoNodeKafka)).toEqual([
    "5b: met.",
    "5c: valid. 12.3 messages per operation; this must be less than in your run of 5b.",
  ]);
});

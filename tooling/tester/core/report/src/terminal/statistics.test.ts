import { buildTraceHeader, parseTestArguments } from "@gossip-glomers/engine";
import { runOfHistory } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { summarizeFigures } from "../summary/run-figures.ts";
import { renderStatistics } from "./statistics.ts";

const header = buildTraceHeader(parseTestArguments(["-w", "broadcast", "--bin", "any"]), 1);

test.each([
  { lostCount: 0, line: "Values      5 stable, 1 of these after a delay, 0 lost, max 40 ms" },
  { lostCount: 2, line: "Values      5 stable, 1 of these after a delay, 2 lost" },
])("shows a latency only if it covers every value ($lostCount lost)", ({ lostCount, line }) => {
  const counts = { "stable-count": 5, "stale-count": 1, "lost-count": lostCount };
  const results = { workload: { ...counts, "stable-latencies": new Map([[1, 40]]) } };
  const judged = {
    header,
    run: runOfHistory([]),
    valid: lostCount === 0,
    results,
    countServerBytes: () => null,
  };
  expect(renderStatistics(summarizeFigures(judged), 100)).toEqual([line]);
});

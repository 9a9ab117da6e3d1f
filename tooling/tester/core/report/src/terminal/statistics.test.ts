import { expect, test } from "vitest";
import { renderStatistics } from "./statistics.ts";

test.each([
  { lostCount: 0, line: "Values      5 stable, 0 lost, max 40 ms" },
  { lostCount: 2, line: "Values      5 stable, 2 lost" },
])("shows a latency only if it covers every value ($lostCount lost)", ({ lostCount, line }) => {
  const workload = { "stable-count": 5, "lost-count": lostCount, "stable-latencies": new Map([[1, 40]]) };
  const results = { "valid?": lostCount === 0, workload };
  expect(renderStatistics({ results, countServerBytes: () => null }, null, 100)).toEqual([line]);
});

import { setImmediate } from "node:timers/promises";
import { parseTestArguments } from "@gossip-glomers/engine";
import { resolveSubject } from "@gossip-glomers/programs/resolve-subject";
import { expect, test, vi } from "vitest";
import * as runner from "../run/run-test.ts";
import { createBuiltInTest } from "../run/test.ts";
import { Trials } from "./trials.ts";

test.each([
  { nodes: 1, batchSize: 24, peak: 30 },
  { nodes: 5, batchSize: 24, peak: 150 },
  { nodes: 25, batchSize: 6, peak: 150 },
  { nodes: 200, batchSize: 1, peak: 200 },
])("30 real-time trials of $nodes nodes run $peak processes at once", async ({ nodes, batchSize, peak }) => {
  const options = parseTestArguments(["-w", "echo", "--bin", process.execPath, "--node-count", `${nodes}`]);
  const original = createBuiltInTest(await resolveSubject(options.subject, process.cwd()), options, 1);
  let running = 0;
  const counts: number[] = [];
  vi.spyOn(runner, "runForVerdict").mockImplementation(async () => {
    running += nodes;
    counts.push(running);
    await setImmediate();
    running -= nodes;
    throw new Error("a trial that throws must release its processes too");
  });

  const trials = new Trials(() => true, original, { ms: Number.POSITIVE_INFINITY });
  await Promise.allSettled(Array.from({ length: 30 }, () => trials.tryCandidate(original)));

  expect(counts).toHaveLength(30);
  expect(Math.max(...counts)).toBe(peak);
  expect(trials.getBatchSize(nodes)).toBe(batchSize);
});

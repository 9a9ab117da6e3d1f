import { CHALLENGES, type Challenge, type Evidence } from "@gossip-glomers/engine";
import { describeMessage } from "@gossip-glomers/report/terminal";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { Interruption } from "../../cli/interruption.ts";
import { createRecordedOutput } from "../../cli/recorded-output.fixture.ts";
import { createErrorResult, type Report } from "../challenge-result.ts";
import { createResult } from "../results.fixture.ts";
import { scheduleRows } from "./schedule-rows.ts";

// The output includes durations, so the clock is frozen.
beforeEach(() => void vi.useFakeTimers({ toFake: ["performance"] }));
afterEach(() => void vi.useRealTimers());

type Facts = Partial<Evidence>;

const passing: Facts = {
  metrics: [
    ["msgs/op", 0.5],
    ["server bytes", 1000],
    ["median latency", 10],
    ["max latency", 20],
    ["unstored adds", 0],
    ["max side latency", 0],
  ],
};

/** Runs stub challenges, and records which ones are in progress as each starts. */
async function run(
  ids: readonly string[],
  listFacts: (row: Challenge, attempt: number) => Facts | Error,
  describeAttempt: (attempt: number) => Partial<Report> = () => ({}),
) {
  const tasks = CHALLENGES.filter(({ id }) => ids.includes(id)).map((row) => ({ row }));
  const output = createRecordedOutput();
  const context = { output, interruption: new Interruption(() => {}) };
  const running = new Set<string>();
  const concurrentIds: string[] = [];
  const attemptCounts = new Map<string, number>();
  const results = await scheduleRows(
    tasks,
    { jobs: 2, isRealTime: true },
    context,
    async ({ row }, onProgress, overlapsWith) => {
      running.add(row.id);
      concurrentIds.push([...running].join(" "));
      await new Promise(setImmediate);
      running.delete(row.id);
      attemptCounts.set(row.id, (attemptCounts.get(row.id) ?? 0) + 1);
      const facts = listFacts(row, attemptCounts.get(row.id) ?? 0);
      if (facts instanceof Error) return createErrorResult(facts.message);
      const report = {
        store: "store/1",
        notes: ["a note"],
        text: facts === passing ? "" : "VALID  broadcast",
        ...describeAttempt(attemptCounts.get(row.id) ?? 0),
      };
      const result = createResult(row, { ...facts, hasOverlapped: overlapsWith === "other rows" }, report);
      onProgress({ decision: result, text: "" });
      return result;
    },
  );
  return { results, concurrentIds, out: `${output.printed.join("\n")}\n` };
}

it("challenges run in parallel, except those with many nodes", async () => {
  const { concurrentIds, out } = await run(["1", "3a", "3d", "3e"], () => passing);
  expect(concurrentIds).toEqual(["3d", "3e", "1", "1 3a"]);
  expect(out).toMatch(/ {2}3d +testing .*\n✓ 3d +0\.0 s {3}0\.5 messages per operation, .* {3}store\/1\n/);
  expect(out).not.toContain("a note");
});

const delayed: Facts = {
  ...passing,
  status: "invalid",
  problem: "invalid",
  excusingWait: { waitedMs: 900, withinMs: 5000 },
};

it("a failure on a busy machine is repeated alone, and leaves a warning that names its run", async () => {
  const { concurrentIds, out, results } = await run(["3d", "4"], ({ id }, attempt) =>
    id === "3d" && attempt === 1 ? delayed : passing,
  );
  expect(concurrentIds).toEqual(["3d", "4", "3d"]);
  expect(out).toContain("↻ 3d  the machine was too busy; running this part again alone");
  const warning = { kind: "unrepeated-failure", cause: expect.stringMatching(/ store\/1$/) };
  expect(results.get("3d")).toMatchObject({
    verdict: { outcome: "passed" },
    report: { findings: [warning] },
  });
});

it("a repeat that fails in another way does not erase the first failure", async () => {
  const crash: Facts = { status: "crashed", problem: "crash", isProven: true };
  const first = { findings: [describeMessage("unresponsive", "n1 stopped answering.")] };
  const { results } = await run(
    ["1"],
    (_, attempt) => (attempt === 1 ? delayed : crash),
    (attempt) => (attempt === 1 ? first : {}),
  );
  const warning = {
    kind: "unrepeated-failure",
    headline: expect.stringMatching(/^An earlier attempt failed too/),
    cause: "The failure: n1 stopped answering. The run is in store/1",
  };
  expect(results.get("1")).toMatchObject({ verdict: { outcome: "failed" }, report: { findings: [warning] } });
});

it("each row that was not judged is repeated once", async () => {
  expect((await run(["3d", "3e"], () => delayed)).concurrentIds).toEqual(["3d", "3e", "3d", "3e"]);
});

it("the error is printed for a challenge without a report", async () => {
  expect((await run(["1"], () => new Error("it was killed"))).out).toMatch(/✗ 1 +0\.0 s {3}it was killed\n/);
});

it("a challenge that a busy machine may have failed is not marked as failed", async () => {
  const { out } = await run(["1"], () => delayed);
  expect(out).toMatch(/\? 1 +0\.0 s {3}incorrect behaviour, on a busy machine\n/);
  expect(out).not.toContain("✗");
});

it("a failure beside other rows counts only if it recurs alone, and is otherwise a warning", async () => {
  const crash: Facts = { status: "crashed", problem: "crash", isProven: true };
  const { concurrentIds, results } = await run(["1", "3a"], ({ id }, attempt) =>
    id === "1" || attempt === 1 ? crash : passing,
  );
  expect(concurrentIds).toEqual(["1", "1 3a", "1", "3a"]);
  expect([...results.values()]).toMatchObject([
    { verdict: { outcome: "failed" } },
    { verdict: { outcome: "passed" }, report: { findings: [{ kind: "unrepeated-failure" }] } },
  ]);
});

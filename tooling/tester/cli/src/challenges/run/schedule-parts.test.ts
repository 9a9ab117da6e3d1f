import { type Evidence, PARTS, type RetryCause } from "@gossip-glomers/challenges";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { Interruption } from "../../terminal/interruption.ts";
import { createRecordedOutput } from "../../terminal/recorded-output.fixture.ts";
import { createErrorResult } from "../part-result.ts";
import { createResult } from "../results.fixture.ts";
import { scheduleParts } from "./schedule-parts.ts";

// The output includes durations, so the clock is frozen.
beforeEach(() => void vi.useFakeTimers({ toFake: ["performance"] }));
afterEach(() => void vi.useRealTimers());

const DISPLAY = { isSlow: true, isOverview: false, defersFailures: false, isOnlyPart: false };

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

/**
 * Runs stub challenges. Records which are running whenever a challenge starts or resumes alone.
 *
 * @param loners - the challenges that ask to run their second half alone
 */
async function run(ids: readonly string[], facts: Facts | Error, loners: readonly string[] = []) {
  const tasks = PARTS.filter(({ id }) => ids.includes(id)).map((part) => ({ part }));
  const output = createRecordedOutput();
  const context = { output, interruption: new Interruption(() => {}) };
  const running = new Set<string>();
  const concurrentIds: string[] = [];
  async function work(id: string): Promise<void> {
    running.add(id);
    concurrentIds.push([...running].join(" "));
    await new Promise(setImmediate);
    running.delete(id);
  }
  const options = { jobs: 2, isRealTime: true, display: DISPLAY };
  await scheduleParts(tasks, options, context, async ({ part }, slot) => {
    await work(part.id);
    if (loners.includes(part.id)) {
      await slot.waitUntilAlone();
      await work(part.id);
      await slot.waitUntilAlone();
    }
    if (facts instanceof Error) return createErrorResult(facts.message);
    const result = createResult(part, facts, { store: "store/1", notes: ["a note"] });
    slot.onProgress({ decision: result, text: "" });
    return result;
  });
  return { concurrentIds, out: `${output.printed.join("\n")}\n` };
}

it("challenges run in parallel, except those with many nodes, which run last", async () => {
  const { concurrentIds, out } = await run(["1", "3a", "3d", "3e"], passing);
  expect(concurrentIds).toEqual(["1", "1 3a", "3d", "3e"]);
  expect(out).toMatch(/ {2}3d +testing .*\n✓ 3d +0\.0 s {3}0\.5 messages per operation, .* {3}store\/1\n/);
  expect(out).not.toContain("a note");
});

it("a challenge that asks to be alone lets all others go first, and then has the machine to itself", async () => {
  const { concurrentIds } = await run(["1", "2", "3a", "3d"], passing, ["1", "2", "3d"]);
  expect(concurrentIds).toEqual(["1", "1 2", "2 3a", "3d", "1", "2", "3d"]);
});

it("with `keepsOrder`, a part's lines wait for the earlier parts, and for no later one", async () => {
  const tasks = PARTS.filter(({ id }) => ["1", "2", "3a"].includes(id)).map((part) => ({ part }));
  const output = createRecordedOutput();
  const context = { output, interruption: new Interruption(() => {}) };
  const endById = new Map<string, () => void>();
  const options = { jobs: 3, isRealTime: false, keepsOrder: true, display: { ...DISPLAY, isSlow: false } };
  const scheduled = scheduleParts(tasks, options, context, async ({ part }) => {
    await new Promise<void>((resolve) => endById.set(part.id, resolve));
    return createErrorResult("it was killed");
  });
  async function endAndListPrinted(id: string): Promise<readonly (string | undefined)[]> {
    endById.get(id)?.();
    await new Promise(setImmediate);
    return output.printed.map((line) => line.split(" ")[1]);
  }
  await new Promise(setImmediate);
  expect(await endAndListPrinted("2")).toEqual([]);
  expect(await endAndListPrinted("1")).toEqual(["1", "2"]);
  expect(await endAndListPrinted("3a")).toEqual(["1", "2", "3a"]);
  await scheduled;
});

it("the error is printed for a challenge without a report", async () => {
  expect((await run(["1"], new Error("it was killed"))).out).toMatch(/✗ 1 +0\.0 s {3}it was killed\n/);
});

it.each<[RetryCause, string]>([
  ["load", "incorrect behaviour, on a busy machine"],
  ["old files", "incorrect behaviour; the reason"],
  ["unsupported feature", "the reason"],
])("a challenge that is not judged for %s is not marked as failed", async (cause, text) => {
  const environmentProblem = { cause, reason: "the reason" };
  const { out } = await run(["1"], { ...passing, status: "invalid", problem: "invalid", environmentProblem });
  expect(out).toContain(`? 1     0.0 s   ${text}\n`);
  expect(out).not.toContain("✗");
});

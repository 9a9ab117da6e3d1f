/**
 * Tests each shrinker mechanism separately. Most tests define failure as a message pattern, because any
 * pattern can be chosen.
 */
import { formatScript, parseTestArguments, type TestOptions } from "@gossip-glomers/engine";
import { resolveSubject } from "@gossip-glomers/programs/resolve-subject";
import { runTest } from "@gossip-glomers/runner/explain/run-and-explain";
import { createBuiltInTest } from "@gossip-glomers/runner/run/test";
import { countLines, getScript, withScript } from "@gossip-glomers/runner/shrink/changes";
import { listOperationRemovals, listWitnessEdits } from "@gossip-glomers/runner/shrink/edits";
import { getRun } from "@gossip-glomers/runner/shrink/extract-script";
import { listFinalPhaseEdits } from "@gossip-glomers/runner/shrink/final-operations";
import { narrowFaults } from "@gossip-glomers/runner/shrink/narrow-faults";
import { listNeighbourEdits } from "@gossip-glomers/runner/shrink/neighbours";
import { showsSameFailure } from "@gossip-glomers/runner/shrink/same-failure";
import { Search } from "@gossip-glomers/runner/shrink/search";
import { simplify } from "@gossip-glomers/runner/shrink/simplify";
import { measureRun } from "@gossip-glomers/runner/shrink/size";
import { findSmallFailures } from "@gossip-glomers/runner/shrink/small-runs";
import { Trials } from "@gossip-glomers/runner/shrink/trials";
import { involvesClient, type Run } from "@gossip-glomers/trace";
import { expect, test, vi } from "vitest";
import { fixture } from "../utils/glomers.ts";

const SEND_ONCE = ["-w", "broadcast", "--module", fixture("send-once.mjs"), "--node-count", "2"];

const BROADCASTS = Array.from({ length: 12 }, (_, index) => `${index + 1}s n0 broadcast ${index}`);

async function prepare(args: readonly string[], lines: readonly string[], fails: (run: Run) => boolean) {
  const options = parseTestArguments([...args, ...lines.flatMap((line) => ["--at", line])]);
  const subject = await resolveSubject(options.subject, process.cwd());
  const found = await runTest(createBuiltInTest(subject, options, 1));
  expect(fails(getRun(found.outcome))).toBe(true);
  return {
    found,
    trials: new Trials((outcome) => fails(getRun(outcome)), found, { ms: Number.POSITIVE_INFINITY }),
  };
}

/** Returns a letter for each message between nodes: x if it was lost, and o otherwise. */
function spellFates(run: Run): string {
  const messages = [...run.messages.values()].filter((message) => !involvesClient(message));
  return messages.map(({ id }) => (run.drops.has(id) ? "x" : "o")).join("");
}

function countLateLinks(run: Run): number {
  const late = [...run.messages.values()].filter(({ id, at }) => (run.deliveries.get(id) ?? at) - at >= 1e9);
  return new Set(late.map(({ src, dest }) => `${src} ${dest}`)).size;
}

test("one pass removes several operations, also from a program in a worker", async () => {
  const args = [
    "-w",
    "lin-kv",
    "--module",
    fixture("wal-store.mjs"),
    "--node-count",
    "1",
    "--no-final-phase",
  ];
  const lines = [1, 2, 3, 4].map((value) => `${value}s n0 write [0 ${value}]`);
  const { found, trials } = await prepare(args, lines, (run) => run.history.length > 0);
  const search = new Search(found, trials);
  await search.applyEach(listOperationRemovals(found));
  expect(getScript(search.best.options).operations).toHaveLength(1);
});

test("one edit leaves only the operations that the report cites", async () => {
  const lines = [...BROADCASTS, "4.5-5.5s lose n0->n1"];
  const { found } = await prepare(SEND_ONCE, lines, (run) => spellFates(run).includes("x"));
  const [boldest] = listWitnessEdits(found).map((edit) => getScript(edit(found.options)));
  expect(boldest?.operations.map(({ value }) => value)).toEqual([4]);
});

test("one edit drops the reads and the failed updates", async () => {
  const args = ["-w", "lin-kv", "--module", fixture("wal-store.mjs"), "--node-count", "1"];
  const lines = ["1s n0 write [0 1]", "2s n0 read [0 nil]", "3s n0 cas [0 [4 3]]", "4s n0 cas [0 [1 2]]"];
  const { found } = await prepare(args, lines, () => true);
  const guesses = listNeighbourEdits(found).map((edit) =>
    formatScript(getScript(edit(found.options)), ["n0"]),
  );
  expect(guesses).toContainEqual(["1s n0 write [0 1]", "4s n0 cas [0 [1 2]]"]);
});

/** The two nodes do not replicate their data. */
const TWO_STORES = ["-w", "lin-kv", "--module", fixture("wal-store.mjs"), "--node-count", "2"];

test("the boldest edit keeps the updates that a cited cas depends on", async () => {
  const unneeded = ["1s n0 write [0 9]", "2s n0 write [7 1]"];
  const needed = ["3s n0 write [0 1]", "4s n0 cas [0 [1 2]]", "5s n0 cas [0 [2 3]]", "6s n1 read [0 nil]"];
  const { found } = await prepare([...TWO_STORES, "--no-final-phase"], [...unneeded, ...needed], () => true);
  const [boldest] = listWitnessEdits(found).map((edit) =>
    formatScript(getScript(edit(found.options)), ["n0", "n1"]),
  );
  expect(boldest).toEqual(needed);
});

test("the final read that shows a failure replaces the final phase", async () => {
  const lines = [1, 2, 3].map((key) => `${key}s n0 write [${key} 1]`);
  const { found } = await prepare(TWO_STORES, lines, () => true);
  const budget = { ms: Number.POSITIVE_INFINITY };
  const trials = new Trials((outcome) => showsSameFailure(found.outcome, outcome), found, budget);
  const { options } = await simplify(found, trials);
  expect(options.finalPhase).toBe(false);
  expect(getScript(options).operations.map(({ f }) => f)).toEqual(["write", "read"]);
});

test("final reads that test convergence do not move into the script", async () => {
  const { found } = await prepare(SEND_ONCE, [...BROADCASTS, "4.5-5.5s lose n0->n1"], () => true);
  expect(listFinalPhaseEdits(found)).toEqual([]);
});

test("delays that are all needed become one fault", async () => {
  const faults = ["1-3s delay n0->n1 1500ms", "2-4s delay n1->n0 2000ms"];
  const lines = [...faults, "1.5s n0 broadcast 1", "3.5s n1 broadcast 2"];
  const { found, trials } = await prepare(SEND_ONCE, lines, (run) => countLateLinks(run) === 2);
  const { options } = await simplify(found, trials);
  expect(getScript(options).faults).toMatchObject([{ targets: ["n0->n1", "n1->n0"], delayMs: 2000 }]);
});

test("an idle start is cut, and the gaps between events stay", async () => {
  const hasGap = (run: Run): boolean => {
    const [first, second] = run.history.filter(({ type, f }) => type === "invoke" && f === "broadcast");
    return first !== undefined && second !== undefined && second.time - first.time === 3e9;
  };
  const { found, trials } = await prepare(SEND_ONCE, ["7s n0 broadcast 1", "10s n0 broadcast 2"], hasGap);
  const { options } = await simplify(found, trials);
  expect(getScript(options).operations.map(({ at }) => at)).toEqual([1e9, 4e9]);
});

test("random loss is not replaced by more scripted faults than the run had", async () => {
  const fails = (run: Run): boolean => /xo+x/.test(spellFates(run));
  const { found, trials } = await prepare([...SEND_ONCE, "--loss", "0.5"], BROADCASTS, fails);
  const { outcome, options } = await simplify(found, trials);
  const size = measureRun(getRun(outcome), options);
  expect(size.faults).toBe(1);
  expect(size.operations).toBeLessThan(BROADCASTS.length);
});

test.each(["constant", "uniform"])(
  "with %s latency, long faults are removed before pinning",
  async (distribution) => {
    const args = [...SEND_ONCE, "--latency", "10", "--latency-dist", distribution];
    const cuts = BROADCASTS.map((_, index) => `${index + 1}.4-${index + 1}.6s cut n1`);
    const { found, trials } = await prepare(args, [...cuts, ...BROADCASTS], () => true);
    // Every removal loses the failure, so the shrinker goes through all of its edits without running them.
    const repeat = vi
      .spyOn(trials, "repeat")
      .mockImplementation(async ({ options }) =>
        options.latencyDistribution === distribution &&
        options.pinnedNetwork === undefined &&
        countLines(options) === countLines(found.options)
          ? [{ ...found, options }]
          : [],
      );
    await simplify(found, trials, undefined, () => true);
    const candidates = repeat.mock.calls.map(([{ options }]) => options);
    const firstPinned = candidates.findIndex(({ pinnedNetwork }) => pinnedNetwork !== undefined);
    expect(firstPinned).toBeGreaterThan(0);
    expect(candidates.slice(0, firstPinned).map(getScript)).toContainEqual({
      faults: [],
      operations: getScript(found.options).operations,
    });
  },
);

test("an edit that loses the failure with the run's seed is tried with others", async () => {
  const fails = (run: Run): boolean => spellFates(run).includes("x");
  const { found, trials } = await prepare([...SEND_ONCE, "--loss", "0.3"], BROADCASTS, fails);
  const keepFirst = (options: TestOptions): TestOptions =>
    withScript(options, { faults: [], operations: getScript(options).operations.slice(0, 1) });
  const search = new Search(found, trials);
  await search.applyEach([keepFirst]);
  expect(search.best).toBe(found);
  await search.applyEach([keepFirst], 20);
  expect(getScript(search.best.options).operations).toHaveLength(1);
});

test("a delay is narrowed to the one message that must be late", async () => {
  const isLate = (run: Run): boolean =>
    [...run.messages.values()].some(({ id, at }) => at === 5e9 && (run.deliveries.get(id) ?? at) > at);
  const { found, trials } = await prepare(SEND_ONCE, ["0s delay n0->n1 100ms", ...BROADCASTS], isLate);
  const search = new Search(found, trials);
  await narrowFaults(search);
  expect(getScript(search.best.options).faults).toMatchObject([{ from: 4.5e9, to: 5.5e9 }]);
});

test("a candidate that overruns a budget of work is abandoned, and no other follows it", async () => {
  const { found } = await prepare(SEND_ONCE, BROADCASTS, () => true);
  const trials = new Trials(() => true, found, { ms: Number.POSITIVE_INFINITY, events: 250 });
  expect(await trials.tryCandidate(found)).toBeNull();
  expect(await trials.tryCandidate(found)).toBeNull();
  expect(trials.count).toBe(1);
  expect(trials.budgetUsed).toBe(251 / 250);
});

test("the search goes on after one step has used up its part of the budget", async () => {
  const { found, trials } = await prepare(SEND_ONCE, BROADCASTS, () => true);
  const budgetUsed = vi.spyOn(trials, "budgetUsed", "get").mockReturnValue(0.8);
  await trials.runWithShare(0.5, async () => {
    expect(await trials.tryCandidate(found)).not.toBeNull();
    budgetUsed.mockReturnValue(0.91);
    expect(await trials.tryCandidate(found)).toBeNull();
  });
  expect(await trials.tryCandidate(found)).not.toBeNull();
  expect(trials.hasRunOutOfBudget).toBe(true);
});

test("the search for small runs starts even if removals have used most of the budget", async () => {
  const { found, trials } = await prepare(SEND_ONCE, BROADCASTS, () => true);
  vi.spyOn(trials, "budgetUsed", "get").mockReturnValue(0.9);
  expect((await findSmallFailures(found, trials).next()).done).toBe(false);
});

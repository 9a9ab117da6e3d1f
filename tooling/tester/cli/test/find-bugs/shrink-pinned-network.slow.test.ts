/** The shrinker pins the network, so that an edit does not change the fates of other messages. */

import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { parseTestArguments, type TestOptions, toTestArguments } from "@gossip-glomers/engine";
import { resolveSubject } from "@gossip-glomers/programs/resolve-subject";
import type { TestSubject } from "@gossip-glomers/programs/resolved-subject";
import { runTest } from "@gossip-glomers/runner/explain/run-and-explain";
import { type CompletedRun, runForVerdict } from "@gossip-glomers/runner/run/run-test";
import { createBuiltInTest, vary } from "@gossip-glomers/runner/run/test";
import { getScript, withScript } from "@gossip-glomers/runner/shrink/changes";
import { extractScript, getRun } from "@gossip-glomers/runner/shrink/extract-script";
import { pinArrivals, pinDraws } from "@gossip-glomers/runner/shrink/pin-network";
import { showsSameFailure } from "@gossip-glomers/runner/shrink/same-failure";
import { shrink } from "@gossip-glomers/runner/shrink/shrink";
import { Trials } from "@gossip-glomers/runner/shrink/trials";
import { involvesClient, listFaults, type Run } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { beforeAll, expect, test } from "vitest";
import { fixture } from "../utils/glomers.ts";

/** Describes when each message between nodes was sent after the first second, and when it arrived. */
function listLaterFates(run: Run): readonly string[] {
  const later = [...run.messages.values()].filter((message) => !involvesClient(message) && message.at > 1e9);
  return later.map(({ id, src, dest, at }) => `${src} ${dest} ${at} ${run.deliveries.get(id) ?? "lost"}`);
}

test("on a pinned network, removing an operation leaves the fates of later messages as they were", async () => {
  const lines = [1, 2, 3, 4, 5].map((second) => `${second}s n0 broadcast ${second}`);
  const original = parseTestArguments([
    ...["-w", "broadcast", "--module", fixture("send-once.mjs"), "--node-count", "2"],
    ...["--latency", "50", "--latency-dist", "uniform", "--loss", "0.3"],
    ...[...lines, "6s n0 read"].flatMap((line) => ["--at", line]),
  ]);
  const subject = await resolveSubject(original.subject, process.cwd());
  const run = async (options: typeof original): Promise<Run> =>
    getRun((await runTest(createBuiltInTest(subject, options, 1))).outcome);
  const runWithoutFirst = (options: typeof original): Promise<Run> => {
    const { faults, operations } = getScript(options);
    return run(withScript(options, { faults, operations: operations.slice(1) }));
  };

  const whole = await run(original);
  expect(listLaterFates(await runWithoutFirst(original))).not.toEqual(listLaterFates(whole));
  expect(listLaterFates(await runWithoutFirst(pinDraws(whole, original)))).toEqual(listLaterFates(whole));
});

const REGISTER = ["-w", "lin-kv", "--module", fixture("quorum-register.mjs"), "--node-count", "3"];

let register: TestSubject;

beforeAll(async () => {
  register = await resolveSubject(parseTestArguments(REGISTER).subject, process.cwd());
});

function runRegister(flags: string, seed: number): Promise<CompletedRun> {
  const options = parseTestArguments([...REGISTER, "--concurrency", "2n", ...flags.split(" ")]);
  return runForVerdict(createBuiltInTest(register, options, seed));
}

async function rerun(original: CompletedRun, options: TestOptions): Promise<Run> {
  return getRun((await runForVerdict(vary(original, { options }))).outcome);
}

function toScript({ outcome, options }: CompletedRun): TestOptions {
  return withScript(options, extractScript(getRun(outcome), options));
}

/** Describes the clients' history before `end`, with times in microseconds. */
function describeHistory({ history }: Run, end: number): readonly string[] {
  return history
    .filter(({ process, time }) => process !== "nemesis" && time < end)
    .map(({ time, type, f, value }) => `${Math.floor(time / 1e3)} ${type} ${f} ${JSON.stringify(value)}`);
}

const faultFlags = fc
  .tuple(
    fc.constantFrom(0, 1, 10, 50),
    fc.constantFrom("constant", "uniform", "exponential"),
    fc.constantFrom("--reorder 0", "--reorder 30", "--fifo"),
    fc.subarray(["partition", "one-way", "pause", "kill", "straggle"], { minLength: 1 }),
    fc.subarray(["--loss 0.1", "--duplicate 0.2", "--slow n1=20", "--aim", "--brief-faults"]),
  )
  .map(([latency, distribution, order, faults, others]) =>
    [`--latency ${latency} --latency-dist ${distribution}`, order, `--faults ${faults}`, ...others].join(" "),
  );

test.each([4, ...includeIfNightly(60)])(
  "for %i seeds and faults, the pinned run has the history of its original",
  async (numRuns) => {
    const property = fc.property(faultFlags, fc.nat(), async (flags, seed) => {
      const original = await runRegister(`--rate 50 --time-limit 2 --nemesis-interval 0.4 ${flags}`, seed);
      const run = getRun(original.outcome);
      expect((await rerun(original, pinDraws(run, original.options))).events).toEqual(run.events);
      // Compare only up to the time limit. The original's main phase ends there, but the script's ends at its
      // last line.
      const scripted = await rerun(original, pinDraws(run, toScript(original)));
      expect(describeHistory(scripted, 2e9)).toEqual(describeHistory(run, 2e9));
    });
    await fc.assert(property, { numRuns, endOnFailure: true });
  },
);

test("with pinned arrivals, writes complete at the same times after concurrent reads are removed", async () => {
  const original = await runRegister("--rate 100 --time-limit 1 --latency 10 --latency-dist uniform", 1);
  const listWrites = (run: Run): readonly string[] =>
    describeHistory(run, 1e9).filter((entry) => entry.includes("ok write"));
  const pinned = pinArrivals(getRun(original.outcome), toScript(original));
  const operations = getScript(pinned).operations.filter(({ f }) => f !== "read");
  const writes = listWrites(await rerun(original, withScript(pinned, { faults: [], operations })));
  expect(writes.length).toBeGreaterThan(5);
  expect(writes).toEqual(listWrites(getRun(original.outcome)));
});

test("on a pinned network, a kill does not move to a later operation when its own is removed", async () => {
  const lines = ["0.5-0.6s kill n0 after send query", "1s n0 read [0 nil]", "3s n0 read [0 nil]"];
  const options = parseTestArguments([...REGISTER, ...lines.flatMap((line) => ["--at", line])]);
  const original = await runForVerdict(createBuiltInTest(register, options, 1));
  const pinned = pinDraws(getRun(original.outcome), original.options);
  const { faults, operations } = getScript(pinned);
  const withoutFirst = withScript(pinned, { faults, operations: operations.slice(1) });
  expect(listFaults(await rerun(original, pinned))).toMatchObject([{ kind: "kill", from: 1e9 }]);
  expect(listFaults(await rerun(original, withoutFirst))).toEqual([]);
});

test("a race under random latency and loss shrinks to a command with a few operations", {
  tags: "nightly",
}, async () => {
  const found = await runRegister(
    "--rate 100 --time-limit 25 --latency 10 --latency-dist uniform --loss 0.15",
    1,
  );
  const budget = { ms: Number.POSITIVE_INFINITY, events: 300_000 };
  const trials = new Trials((outcome) => showsSameFailure(found.outcome, outcome), found, budget);
  const { run } = await shrink(found, trials);
  const options = parseTestArguments(toTestArguments(run.options));
  expect(options.script?.operations.length).toBeLessThanOrEqual(10);
  const repeated = await runForVerdict(createBuiltInTest(register, options, run.seed));
  expect(showsSameFailure(found.outcome, repeated.outcome)).toBe(true);
});

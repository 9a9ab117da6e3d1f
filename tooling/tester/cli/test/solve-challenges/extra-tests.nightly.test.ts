/**
 * Tests what a pass of `glomers challenges` guarantees. Runs whole parts on many nodes with subtle bugs, and
 * checks the reported reasons and remarks.
 */

import { phrase } from "@gossip-glomers/diagnostics";
import { splitShellWords } from "@gossip-glomers/engine";
import { afterAll, describe, expect, it } from "vitest";
import { LUCKY_COUNTER_SEED, readFailedRun, run, runExtraTestsOnly } from "../utils/extra-tests.ts";
import { createTempDirectory, glomers } from "../utils/glomers.ts";
import { ANY_NUMBER, ANY_WORD, regex, toPattern } from "../utils/wording.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());

describe("a part fails", () => {
  it("if its node needs a fresh seq-kv, with the reason and a command that repeats the extra test", async () => {
    const { code, out } = await run(
      directory.path,
      "challenges 4 --verbose",
      "plain-read",
      LUCKY_COUNTER_SEED,
    );
    expect(out).toContain('incorrect behaviour in the extra test "stale reads"');
    expect(out.replace(/\s+/g, " ")).toContain("seq-kv returns the stalest values allowed");
    expect(code).toBe(1);

    const [, command = ""] = /^This run +glomers (test .*)$/m.exec(out) ?? [];
    const repeated = await glomers(directory.path, ...splitShellWords(command));
    const headline = /^INVALID .*$/m;
    expect(repeated.out).toContain(headline.exec(out)?.[0]);
  });

  const silences = [
    phrase("stopped-replying", { node: "n1", count: ANY_NUMBER }),
    phrase("request-unanswered", { node: "n1", type: ANY_WORD, client: ANY_WORD }),
  ];
  const missingKey = ["read", "cas"].map((type) =>
    phrase("key-not-found", { node: ANY_WORD, service: "seq-kv", type, key: { json: '"total"' } }),
  );
  const ignoredAdd = ["n1", "n2"].map((node) => phrase("final-request-unanswered", { node, type: "add" }));
  // The official tests of 3d and 3e have no partitions, so the report must quote the condition that requires one.
  const mustSurvivePartition =
    /incorrect behaviour in the extra test "healed partition".*\sTo\spass:[^.]*\seven\safter\sa\spartition\./s;

  it.each<[part: string, mode: string, reason: RegExp, failedRun?: RegExp]>([
    ["4", "lost-update", /incorrect behaviour/, /smoke|stale reads|contention/],
    ["3c", "no-retry", /incorrect behaviour in the extra test "healed partition"/],
    ["3c", "catches-up-slowly", /incorrect behaviour in the extra test "final partition"/],
    ["3d", "no-retry", mustSurvivePartition],
    ["3e", "no-retry", mustSurvivePartition],
    ["3b", "hangs-late", regex`✗ 3b .* incorrect behaviour\n[^]*${silences}`],
    ["6b", "waits-for-service", /transactions through a service.*not totally available/s, /^(?!official)/],
    ["3c", "values-in-service", /values kept in a service\n/, /smoke/],
    ["4", "fails-on-missing-key", regex`incorrect behaviour\n[^]*${missingKey}`, /smoke/],
    ["4", "ignores-adds", regex`incorrect behaviour\n[^]*${ignoredAdd}`, /smoke/],
    [
      "4",
      "ignores-adds-under-load",
      /in the extra test "healthy cluster".*n1 and n2 never replied to any add request\./s,
    ],
    ["5b", "steps-over-gap", /incorrect behaviour in the extra test "slow node"/],
    ["3a", "unwritten", /incorrect behaviour\n/, /smoke/],
    ["1", "sometimes-malformed", /✗ 1 .* incorrect behaviour\n.*n0 sends a malformed reply/s],
  ])("%s: %s", async (part, mode, reason, failedRun) => {
    const { code, out } = await run(directory.path, `challenges ${part} --verbose`, mode);
    expect(out).toMatch(reason);
    expect(code).toBe(1);
    if (failedRun !== undefined) expect(await readFailedRun(directory.path)).toMatch(failedRun);
  });

  it("if its counter gives up on a refused cas, also with a seed whose random adds hide that", async () => {
    const { code, out } = await run(directory.path, "challenges 4", "gives-up-on-cas", LUCKY_COUNTER_SEED);
    expect(out).toContain('in the extra test "last add"');
    expect(code).toBe(1);
  });

  it("only in the official test with --maelstrom-compat", async () => {
    const { out } = await run(directory.path, "challenges 3a --maelstrom-compat --verbose", "unwritten");
    expect(out).toMatch(/✗ 3a .* incorrect behaviour$/m);
  });
});

describe("a part passes", () => {
  it.each([
    ["3b", "no-retry", "needs no retries where there are no partitions"],
    ["3b", "values-in-service", "its page does not forbid"],
    ["3c --maelstrom-compat", "values-in-service", "Maelstrom does not forbid"],
    ["3c", "paced", "keeps up with the official rate, but not with a burst"],
  ])("%s: %s, which %s", async (part, mode) => {
    expect((await run(directory.path, `challenges ${part}`, mode)).code).toBe(0);
  });

  it.each([
    ["4", "polling", /warning in the extra test "stale reads": The nodes poll seq-kv/],
    ["4", "waits-in-init", /warning in the extra test "stale reads": The nodes poll seq-kv/],
    ["3a", "warms-up", /not tested: much of the first extra test and the extra test "contention"/],
    [
      "3a --maelstrom-compat",
      "no-retry",
      /not tested: the extra tests and the final phase, which --maelstrom-compat skips/,
    ],
    ["1", "slow-echo", /not tested: the full load, .* to 1\d of 50 operations/],
    [
      "3a",
      "answers-init-twice",
      toPattern(
        phrase("replied-twice", { node: ANY_WORD, type: "init", client: ANY_WORD }),
        phrase("advice-second-reply-may-mute"),
        phrase("advice-library-answers-init"),
      ),
    ],
    [
      "3a",
      "repeats-values",
      toPattern(
        "warning:",
        phrase("unexpected-value", { node: ANY_WORD, value: { edn: ANY_WORD }, reason: "duplicate-in-read" }),
      ),
    ],
  ])("%s: %s, with a remark", async (part, mode, warning) => {
    const { code, out } = await run(directory.path, `challenges ${part}`, mode);
    expect(out.replace(/\s+/g, " ")).toMatch(warning);
    expect(code).toBe(0);
  });
});

describe("the rolling partition finds an acknowledgement that removes another entry of a retry queue", () => {
  it.each([
    ["3c", "removes-by-stale-index", 1],
    ["3c", "removes-by-stale-index", 2],
    ["3c", "removes-by-stale-index", 3],
    ["3d", "leaf-clears-queue", 1],
  ])("%s: %s, with seed %i", async (id, mode, seed) => {
    const completed = await runExtraTestsOnly(id, mode, { seed });
    expect(completed.at(-1)?.evidence).toMatchObject({ run: "rolling partition", problem: "invalid" });
  });

  it("and passes a queue that removes just the acknowledged one", async () => {
    const completed = await runExtraTestsOnly("3c", "retry-queue");
    expect(completed.at(-1)?.evidence).toMatchObject({ run: "rolling partition", problem: null });
  });
});

describe("the extra tests do not accuse a node that relies on", () => {
  it.each([
    ["the order of a link", "5b", "streams-log"],
    ["a service to save its state in the background", "6b", "saves-in-background"],
    ["seq-kv retaining only 32 states", "4", "pads-history"],
  ])("%s", async (_, id, mode) => {
    const completed = await runExtraTestsOnly(id, mode);
    expect(
      completed.filter(({ verdict }) => verdict !== "passed").map(({ evidence }) => evidence.run),
    ).toEqual([]);
  });
});

it.each(["hangs-on-timeout", "exits-on-timeout"])(
  "only a wrong result fails the slow node run: %s",
  async (mode) => {
    const completed = await runExtraTestsOnly("5b", mode);
    expect(completed.map(({ verdict }) => verdict)).toEqual(["passed", "passed", "too slow"]);
  },
);

it.each(["plain-read", "gives-up-on-cas"])(
  "a counter that needs a fresh seq-kv also fails with the short recovery of real time: %s",
  async (mode) => {
    const completed = await runExtraTestsOnly("4", mode, { isRealTime: true, seed: LUCKY_COUNTER_SEED });
    expect(completed.at(-1)?.evidence).toMatchObject({
      problem: "invalid",
      run: expect.stringMatching(/stale reads|last add/),
    });
  },
);

describe("the short recovery of real time", () => {
  async function runAsProcess(mode: string) {
    const completed = await runExtraTestsOnly("3c", mode, { isRealTime: true });
    return completed.map(({ verdict, run }) => `${verdict} after ${run.options.recoverySeconds} s`);
  }

  it("does not accuse a node that gossips every few seconds", async () => {
    expect(await runAsProcess("slow-gossip")).toEqual(
      [11, 29, 13, 17, 10].map((seconds) => `passed after ${seconds} s`),
    );
  });

  it("is enough for a node at which nothing succeeds", async () => {
    const completed = await runExtraTestsOnly("4", "fails-on-missing-key", { isRealTime: true });
    expect(completed.map(({ verdict, run }) => [verdict, run.options.recoverySeconds])).toEqual([
      ["failed", 1],
    ]);
  });

  it("gives way to the full one before a node is accused", async () => {
    expect(await runAsProcess("no-retry")).toEqual([
      "passed after 1 s",
      "passed after 1 s",
      "failed after 13 s",
    ]);
  });
});

it.each(["ping-pong", "flood"])("a program in virtual time is stopped by a storm: %s", async (mode) => {
  const { out, err } = await run(
    directory.path,
    "test -w broadcast --node-count 5 --rate 10 --time-limit 5",
    mode,
  );
  expect(out).toContain("stopped by a storm");
  expect(err).toBe("");
});

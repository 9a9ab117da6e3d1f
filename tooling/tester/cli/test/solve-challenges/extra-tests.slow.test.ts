/**
 * Checks that extra tests catch their target bugs, and that a run is repeated if the tester may have
 * caused its failure. Also tests a program's latency in virtual time.
 */

import { copyFileSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Overlap } from "@gossip-glomers/challenges";
import { planRuns } from "@gossip-glomers/challenges";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import type { Executor } from "@gossip-glomers/runner/parts/create-executor";
import { loadStoredCase } from "@gossip-glomers/runner/shrink/stored-case";
import { afterAll, describe, expect, it } from "vitest";
import { getPart } from "../../src/challenges/results.fixture.ts";
import { warnOfRetriedAttempts } from "../../src/challenges/run/unrepeated-failures.ts";
import {
  createPart,
  execute,
  LUCKY_COUNTER_SEED,
  PROGRAM,
  run,
  runExtraTestsOnly,
} from "../utils/extra-tests.ts";
import { createTempDirectory, fixture, glomers } from "../utils/glomers.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());

it.each([
  { id: "3a", mode: "unwritten", name: "smoke" },
  { id: "3c", mode: "no-retry", name: "healed partition" },
  { id: "3c", mode: "drops-silent-peer", name: "final partition" },
  { id: "3c", mode: "removes-by-stale-index", name: "rolling partition" },
  { id: "4", mode: "plain-read", name: "stale reads", seed: LUCKY_COUNTER_SEED },
  { id: "4", mode: "gives-up-on-cas", name: "last add", seed: LUCKY_COUNTER_SEED },
  { id: "5b", mode: "steps-over-gap", name: "slow node" },
  ...includeIfNightly(
    { id: "3c", mode: "retries-for-15-seconds", name: "final partition" },
    { id: "3c", mode: "gossips-newest-50", name: "final partition" },
    { id: "3c", mode: "credits-last-neighbour", name: "rolling partition" },
    { id: "4", mode: "counts-resent-adds", name: "healed partition" },
    { id: "4", mode: "drops-first-add", name: "stale reads" },
  ),
])("the $name run of $id is the first to catch $mode", async ({ id, mode, name, seed = 1 }) => {
  const completed = await runExtraTestsOnly(id, mode, { seed });
  expect(completed.find(({ verdict }) => verdict === "failed")?.evidence.run).toBe(name);
});

it.each([
  { id: "4", mode: "gives-up-on-read", name: "final partition", status: "valid" },
  ...includeIfNightly({
    id: "3c",
    mode: "gives-up-on-replication",
    name: "rolling partition",
    status: "invalid",
  }),
])(
  "bounded waits in two partitions do not add up to a failure: $mode",
  async ({ id, mode, name, status }) => {
    const completed = await runExtraTestsOnly(id, mode);
    expect(completed.at(-1)?.evidence).toMatchObject({ run: name, status, problem: null });
  },
);

it.each(["replies-without-id", ...includeIfNightly("peer-replies-without-id")])(
  "a reply that no client can match is no sign of a slow node: %s",
  async (mode) => {
    const { code, out } = await run(directory.path, "challenges 4 --json", mode);
    expect([code, JSON.parse(out).tests[0].findings[0].kind]).toEqual([1, "unheard-answer"]);
  },
);

it("the report of an unmatched reply lists the line that sent it, and not the one that stored its value", async () => {
  const counter = readFileSync(fixture("lost-values/merges.mjs"), "utf8").replace(
    "answer(request, { value: total });",
    'post(request.src, { type: "read_ok", value: total });',
  );
  writeFileSync(join(directory.path, "unmatched.mjs"), counter);
  copyFileSync(fixture("lost-values/wire.mjs"), join(directory.path, "wire.mjs"));
  const { out } = await glomers(
    directory.path,
    "test",
    "-w",
    "g-counter",
    "--node-count",
    "1",
    "--module",
    "unmatched.mjs",
    "--at",
    "0s n0 add 3",
    "--at",
    "1s n0 read",
  );
  expect(out).toContain("post(request.src");
});

it("a counter that needs an add on every node passes with a warning", { tags: "nightly" }, async () => {
  const { code, out } = await run(directory.path, "challenges 4 --virtual --json", "needs-add-on-every-node");
  expect(code).toBe(0);
  expect(JSON.parse(out).tests[0].findings).toMatchObject([
    { kind: "advisory-failure", severity: "warning" },
  ]);
});

it("a node that is not ready during the short runs gets the later ones too, and fails none", async () => {
  const completed = await runExtraTestsOnly("3b", "warms-up");
  expect(completed.map(({ verdict }) => verdict)).toEqual(["too short", "too short"]);
});

it("a node that hangs when Maelstrom's own run has no more to ask fails, but not with --maelstrom-compat", async () => {
  expect((await run(directory.path, "challenges 3b --json", "hangs-late")).code).toBe(1);
  expect((await run(directory.path, "challenges 3b --json --maelstrom-compat", "hangs-late")).code).toBe(0);
});

it("a run whose node exits has crashed, and no load can excuse that", async () => {
  const completed = await runExtraTestsOnly("1", "exit", { file: fixture("misbehave.mjs") });
  expect(completed.at(-1)?.evidence).toMatchObject({ status: "crashed", isProven: true });
});

it("an official test ends once it is over its budget of messages, and has a lower bound for a figure", async () => {
  const { part, executor } = await createPart("3d", "no-retry");
  const official = planRuns(part).filter(({ kind }) => kind === "official");
  expect(official).toMatchObject([{ budget: { maxMessages: 120_000, minMessagesPerOp: 50 } }]);
  const plan = official.map((run) => ({ ...run, budget: { maxMessages: 500, minMessagesPerOp: 50 } }));
  const [executed] = await execute(part, plan, executor);
  expect(executed?.evidence).toMatchObject({ isOverBudget: true, metrics: [["msgs/op", 50]] });
  expect(executed?.run.outcome.events.at(-1)?.at).toBeLessThan(2e9);
});

describe("the official test of a node that makes a mistake in its third second", () => {
  function writeNode(mistake: string): string {
    const file = join(directory.path, "late-mistake.mjs");
    writeFileSync(
      file,
      `import { createInterface } from "node:readline";
      let isDue = false;
      setTimeout(() => { isDue = true; }, 2200);
      for await (const line of createInterface({ input: process.stdin })) {
        const { src, dest, body } = JSON.parse(line);
        const reply = { type: body.type + "_ok", in_reply_to: body.msg_id, echo: body.echo };
        if (isDue) { isDue = false; ${mistake}; }
        console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
      }`,
    );
    return file;
  }

  async function runOfficialTest(mistake: string) {
    const { part, executor } = await createPart("1", "", { file: writeNode(mistake) });
    const official = planRuns(part).filter(({ kind }) => kind === "official");
    const [executed] = await execute(part, official, executor);
    return executed;
  }

  it.each(['reply.type = "echo_okay"', 'console.log("debug")'])(
    "ends after that second, and its command repeats the shorter run: %s",
    async (mistake) => {
      const executed = await runOfficialTest(mistake);
      expect(executed?.evidence).toMatchObject({ problem: "invalid", hasEndedEarly: true });
      expect(executed?.run.options.timeLimitSeconds).toBe(3);
      expect(executed?.run.again).toContain(" --time-limit 3 ");
    },
  );

  it("leaves only the shorter run in the store", async () => {
    const { code } = await glomers(
      directory.path,
      "challenges",
      "1",
      "--module",
      writeNode('console.log("debug")'),
      "--store",
      "short",
    );
    expect(code).toBe(1);
    expect(readdirSync(join(directory.path, "short/echo"))).toEqual([expect.any(String), "latest"]);
  });

  it("runs in full if the node has only logged an error", async () => {
    const executed = await runOfficialTest('console.error(new TypeError("harmless"))');
    expect(executed?.evidence.problem).toBeNull();
    expect(executed?.run.options.timeLimitSeconds).toBe(10);
  });
});

describe("a slow node that breaks beside another cluster", () => {
  async function runAmong(overlapsWith: Overlap) {
    const { part, executor } = await createPart("3b", "slow-gossip");
    const broken = await createPart("3b", "unwritten");
    let running = 0;
    const start: Executor["start"] = (planned, conditions) => {
      running += 1;
      const chosen = running > 1 ? broken.executor : executor;
      return chosen.start(planned, conditions).finally(() => {
        running -= 1;
      });
    };
    const hasRoom = () => new Promise<boolean>((resolve) => setImmediate(resolve, true));
    const executed = await execute(
      part,
      planRuns(part),
      { ...executor, start, hasRoom },
      { isRealTime: true, overlapsWith },
    );
    expect(executed.map(({ evidence }) => evidence.problem)).toEqual([null, null, null]);
    return executed
      .filter(({ unexplained }) => unexplained.some(({ cause }) => cause === "overlap"))
      .map(({ planned }) => planned.name);
  }

  it("never meets one with --jobs 1", { tags: "nightly" }, async () =>
    expect(await runAmong("none")).toEqual([]),
  );

  it("otherwise gets that run again alone", async () =>
    expect(await runAmong("own runs")).toEqual(["official"]));
});

describe("a failure in real time that no repeat would show", () => {
  const idleMachine = { seconds: 30, latestMs: 0, starvedSeconds: 0 };

  /** Only the first run of 3b has the broken program. */
  async function runBrokenOnce(mode: string, file = PROGRAM, laterMode = "slow-gossip") {
    const { part, executor } = await createPart("3b", laterMode);
    const executors = [(await createPart("3b", mode, { file })).executor];
    const start: Executor["start"] = async (planned, conditions) => {
      const unsaved = await (executors.pop() ?? executor).start(planned, conditions);
      return { ...unsaved, run: { ...unsaved.run, machineLoad: idleMachine } };
    };
    return execute(
      part,
      planRuns(part),
      { ...executor, start },
      { isRealTime: true, overlapsWith: "other parts" },
    );
  }

  it("fails the part if a node has fallen silent, even beside other parts", async () => {
    const file = join(directory.path, "falls-silent.mjs");
    writeFileSync(
      file,
      `import { createInterface } from "node:readline";
      let count = 0;
      for await (const line of createInterface({ input: process.stdin })) {
        const { src, dest, body } = JSON.parse(line);
        const reply = { type: body.type + "_ok", in_reply_to: body.msg_id };
        if (body.type === "read") reply.messages = [];
        if (++count < 4 || dest !== "n1") console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
      }`,
    );
    const executed = await runBrokenOnce("", file);
    expect(executed.map(({ evidence }) => evidence)).toMatchObject([
      { run: "smoke", problem: "invalid", hasFallenSilent: true, environmentProblem: null },
    ]);
  });

  it("is otherwise a warning that names its stored run", async () => {
    // In the repeat, the nodes send nothing during recovery. The first run's short recovery therefore cannot
    // explain its failure.
    const executed = await runBrokenOnce("slow-gossip", PROGRAM, "no-retry");
    const warnings = executed
      .slice(-1)
      .flatMap((shown) => warnOfRetriedAttempts(getPart("3b"), executed, shown, directory.path));
    expect(executed.map(({ evidence }) => evidence.problem)).not.toContain("invalid");
    expect(warnings).toMatchObject([{ kind: "unrepeated-failure" }]);
    const store = warnings[0]?.cause.split(" ").at(-1) ?? "";
    expect((await glomers(directory.path, "check", store)).code).toBe(1);
  });

  it("is no warning if the nodes only need a longer recovery", { tags: "nightly" }, async () => {
    const executed = await runBrokenOnce("slow-gossip");
    expect(executed[0]?.run.options.recoverySeconds).toBeGreaterThan(1);
    expect(executed.flatMap(({ unexplained }) => unexplained)).toEqual([]);
  });
});

it("a failure in a run whose messages the search for a storm has delayed counts only if it recurs without", async () => {
  const { part, executor } = await createPart("3b", "no-retry");
  const broken = await createPart("3b", "unwritten");
  const start: Executor["start"] = async (planned, conditions) => {
    if (!conditions.mayEndEarly) return executor.start(planned, conditions);
    const unsaved = await broken.executor.start(planned, conditions);
    const outcome = { ...unsaved.run.outcome, hasDelayedMessages: true };
    return { ...unsaved, run: { ...unsaved.run, outcome } };
  };
  const executed = await execute(part, planRuns(part), { ...executor, start }, { isRealTime: true });
  expect(executed.map(({ evidence }) => evidence.problem)).toEqual([null, null, null]);
  expect(executed[0]?.unexplained).toMatchObject([{ cause: "storm experiment" }]);
});

it.each(["answers-init-twice", ...includeIfNightly("answers-init-again-before-topology")])(
  "a node that --maelstrom-compat ignores is told after which message: %s",
  async (mode) => {
    const { out, err } = await run(
      directory.path,
      "test -w broadcast --node-count 1 --time-limit 2 --maelstrom-compat",
      mode,
    );
    expect(`${out}${err}`.replace(/\s+/g, " ")).toMatch(/(INVALID|stopped:) n0 .*twice.*init.*c0.* ignored/);
  },
);

describe("a program in virtual time", () => {
  // With --verbose, a failure is not shrunk.
  const COUNTER = "test -w g-counter --node-count 3 --rate 100 --time-limit 5 --json --verbose";

  it("has hops that take time, unless --latency 0 is given", async () => {
    expect((await run(directory.path, COUNTER, "lost-update")).code).toBe(1);
    expect((await run(directory.path, `${COUNTER} --latency 0`, "lost-update")).code).toBe(0);
  });

  it("keeps the timing of a stored script", async () => {
    writeFileSync(join(directory.path, "script.txt"), "0s n0 add 1\n0.001s n1 add 2\n");
    expect((await run(directory.path, `${COUNTER} --script script.txt`, "lost-update")).code).toBe(0);
    expect(
      (await run(directory.path, `${COUNTER} --script script.txt --latency 1`, "lost-update")).code,
    ).toBe(1);
  });

  it("keeps the latency of a stored run whose command does not name it", async () => {
    await run(
      directory.path,
      "test -w echo --node-count 1 --time-limit 1 --latency 0 --store old",
      "sometimes-malformed",
    );
    const file = join(directory.path, "old", "latest", "run.json");
    writeFileSync(file, readFileSync(file, "utf8").replace(" --latency 0", ""));
    const { options } = loadStoredCase(join(directory.path, "old/latest"), () => "", null);
    expect(options).toMatchObject({ latencyMs: 0, isLatencyFixed: true });
  });
});

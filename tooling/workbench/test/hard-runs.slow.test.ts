/** The meaning of a pass of `glomers challenges`, and the latency of a program in virtual time. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  type Challenge,
  type PlannedRun,
  planRuns,
  splitShellWords,
  withoutTargets,
} from "@gossip-glomers/engine";
import { afterAll, describe, expect, it } from "vitest";
import { getChallenge } from "../src/challenges/results.fixture.ts";
import { createExecutor } from "../src/challenges/run/create-executor.ts";
import { createRunner, type Executor, executePlan } from "../src/challenges/run/execute-plan.ts";
import type { ChallengeTask } from "../src/challenges/run/task.ts";
import { keepReplacedRuns } from "../src/challenges/run/warnings.ts";
import { Interruption } from "../src/cli/interruption.ts";
import { resolveSubject } from "../src/program/resolve-subject.ts";
import { loadStoredCase } from "../src/shrink/stored-case.ts";
import { createTempDirectory, fixture, glomers } from "./glomers.ts";

const PROGRAM = fixture("subtle-nodes.mjs");
/** With this seed, `plain-read` passes the smoke run, and `gives-up-on-cas` the stale reads run too. */
const LUCKY_COUNTER_SEED = 10;
const directory = createTempDirectory();
afterAll(() => directory.remove());

function run(command: string, mode: string, seed = 1) {
  return glomers(
    directory.path,
    ...command.split(" "),
    "--module",
    PROGRAM,
    "--seed",
    String(seed),
    "--",
    mode,
  );
}

describe("a row fails", () => {
  it("if its node needs a fresh seq-kv, with the reason and a command that repeats the hard run", async () => {
    const { code, out } = await run("challenges 4 --verbose", "plain-read", LUCKY_COUNTER_SEED);
    expect(out).toContain("incorrect behaviour in the stale reads run");
    expect(out.replace(/\s+/g, " ")).toContain("seq-kv is as stale as it may be");
    expect(code).toBe(1);

    const [, command = ""] = /^This run +glomers (test .*)$/m.exec(out) ?? [];
    const repeated = await glomers(directory.path, ...splitShellWords(command));
    const headline = /^INVALID .*$/m;
    expect(repeated.out).toContain(headline.exec(out)?.[0]);
  });

  it.each([
    ["4", "lost-update", /incorrect behaviour in the (smoke|stale reads|contention) run/],
    ["3c", "no-retry", /incorrect behaviour in the healed partition run/],
    ["3d", "no-retry", /incorrect behaviour in the healed partition run.*\sThe\schallenge's\spage\sasks/s],
    [
      "3e",
      "no-retry",
      /incorrect behaviour in the healed partition run.*\sbuilds\son\s3d,\swhose\spage\sasks/s,
    ],
    ["3b", "hangs-late", /✗ 3b .* incorrect behaviour$.*n1 (stopped answering|never answered)/ms],
    ["6b", "waits-for-service", /transactions through a service in the \w+ run.*not totally available/s],
    ["3c", "values-in-service", /values kept in a service in the smoke run/],
    ["3c --official", "values-in-service", /✗ 3c .* values kept in a service$/m],
    ["4", "fails-on-missing-key", /incorrect behaviour in the smoke run.*never written gives error 20/s],
    ["4", "ignores-adds", /in the healthy cluster run.*n1 and n2 never answered an add\./s],
    ["5b", "steps-over-gap", /incorrect behaviour in the slow node run/],
    ["3a", "unwritten", /incorrect behaviour in the smoke run/],
    ["1", "sometimes-malformed", /✗ 1 .* malformed reply$/m],
  ])("%s: %s", async (row, mode, reason) => {
    const { code, out } = await run(`challenges ${row} --verbose`, mode);
    expect(out).toMatch(reason);
    expect(code).toBe(1);
  });

  it("if its counter gives up on a refused cas, also with a seed whose random adds hide that", async () => {
    const { code, out } = await run("challenges 4", "gives-up-on-cas", LUCKY_COUNTER_SEED);
    expect(out).toContain("in the last add run");
    expect(code).toBe(1);
  });

  it("only in the official run with --official", async () => {
    const { out } = await run("challenges 3a --official --verbose", "unwritten");
    expect(out).toMatch(/✗ 3a .* incorrect behaviour$/m);
  });
});

describe("a row passes", () => {
  it.each([
    ["3b", "no-retry", "needs no retries where there are no partitions"],
    ["3b", "values-in-service", "its page does not forbid"],
    ["3b --official", "hangs-late", "hangs when Maelstrom's own run has no more to ask"],
    ["3c", "paced", "keeps up with the official rate, but not with a burst"],
  ])("%s: %s, which %s", async (row, mode) => {
    expect((await run(`challenges ${row}`, mode)).code).toBe(0);
  });

  it.each([
    ["4", "polling", /warning in the stale reads run: The nodes keep asking seq-kv/],
    ["4", "waits-in-init", /warning in the stale reads run: The nodes keep asking seq-kv/],
    ["3a", "warms-up", /not tested: the hard runs from smoke on/],
    ["3a --official", "no-retry", /not tested: the hard runs and the final phase, which --official skips/],
    ["1", "slow-echo", /not tested: the full load, .* only 1\d of 50 operations/],
    ["3a", "answers-init-twice", /twice\. On Maelstrom .* ignores the node .* already answer init/],
    ["3a", "repeats-values", /warning: .*(twice|more than once)/],
  ])("%s: %s, with a remark", async (row, mode, warning) => {
    const { code, out } = await run(`challenges ${row}`, mode);
    expect(out.replace(/\s+/g, " ")).toMatch(warning);
    expect(code).toBe(0);
  });
});

async function createRow(id: string, mode: string, { seed = 1, file = PROGRAM } = {}) {
  const row = withoutTargets(getChallenge(id));
  const task: ChallengeTask = {
    row,
    subject: { kind: "module", file, args: [mode] },
    isGuess: false,
    seed,
    testArguments: [],
    isOfficialOnly: false,
    isVirtualOnly: true,
    overlapsWith: "none",
    store: "store",
    storesPassingRuns: false,
    presentation: {
      colours: false,
      columns: 100,
      interactive: false,
      isVerbose: false,
      isOwnProgram: true,
      offersHint: false,
    },
  };
  const context = { directory: directory.path, interruption: new Interruption(() => {}), version: "0" };
  const subject = await resolveSubject(task.subject, directory.path);
  return { row, executor: createExecutor(task, subject, context, () => {}) };
}

function execute(row: Challenge, plan: readonly PlannedRun[], executor: Executor) {
  return executePlan(plan, createRunner(row, plan, executor), executor.signal);
}

/** Makes only the hard runs of a row, in virtual time. They may be scheduled as for `--bin`. */
async function runHardOnly(id: string, mode: string, { isRealTime = false, seed = 1, file = PROGRAM } = {}) {
  const { row, executor } = await createRow(id, mode, { seed, file });
  const plan = planRuns(row).filter(({ kind }) => kind === "hard");
  const executed = await execute(row, plan, { ...executor, isRealTime });
  return executed.map(({ run, evidence }) => {
    const verdict = evidence.problem === null ? (evidence.excuse ?? "passed") : "failed";
    return { run, evidence, verdict };
  });
}

describe("the rolling partition finds an acknowledgement that removes another entry of a retry queue", () => {
  it.each([
    ["3c", "removes-by-stale-index", 1],
    ["3c", "removes-by-stale-index", 2],
    ["3c", "removes-by-stale-index", 3],
    ["3d", "leaf-clears-queue", 1],
  ])("%s: %s, with seed %i", async (id, mode, seed) => {
    const completed = await runHardOnly(id, mode, { seed });
    expect(completed.at(-1)?.evidence).toMatchObject({ run: "rolling partition", problem: "invalid" });
  });

  it("and passes a queue that removes just the acknowledged one", async () => {
    const completed = await runHardOnly("3c", "retry-queue");
    expect(completed.at(-1)?.evidence).toMatchObject({ run: "rolling partition", problem: null });
  });
});

it("a run whose node exits has crashed, and no load can excuse that", async () => {
  const completed = await runHardOnly("1", "exit", { file: fixture("misbehave.mjs") });
  expect(completed.at(-1)?.evidence).toMatchObject({ status: "crashed", isProven: true });
});

it("an official run ends once it is over its budget of messages, and has a lower bound for a figure", async () => {
  const { row, executor } = await createRow("3d", "no-retry");
  const official = planRuns(row).filter(({ kind }) => kind === "official");
  expect(official).toMatchObject([{ budget: { maxMessages: 120_000, minMessagesPerOp: 50 } }]);
  const plan = official.map((run) => ({ ...run, budget: { maxMessages: 500, minMessagesPerOp: 50 } }));
  const [executed] = await execute(row, plan, executor);
  expect(executed?.evidence).toMatchObject({ isOverBudget: true, metrics: [["msgs/op", 50]] });
  expect(executed?.run.outcome.events.at(-1)?.at).toBeLessThan(2e9);
});

describe("a slow node that breaks beside another cluster", () => {
  async function runAmong(overlapsWith: Executor["overlapsWith"]) {
    const { row, executor } = await createRow("3b", "slow-gossip");
    const broken = await createRow("3b", "unwritten");
    let running = 0;
    const start: Executor["start"] = (planned, conditions) => {
      running += 1;
      const chosen = running > 1 ? broken.executor : executor;
      return chosen.start(planned, conditions).finally(() => {
        running -= 1;
      });
    };
    const hasRoom = () => new Promise<boolean>((resolve) => setImmediate(resolve, true));
    const executed = await execute(row, planRuns(row), {
      ...executor,
      isRealTime: true,
      overlapsWith,
      start,
      hasRoom,
    });
    expect(executed.map(({ evidence }) => evidence.problem)).toEqual([null, null, null]);
    return executed
      .filter(({ replaced }) => replaced?.some(({ cause }) => cause.kind === "overlap"))
      .map(({ planned }) => planned.name);
  }

  it("never meets one with --jobs 1", async () => expect(await runAmong("none")).toEqual([]));

  it("otherwise gets that run again alone", async () =>
    expect(await runAmong("own runs")).toEqual(["official"]));
});

describe("a failure in real time that no repeat would show", () => {
  const idleMachine = { seconds: 30, latestMs: 0, starvedSeconds: 0 };

  /** Only the first run of 3b has the broken program. */
  async function runBrokenOnce(mode: string, file = PROGRAM, laterMode = "slow-gossip") {
    const { row, executor } = await createRow("3b", laterMode);
    const executors = [(await createRow("3b", mode, { file })).executor];
    const start: Executor["start"] = async (planned, conditions) => {
      const unsaved = await (executors.pop() ?? executor).start(planned, conditions);
      return { ...unsaved, run: { ...unsaved.run, machineLoad: idleMachine } };
    };
    return execute(row, planRuns(row), { ...executor, isRealTime: true, overlapsWith: "other rows", start });
  }

  it("fails the row if a node has fallen silent, even beside other rows", async () => {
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
      { run: "smoke", problem: "invalid", hasFallenSilent: true, hasOverlapped: false },
    ]);
  });

  it("is otherwise a warning that names its stored run", async () => {
    // The repeat is silent during its recovery, so the short one explains nothing.
    const executed = await runBrokenOnce("slow-gossip", PROGRAM, "no-retry");
    const warnings = executed.slice(-1).flatMap((shown) => keepReplacedRuns(executed, shown, directory.path));
    expect(executed.map(({ evidence }) => evidence.problem)).not.toContain("invalid");
    expect(warnings).toMatchObject([{ kind: "unrepeated-failure" }]);
    const store = warnings[0]?.cause.split(" ").at(-1) ?? "";
    expect((await glomers(directory.path, "check", store)).code).toBe(1);
  });

  it("is no warning if the nodes only need a longer recovery", async () => {
    const executed = await runBrokenOnce("slow-gossip");
    expect(executed[0]?.run.options.recoverySeconds).toBeGreaterThan(1);
    expect(executed.flatMap(({ replaced = [] }) => replaced)).toEqual([]);
  });
});

it("a failure in a run whose messages the search for a storm has delayed counts only if it recurs without", async () => {
  const { row, executor } = await createRow("3b", "no-retry");
  const broken = await createRow("3b", "unwritten");
  const start: Executor["start"] = async (planned, conditions) => {
    if (conditions.runsToEnd) return executor.start(planned, conditions);
    const unsaved = await broken.executor.start(planned, conditions);
    const outcome = { ...unsaved.run.outcome, hasDelayedMessages: true };
    return { ...unsaved, run: { ...unsaved.run, outcome } };
  };
  const executed = await execute(row, planRuns(row), { ...executor, isRealTime: true, start });
  expect(executed.map(({ evidence }) => evidence.problem)).toEqual([null, null, null]);
  expect(executed[0]?.replaced).toMatchObject([{ cause: { kind: "storm experiment" } }]);
});

describe("the hard runs do not accuse a node that relies on", () => {
  it.each([
    ["the order of a link", "5b", "streams-log"],
    ["a service to save its state in the background", "6b", "saves-in-background"],
    ["seq-kv retaining only 32 states", "4", "pads-history"],
  ])("%s", async (_, id, mode) => {
    const completed = await runHardOnly(id, mode);
    expect(
      completed.filter(({ verdict }) => verdict !== "passed").map(({ evidence }) => evidence.run),
    ).toEqual([]);
  });
});

it.each(["hangs-on-timeout", "exits-on-timeout"])(
  "only a wrong result fails the slow node run: %s",
  async (mode) => {
    const completed = await runHardOnly("5b", mode);
    expect(completed.map(({ verdict }) => verdict)).toEqual(["passed", "passed", "too slow"]);
  },
);

it.each(["answers-init-twice", "answers-init-again-before-topology"])(
  "a node that --maelstrom-compat ignores is told after which message: %s",
  async (mode) => {
    const { out, err } = await run(
      "test -w broadcast --node-count 1 --time-limit 2 --maelstrom-compat",
      mode,
    );
    expect(`${out}${err}`.replace(/\s+/g, " ")).toMatch(
      /(INVALID|The test stopped:) n0 answered an init by c0 twice\. .* ignored from then on/,
    );
  },
);

describe("the short recovery of real time", () => {
  async function runHurried(mode: string) {
    const completed = await runHardOnly("3c", mode, { isRealTime: true });
    return completed.map(({ verdict, run }) => `${verdict} after ${run.options.recoverySeconds} s`);
  }

  it("does not accuse a node that gossips every few seconds", async () => {
    expect(await runHurried("slow-gossip")).toEqual(
      [11, 29, 13, 13, 28].map((seconds) => `passed after ${seconds} s`),
    );
  });

  it("is enough for a node at which nothing succeeds", async () => {
    const completed = await runHardOnly("4", "fails-on-missing-key", { isRealTime: true });
    expect(completed.map(({ verdict, run }) => [verdict, run.options.recoverySeconds])).toEqual([
      ["failed", 1],
    ]);
  });

  it("gives way to the full one before a node is accused", async () => {
    expect(await runHurried("no-retry")).toEqual([
      "passed after 1 s",
      "passed after 1 s",
      "failed after 13 s",
    ]);
  });
});

it.each(["plain-read", "gives-up-on-cas"])(
  "a counter that needs a fresh seq-kv also fails if its row is hurried as in real time: %s",
  async (mode) => {
    const completed = await runHardOnly("4", mode, { isRealTime: true, seed: LUCKY_COUNTER_SEED });
    expect(completed.at(-1)?.evidence).toMatchObject({
      problem: "invalid",
      run: expect.stringMatching(/stale reads|last add/),
    });
  },
);

describe("a program in virtual time", () => {
  const COUNTER = "test -w g-counter --node-count 3 --rate 100 --time-limit 5";

  it("has hops that take time, unless --latency 0 is given", async () => {
    expect((await run(COUNTER, "lost-update")).code).toBe(1);
    expect((await run(`${COUNTER} --latency 0`, "lost-update")).code).toBe(0);
  });

  it("keeps the timing of a stored script", async () => {
    writeFileSync(join(directory.path, "script.txt"), "0s n0 add 1\n0.001s n1 add 2\n");
    expect((await run(`${COUNTER} --script script.txt`, "lost-update")).code).toBe(0);
    expect((await run(`${COUNTER} --script script.txt --latency 1`, "lost-update")).code).toBe(1);
  });

  it("keeps the latency of a stored run whose command does not name it", async () => {
    await run("test -w echo --node-count 1 --time-limit 1 --latency 0 --store old", "sometimes-malformed");
    const file = join(directory.path, "old", "latest", "run.json");
    writeFileSync(file, readFileSync(file, "utf8").replace(" --latency 0", ""));
    const { options } = loadStoredCase("old/latest", "old", directory.path, () => "", null);
    expect(options).toMatchObject({ latencyMs: 0, isLatencyFixed: true });
  });

  it.each(["ping-pong", "flood"])("is stopped by a storm: %s", async (mode) => {
    const { out, err } = await run("test -w broadcast --node-count 5 --rate 10 --time-limit 5", mode);
    expect(out).toContain("stopped by a storm");
    expect(err).toBe("");
  });
});

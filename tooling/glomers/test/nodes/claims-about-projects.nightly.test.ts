/**
 * Verifies the reports of the broken nodes that claims-about-programs.nightly.test.ts cannot run: they need a
 * project, another language, or faults of their own. One report of each is verified.
 */

import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fixture, glomers, useTempDirectories } from "@gossip-glomers/cli/testing/glomers";
import type { ResolvedSubject } from "@gossip-glomers/cli/testing/internals";
import {
  type CompletedRun,
  createBuiltInTest,
  findFailureCause,
  layOutNode,
  plantBug,
  RAFT_BUGS,
  resolveSubject,
  runTest,
  SWEEP_FAULTS,
  Swarm,
  type SweepRange,
  withExperiments,
} from "@gossip-glomers/cli/testing/internals";
import { canTest } from "@gossip-glomers/cli/testing/languages";
import { verifyExperiments } from "@gossip-glomers/cli/testing/verify-experiments";
import { verifyReport } from "@gossip-glomers/cli/testing/verify-report";
import { chooseDecoder } from "@gossip-glomers/diagnostics/testing/proofs";
import { parseTestArguments, type Subject } from "@gossip-glomers/engine";
import { GO_FIXTURES } from "@gossip-glomers/go/testing/fixtures";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/go/testing/go";
import { STARTERS_DIRECTORY } from "@gossip-glomers/playground/testing";
import { TEMPLATES_DIRECTORY } from "@gossip-glomers/templates";
import { describe, expect, onTestFinished, test } from "vitest";

const createDirectory = useTempDirectories();
const { signal } = new AbortController();

const IS_THOROUGH = process.env.CLAIM_RUNS !== undefined;

const PARTITIONS =
  "--node-count 3 --concurrency 2n --rate 15 --time-limit 3 --recovery 3 --nemesis partition --nemesis-interval 1";

/** The templates for echo and unique-ids are correct. */
const NAIVE_WORKLOADS = [
  "broadcast",
  "g-set",
  "g-counter",
  "kafka",
  "lin-kv",
  "txn-list-append",
  "txn-rw-register",
];

/**
 * The same range as in bench/raft.ts. A seed that fails there also fails here, unless the benchmark redrew
 * that seed's options.
 */
const SWEEP_RANGE: Omit<SweepRange, "subject"> = {
  workload: "lin-kv",
  isTargeted: true,
  nodeCounts: [1, 2, 3, 5],
  faults: SWEEP_FAULTS,
  latenciesMs: [0, 10, 100],
  distributions: ["constant", "uniform", "exponential"],
  rates: [5, 10, 50],
  timeLimitSeconds: 10,
  recoverySeconds: 10,
  maxLoss: 0.2,
  testArguments: ["--final-phase"],
};
const MAX_SEEDS = 100;

/** @param flags - those of `glomers test`. A value may have spaces. */
async function verifyRun(
  kind: "--module" | "--bin",
  program: string,
  flags: string,
  ...args: string[]
): Promise<void> {
  const words = flags.split(/ (?=--)/).flatMap((flag) => flag.split(/ (.*)/, 2));
  const options = parseTestArguments([kind, program, ...words], args);
  const subject = await loadSubject(options.subject);
  const run = await runTest(createBuiltInTest(subject, options, 1));
  // An experiment in real time need not have the same result twice.
  await verifyClaims(kind === "--bin" ? run : await withExperiments(run, signal));
}

/** Verifies the first run of a sweep of lin-kv that fails. Experiments on such long runs would take too long. */
async function verifySweep(subject: Subject, range: Partial<SweepRange>, firstSeed = 1): Promise<void> {
  const swarm = new Swarm({ ...SWEEP_RANGE, ...range, subject });
  const loaded = await loadSubject(subject);
  for (let seed = firstSeed; seed < firstSeed + MAX_SEEDS; seed++) {
    const run = await runTest(createBuiltInTest(loaded, swarm.draw(seed), seed));
    if (findFailureCause(run.outcome) !== null) return verifyClaims(run);
  }
  expect.unreachable("no seed shows the bug");
}

async function loadSubject(subject: Subject): Promise<ResolvedSubject> {
  const loaded = await resolveSubject(subject, import.meta.dirname);
  if (loaded.kind === "module") onTestFinished(() => loaded.pool.takeIdleWorker()?.end());
  return loaded;
}

async function verifyClaims(completed: CompletedRun): Promise<void> {
  if (completed.outcome.kind === "crashed") expect.unreachable("the run could not be set up");
  const { run, findings, status } = completed.outcome.judged;
  const report = verifyReport(run, findings, chooseDecoder(completed.options.workload, run.events));
  const experiments = await verifyExperiments(completed, findings);
  expect([...new Set([...report.problems, ...experiments.problems])]).toEqual([]);
  // In real time, the bug may not appear, depending on the machine's timing.
  if (completed.subject.kind !== "bin") expect(status).not.toBe("valid");
}

/**
 * The templates have the same bugs in every language, so each language tests only some workloads.
 * `CLAIM_RUNS` selects all.
 */
function selectWorkloads(...share: readonly string[]): readonly string[] {
  return IS_THOROUGH ? NAIVE_WORKLOADS : share;
}

async function createFromTemplate(language: string, workload: string): Promise<string> {
  const { path } = createDirectory();
  await glomers(path, "new", "node", "--lang", language, "-w", workload);
  return join(path, "node");
}

describe("all claims hold in JavaScript", () => {
  test.each([
    ["merges.mjs", "g-counter"],
    ["miscounts.mjs", "g-counter"],
    ["overwrites.mjs", "g-counter"],
    ["server.mjs", "g-counter"],
    ["retries-late.mjs", "broadcast"],
    ["retries-twice.mjs", "broadcast"],
    ["shares.mjs", "broadcast"],
  ])("about lost-values/%s", (file, workload) =>
    verifyRun("--module", fixture(`lost-values/${file}`), `-w ${workload} ${PARTITIONS}`),
  );

  describe.each([
    ["library/*.ts", NAIVE_WORKLOADS],
    ["js/*.mjs", selectWorkloads("g-set")],
    ["ts/*.ts", selectWorkloads("lin-kv")],
  ])("about the template %s", (pattern, workloads) => {
    test.each(workloads)("for %s", (workload) => {
      const file = pattern.replace("*", workload === "g-counter" ? "counter" : workload);
      return verifyRun("--module", join(TEMPLATES_DIRECTORY, file), `-w ${workload} ${PARTITIONS}`);
    });
  });

  test.each([
    ["1", "echo"],
    ["2", "unique-ids"],
    ["3a", "broadcast"],
    ["4", "g-counter"],
    ["5a", "kafka"],
    ["6a", "txn-rw-register"],
  ])("about the playground's starter %s", (challenge, workload) =>
    verifyRun(
      "--module",
      join(STARTERS_DIRECTORY, `${challenge}.ts`),
      `-w ${workload} ${PARTITIONS} --latency 20`,
    ),
  );

  test.each([
    ["wal-store.mjs", "reply-first", "kill"],
    ["wal-store.mjs", "no-sync", "power-loss"],
    ["wal-store.mjs", "no-directory-sync", "power-loss"],
    ["wal-store.mjs", "trust-clock", "clock"],
    ["durable-lin-kv.mjs", "reply-first", "kill"],
  ] as const)("about %s %s", (file, bug, fault) => {
    const range = { nodeCounts: [1], rates: [50], timeLimitSeconds: 2, faults: [fault] };
    return verifySweep({ kind: "module", file: fixture(file), args: [bug] }, range);
  });

  test.each(["ping-pong", "flood"])("about the storm of %s", (mode) =>
    verifyRun(
      "--module",
      fixture("subtle-nodes.mjs"),
      "-w broadcast --node-count 5 --rate 10 --time-limit 5",
      mode,
    ),
  );

  // Each sweep starts at a failing seed. The bug `counts-old-votes` is omitted, because no sweep has found
  // it.
  test.each([
    ["votes-twice", 1023],
    ["longest-log-wins", 27],
    ["ignores-previous-term", 27],
    ["always-truncates", 5],
    ["commits-old-terms", 57],
    ["confirms-unsent-entries", 5],
    ["leader-reads-locally", 2],
    ["never-syncs", 17],
  ] as const)("about the Raft with %s", (bug, seed) => {
    const program = plantBug(RAFT_BUGS[bug], join(createDirectory().path, "raft"));
    return verifySweep({ kind: "module", file: program, args: [] }, {}, seed);
  });

  // Random faults seldom make two elections overlap, so a script has n2 vote for n0, restart, and vote for n1.
  test("about the Raft with forgets-vote", () => {
    const program = plantBug(RAFT_BUGS["forgets-vote"], join(createDirectory().path, "raft"));
    const script = [
      "0-1s pause n1",
      "0-2s cut n0->n1",
      "0-0.5s kill n2 after send request_vote_ok",
      "0.8-2s cut n0",
      "0.7s n0 write [1 1]",
      "1.15s n1 write [1 2]",
      "2.3s n0/2 read [1 nil]",
    ];
    return verifyRun("--module", program, `-w lin-kv --node-count 3 --at ${script.join(" --at ")}`);
  });
});

describe.skipIf(!hasGo)("all claims hold in Go", { timeout: GO_BUILD_TIMEOUT_MS }, () => {
  test.each(selectWorkloads("kafka"))("about the template for %s", async (workload) =>
    verifyRun("--module", await createFromTemplate("go", workload), `-w ${workload} ${PARTITIONS}`),
  );

  test.each([
    ["lost-values/main.go", "g-counter"],
    ["lost-values/main.go", "broadcast"],
    ["racing_broadcast.go", "broadcast"],
  ])("about %s in %s", async (file, workload) => {
    const folder = await createFromTemplate("go", workload);
    copyFileSync(fixture(file), join(folder, "main.go"));
    await verifyRun("--module", folder, `-w ${workload} ${PARTITIONS}`, "once");
  });

  test("about send-once.go", () =>
    verifyRun("--module", layOutNode("send-once.go", createDirectory().path), `-w broadcast ${PARTITIONS}`));

  test.each(["slips", "no-reply", "late-reply", "overrun", "background-deadlock", "panic"])(
    "about go-node %s",
    (mode) =>
      verifyRun(
        "--module",
        join(GO_FIXTURES, "go-node"),
        "-w unique-ids --node-count 1 --time-limit 7",
        mode,
      ),
  );

  // This one takes as long as all other nodes in Go.
  test.runIf(IS_THOROUGH)("about the storm of go-node", () =>
    verifyRun(
      "--module",
      join(GO_FIXTURES, "go-node"),
      "-w unique-ids --node-count 1 --time-limit 2",
      "storm",
    ),
  );

  const faulty = readFileSync(join(GO_FIXTURES, "go-races/faulty.go"), "utf8");
  test.each(faulty.match(/(?<=^\t")[\w-]+(?=": func)/gm) ?? expect.unreachable())(
    "about go-races %s",
    (mode) => {
      // Sorting two elements is so brief that some seeds need more than a second to preempt it.
      const seconds = mode === "unlocked-sort" ? 2 : 1;
      const load = `-w unique-ids --node-count 1 --concurrency 4 --rate 300 --time-limit ${seconds} --preempt 10`;
      return verifyRun("--module", join(GO_FIXTURES, "go-races"), load, mode);
    },
  );
});

const SHORT_RUN = "--concurrency 2n --rate 50 --time-limit 1 --recovery 0.1";

describe.skipIf(!canTest("python3"))("all claims hold in Python", () => {
  test.concurrent.each([
    ["forgets_zero.py", "-w broadcast --node-count 1", ""],
    ["tells_the_time.py", "-w broadcast --node-count 1", ""],
    ["durable_ids.py", "-w unique-ids --node-count 2", "same"],
    ["int64_ids.py", "-w unique-ids --node-count 1", "repeat"],
  ])("about %s", (file, flags, mode) => verifyRun("--bin", fixture(file), `${flags} ${SHORT_RUN}`, mode));

  // Isolate each node in turn, so that the leader is cut off while its successor is elected.
  test.concurrent("about stale_raft.py", () => {
    const load = "-w lin-kv --node-count 3 --concurrency 2n --rate 30 --time-limit 15";
    return verifyRun(
      "--bin",
      fixture("stale_raft.py"),
      `${load} --at 2-6s cut n0 --at 6-10s cut n1 --at 10-15s cut n2`,
    );
  });
});

describe.each([
  ["python", "python3", "node.py"],
  ["ruby", "ruby", "node.rb"],
] as const)("all claims hold about the template in %s", (language, interpreter, file) => {
  test.skipIf(!canTest(interpreter)).concurrent.each(selectWorkloads("broadcast", "txn-list-append"))(
    "for %s",
    async (workload) => {
      const program = join(await createFromTemplate(language, workload), file);
      await verifyRun("--bin", program, `-w ${workload} --node-count 2 --loss 0.5 ${SHORT_RUN}`);
    },
  );
});

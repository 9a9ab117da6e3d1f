/**
 * A differential test of the reports on Maelstrom's runs, which record less than ours.
 *
 * Each simulated run is reduced to the files that Maelstrom would have stored. The report on those files is then
 * verified against the full trace. It may say less than the report on the full trace, but nothing false.
 *
 * `CLAIM_SEEDS=20` runs each node with that many seeds.
 */

import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { listFolder } from "@gossip-glomers/config/stray-files";
import type { Finding } from "@gossip-glomers/diagnostics";
import { chooseDecoder, STORIES, verifyFindings } from "@gossip-glomers/diagnostics/testing/proofs";
import { parseTestArguments } from "@gossip-glomers/engine";
import { workloadNames } from "@gossip-glomers/engine/data";
import { checkRun, NO_OVERRIDES } from "@gossip-glomers/engine/stored";
import { resolveSubject } from "@gossip-glomers/programs/resolve-subject";
import type { TestSubject } from "@gossip-glomers/programs/resolved-subject";
import { runTest } from "@gossip-glomers/runner/explain/run-and-explain";
import { createBuiltInTest } from "@gossip-glomers/runner/run/test";
import { isUnanswered, type Run, runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import { readTrace } from "@gossip-glomers/trace/store";
import { describe, expect, onTestFinished, test } from "vitest";
import { fixture } from "../utils/glomers.ts";
import {
  applyRealTiming,
  isPossibleOnMaelstrom,
  RUN_FOLDER,
  storeAsMaelstrom,
} from "../utils/store-as-maelstrom.ts";
import { verifyReport } from "../utils/verify-report.ts";
import { faultyNodes } from "./faulty-nodes/index.mjs";

const SEEDS = Array.from({ length: Number(process.env.CLAIM_SEEDS ?? 1) }, (_, index) => index + 1);
const LOAD = "--node-count 3 --concurrency 2n --rate 20 --time-limit 4 --recovery 3 --no-final-phase";
const PARTITIONS = "--nemesis partition --nemesis-interval 1 --latency 100";

const FAULTY_NODES = workloadNames.flatMap((workload) =>
  Object.entries(faultyNodes[workload] ?? {}).map(([bug, server]) => ({ workload, bug, server })),
);

const verifiedCounts = { failures: 0, proofs: 0, drops: 0 };

async function simulate(subject: TestSubject, flags: string, seed: number): Promise<readonly TraceEvent[]> {
  const distribution = seed % 2 === 1 ? "constant" : "exponential";
  const options = parseTestArguments(
    `--module FILE ${flags} ${LOAD} --latency-dist ${distribution}`.split(" "),
  );
  const { outcome } = await runTest(createBuiltInTest(subject, options, seed));
  return outcome.events;
}

/** Returns the findings on the reduced run, or none if Maelstrom could not have made the run. */
function verifyReducedRun(workload: string, events: readonly TraceEvent[]): readonly Finding[] {
  if (!isPossibleOnMaelstrom(runOfEvents(events))) return [];
  const full = applyRealTiming(events);
  const consistencyModels = workload.startsWith("txn") ? ["strict-serializable"] : null;
  const settings = { ...NO_OVERRIDES, workload, consistencyModels };
  const { run, findings, valid } = checkRun(RUN_FOLDER, settings, storeAsMaelstrom(full));
  const report = verifyReport(run, findings, chooseDecoder(workload, full.events), full.events);
  expect.soft([...new Set([...report.problems, ...verifyCulprits(findings, full)])]).toEqual([]);
  if (valid !== true) verifiedCounts.failures++;
  verifiedCounts.proofs += report.proofCount;
  verifiedCounts.drops += run.drops.size;
  return findings;
}

/** The story of a crash may draw a request only if the node read it, and died before it replied. */
function verifyCulprits(findings: readonly Finding[], full: Run): readonly string[] {
  const steps = findings.find(({ kind }) => kind === "maelstrom-crashed")?.story.steps ?? [];
  const innocent = steps.filter((step) => {
    const message = step.message === undefined ? undefined : full.messages.get(step.message);
    return message?.src.startsWith("c") && !isUnanswered(full, message);
  });
  return innocent.map(({ sentence }) => `Innocent request: ${sentence}`);
}

// The names begin with the workload, so every fifth one is a sample of all workloads.
const RECORDED_RUNS = listFolder(STORIES).flatMap((name, index) =>
  index % 5 === 0 ? [name] : includeIfNightly(name),
);

test.each(RECORDED_RUNS)("all claims hold about the recorded run %s", (name) => {
  const { header, events } = readTrace(join(STORIES, name));
  verifyReducedRun(header.workload, events);
});

test("the recorded runs yield enough claims to be a real check", () => {
  expect(verifiedCounts.failures).toBeGreaterThan(RECORDED_RUNS.length / 2);
  expect(verifiedCounts.proofs).toBeGreaterThan(RECORDED_RUNS.length / 2);
});

/** Each thread of Maelstrom writes one file of the journal, and a shared store may lack any of them. */
describe.each<[string, (event: TraceEvent) => boolean]>([
  ["what n0 sent", (event) => event.kind !== "send" || event.src !== "n0"],
  ["the deliveries", (event) => event.kind !== "recv"],
])("if the journal lacks %s", (_, isJournaled) => {
  test.each([
    "echo--answers-the-one-before",
    "broadcast--ack-clears-outbox-under-latency",
    "g-counter--adds-during-a-cas-are-forgotten",
    "lin-kv--drops-requests-until-a-heartbeat",
  ])("the report on %s says so, and all its claims hold", (name) => {
    const { header, events } = readTrace(join(STORIES, name));
    const { workload } = header;
    const full = applyRealTiming(events);
    const { findings } = checkRun(
      RUN_FOLDER,
      { ...NO_OVERRIDES, workload },
      storeAsMaelstrom(full, isJournaled),
    );
    expect(verifyFindings(findings, full.events, chooseDecoder(workload, full.events)).problems).toEqual([]);
    expect(findings.map(({ story }) => story.phrases.headline.id)).toContain("journal-incomplete");
  });
});

test.each(FAULTY_NODES)(
  "all claims hold about a $workload node that $bug",
  { tags: "nightly" },
  async ({ workload, server }) => {
    for (const seed of SEEDS) {
      const events = await simulate({ kind: "function", server }, `-w ${workload} ${PARTITIONS}`, seed);
      verifyReducedRun(workload, events);
    }
  },
);

test.each([
  "request",
  "no-handler",
  ...includeIfNightly("timer", "one-timer", "quiet-timer", "peer", "unknown-variant"),
])("all claims hold about a node that exits: %s", async (cause) => {
  const file = fixture("exits-midway.mjs");
  const subject = await resolveSubject({ kind: "module", file, args: [cause] }, import.meta.dirname);
  if (subject.kind === "module") onTestFinished(() => subject.pool.takeIdleWorker()?.end());
  for (const seed of SEEDS) {
    verifyReducedRun("broadcast", await simulate(subject, `-w broadcast ${PARTITIONS}`, seed));
    const [crash, ...others] = verifyReducedRun("broadcast", await simulate(subject, "-w broadcast", seed));
    expect(crash?.kind).toBe("maelstrom-crashed");
    expect(others.map(({ kind }) => kind)).not.toContain("verdicts-differ");
    if (cause === "no-handler") expect(crash?.story.steps).not.toEqual([]);
  }
});

test("the runs above yield enough claims to be a real check", { tags: "nightly" }, () => {
  expect(verifiedCounts.failures).toBeGreaterThan(200);
  expect(verifiedCounts.proofs).toBeGreaterThan(200);
  expect(verifiedCounts.drops).toBeGreaterThan(1_000);
});

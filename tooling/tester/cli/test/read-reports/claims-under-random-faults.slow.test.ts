/**
 * Checks that explanations say only what the trace proves.
 *
 * A statement such as "n0 never received 5" has a proof in diagnostics/test/proofs. This test runs each node of
 * `faulty-nodes/` under random faults, and verifies every claim against the raw trace. To add a bug, see
 * `faulty-nodes/index.mjs`.
 *
 * The slow tier runs every fourth node of each workload with one seed, and the nightly tier runs all nodes with
 * three. `CLAIM_RUNS=10000` spreads that many runs over the nodes, and `CLAIM_PART=3/20` selects the third of
 * twenty equal parts of them.
 */

import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import type { ValueDecoder } from "@gossip-glomers/diagnostics/testing/proofs";
import { chooseDecoder } from "@gossip-glomers/diagnostics/testing/proofs";
import { judgeRun, selectWorkload, workloadNames } from "@gossip-glomers/engine/data";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { disguiseMessages, runUnderRandomFaults } from "../utils/random-fault-runs.ts";
import { verifyReport } from "../utils/verify-report.ts";
import { faultyNodes } from "./faulty-nodes/index.mjs";

const CASES = workloadNames.flatMap((workload) =>
  Object.entries(faultyNodes[workload] ?? {})
    .map(([bug, server]) => ({ workload, bug, server }))
    .flatMap((testCase, index) => (index % 4 === 0 ? [testCase] : includeIfNightly(testCase))),
);
const DEFAULT_SEEDS = [1, ...includeIfNightly(2, 3)];
const RUN_COUNT = Number(process.env.CLAIM_RUNS ?? DEFAULT_SEEDS.length * CASES.length);
const [PART = 1, PART_COUNT = 1] = (process.env.CLAIM_PART ?? "1/1").split("/").map(Number);

/** The seed selects one of these. Only the transactional workloads use it. */
const CONSISTENCY_MODELS = ["strict-serializable", "serializable", "read-committed"];
/** The duration of a test grows with `CLAIM_RUNS`, so no timeout fits. */
const NO_TIMEOUT = 0;

/** Assigns runs to cases round-robin. Returns the seeds for this case that fall within `CLAIM_PART`. */
function listSeeds(caseIndex: number): number[] {
  const seeds: number[] = [];
  for (let run = caseIndex; run < RUN_COUNT; run += CASES.length) {
    const part = Math.floor((run * PART_COUNT) / RUN_COUNT) + 1;
    if (part === PART) seeds.push(Math.floor(run / CASES.length) + 1);
  }
  return seeds;
}

/**
 * Records which values each message really carries. Decoding needs the original field names, so decode now
 * and index by message id. Disguising a trace preserves the ids.
 */
function indexCarriedValues(workload: WorkloadName, events: readonly TraceEvent[]): ValueDecoder {
  const extractValues = chooseDecoder(workload, events);
  const valuesById = new Map<number, ReturnType<ValueDecoder>>();
  for (const event of events) {
    if (event.kind === "send") valuesById.set(event.id, extractValues(event));
  }
  return ({ id }) => valuesById.get(id) ?? [];
}

let verifiedClaimCount = 0;

describe.each(CASES)("$workload: a node that $bug", (testCase) => {
  const { workload, server } = testCase;

  test("gets explanations whose claims all hold in the trace", { timeout: NO_TIMEOUT }, async () => {
    for (const seed of listSeeds(CASES.indexOf(testCase))) {
      const { events } = (await runUnderRandomFaults({ kind: "function", server }, seed, workload)).outcome;
      const carriedValues = indexCarriedValues(workload, events);
      const modelIndex = seed % CONSISTENCY_MODELS.length;
      const consistencyModels = CONSISTENCY_MODELS.slice(modelIndex, modelIndex + 1);

      // The default run judges only the disguised trace, which halves its time.
      const traces = [disguiseMessages(events, seed)];
      if (process.env.CLAIM_RUNS !== undefined) traces.push(events);

      for (const trace of traces) {
        const run = runOfEvents(trace);
        const { findings } = judgeRun(run, selectWorkload(workload), {
          consistencyModels,
          availability: null,
          maelstromCompat: false,
        });
        const { proofCount, problems } = verifyReport(run, findings, carriedValues);
        // The seed is in the comparison so that a failure prints it.
        expect({ seed, problems }).toEqual({ seed, problems: [] });
        verifiedClaimCount += proofCount;
      }
    }
  });
});

// A faulty node can pass a run by chance, and then there is no claim to verify. That must not be the rule.
test("the runs above yield enough claims to be a real check", () => {
  expect(verifiedClaimCount).toBeGreaterThan(Math.min(RUN_COUNT / PART_COUNT, CASES.length));
});

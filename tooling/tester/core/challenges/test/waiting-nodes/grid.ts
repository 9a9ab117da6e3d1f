/**
 * Tests the fault schedules against every combination of when a node waits, for whom, and for how long.
 * The extra tests must catch the wrong nodes, because the official test has a long partition only on some seeds.
 */

import { inVirtualTime, parseTestArguments, runAndJudge } from "@gossip-glomers/engine";
import { describe, expect, test } from "vitest";
import { PARTS, type Part } from "../../src/challenges.ts";
import { examineRun } from "../../src/evidence.ts";
import { getOfficialOptions } from "../../src/official-options.ts";
import { type PlannedRun, planRuns } from "../../src/plan.ts";
import { createWaitingServer, DURATIONS, OCCASIONS, PEERS, type Wait } from "./server.ts";

/** The official parts whose official test has partitions. */
const PARTITIONED_PARTS = PARTS.filter((part) => part.limit !== null && hasPartitions(part));

/** @param quarters - which quarters of the grid to test. Each has every part, and every wait in some part. */
export function testGrid(seeds: readonly number[], quarters: readonly number[] = [0, 1, 2, 3]): void {
  describe.each(PARTITIONED_PARTS)("in the partition runs of $id, a node that waits", (part) => {
    const runs = planRuns(part).filter(({ name }) => name.endsWith("partition"));
    for (const [index, wait] of [...listWaits()].entries()) {
      const quarter = (index + PARTITIONED_PARTS.indexOf(part)) % 4;
      if (!quarters.includes(quarter)) continue;
      if (isUndecided(part, wait)) continue;
      const isCorrect = isAllowed(part, wait);
      const verdict = isCorrect ? "passes" : "fails";
      test.each(seeds)(`${describeWait(wait)} ${verdict} with seed %i`, async (seed) => {
        const failure = await findFailure(part, runs, wait, seed);
        expect(failure).toEqual(isCorrect ? null : { run: expect.any(String), problem: "invalid" });
      });
    }
  });
}

/**
 * Validates the grid itself. If the grid expects a node to pass, that node must also pass the part's other
 * runs.
 */
export function testCorrectNodes(seed: number): void {
  describe.each(PARTITIONED_PARTS)("in all runs of $id, a node that waits", (part) => {
    const runs = planRuns(part).filter(({ kind }) => kind !== "follow-up");
    for (const wait of listWaits()) {
      if (!isAllowed(part, wait)) continue;
      test(`${describeWait(wait)} passes`, async () => {
        expect(await findFailure(part, runs, wait, seed)).toBeNull();
      });
    }
  });
}

function isAllowed(part: Part, { duration }: Wait): boolean {
  if (duration === "for at most 1 s") return true;
  // A late reply breaks the protocol (MAELSTROM.md 4.2), but a timeout only lowers the availability.
  if (duration === "without limit") return false;
  return getOfficialOptions(part).availability !== "total";
}

/**
 * Whether the node is incorrect but fails only on some seeds. A late reply is an error only after its client
 * has been replaced. For that to happen, the wait must start in the first second of a long partition, and a
 * 3c node gets only about four requests in that second.
 */
function isUndecided({ id }: Part, { occasion, duration }: Wait): boolean {
  return id === "3c" && occasion === "at each refill" && duration === "without limit";
}

function describeWait({ occasion, peers, duration }: Wait): string {
  return `for ${peers} ${occasion} ${duration}`;
}

function hasPartitions(part: Part): boolean {
  return getOfficialOptions(part).nemesis.includes("partition");
}

function* listWaits(): Iterable<Wait> {
  for (const occasion of OCCASIONS) {
    for (const peers of PEERS) {
      for (const duration of DURATIONS) yield { occasion, peers, duration };
    }
  }
}

/** Returns the first run that fails, or null. */
async function findFailure(part: Part, runs: readonly PlannedRun[], wait: Wait, seed: number) {
  for (const planned of runs) {
    const options = parseTestArguments([...planned.args, "--module", "any"]);
    const environment = inVirtualTime(createWaitingServer(options.workload, wait));
    const outcome = await runAndJudge({ options, seed, environment, omitsCostlyWarnings: true });
    const { run, problem } = examineRun(part, planned, { outcome, options });
    if (problem !== null) return { run, problem };
  }
  return null;
}

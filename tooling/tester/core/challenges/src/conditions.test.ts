import { COMMON_CHECKS, WORKLOAD_CHECKS } from "@gossip-glomers/checkers/testing";
import { expect, test } from "vitest";
import { hasDemand, listConditions, PARTS, type Part } from "./challenges.ts";
import { type Check, RUN_CHECKS } from "./conditions.ts";
import { getOfficialOptions } from "./official-options.ts";
import { planRuns } from "./plan.ts";

const OFFICIAL_PARTS = PARTS.filter(({ limit }) => limit !== null);

const CHECKS_BY_WORKLOAD: Readonly<Record<string, readonly Check[]>> = {
  echo: WORKLOAD_CHECKS.echo,
  "unique-ids": WORKLOAD_CHECKS["unique-ids"],
  broadcast: WORKLOAD_CHECKS.set,
  "g-counter": WORKLOAD_CHECKS.counter,
  kafka: WORKLOAD_CHECKS.log,
  "txn-rw-register": WORKLOAD_CHECKS.transactions,
};

/** Lists the checks that can fail the part. */
function listChecks(part: Part): readonly Check[] {
  const { workload, availability } = getOfficialOptions(part);
  const checks: Check[] = [...COMMON_CHECKS, ...RUN_CHECKS, ...(CHECKS_BY_WORKLOAD[workload] ?? [])];
  if (availability !== null) checks.push("low-availability");
  if (hasDemand(part, "own values")) checks.push("own values");
  if (planRuns(part).some(({ name }) => name === "no services")) checks.push("own transactions");
  for (const limit of part.limit ?? []) {
    // A comparison with another part only warns.
    if ("than" in limit) checks.push(limit.measure);
  }
  return checks;
}

test.each(PARTS)("each check of $id has exactly one condition, and no condition names another", (part) => {
  const listed = listConditions(part).flatMap(({ checks }) => checks);
  expect(listed.toSorted()).toEqual(listChecks(part).toSorted());
});

test.each(OFFICIAL_PARTS)("$id has a test with a partition only if a condition says so", (part) => {
  const hasPartition = planRuns(part).some(({ args }) => /\b(cut|partition)\b/.test(args.join(" ")));
  const { conditions } = part;
  expect(conditions.some(({ holdsUnderPartitions }) => holdsUnderPartitions)).toBe(hasPartition);
  for (const { text, holdsUnderPartitions = false } of conditions)
    expect(text.includes("partition"), text).toBe(holdsUnderPartitions);
});

test.each(OFFICIAL_PARTS)("each condition of $id fits on the line of a verdict, without markup", (part) => {
  for (const { text } of listConditions(part)) expect(text).toMatch(/^[^`*]{1,70}$/);
});

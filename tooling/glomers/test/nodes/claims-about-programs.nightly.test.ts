import { join } from "node:path";
import {
  BROKEN_NODES,
  verifiedCounts,
  verifyProgram,
} from "@gossip-glomers/cli/testing/claims-about-programs";
import { useTempDirectories } from "@gossip-glomers/cli/testing/glomers";
import { expect, test } from "vitest";
import { findPackage } from "../find-package.ts";

const createDirectory = useTempDirectories();

test.each(BROKEN_NODES)("all claims hold about $name $args", async (node) => {
  await verifyProgram(node, createDirectory().path);
});

test.each([
  ["g-counter", "compare-and-set.ts", "g-counter"],
  ["g-counter", "read-and-write.ts", "g-counter"],
  ["txn", "writes-first.ts", "txn-rw-register"],
  ["unique-ids", "count.ts", "unique-ids"],
] as const)("all claims hold about %s's attempt %s", async (solution, name, workload) => {
  const file = join(findPackage(solution), "attempts", name);
  await verifyProgram({ workload, file, args: [] }, createDirectory().path);
});

test("the runs above cite lines and make experiments", () => {
  expect(verifiedCounts.lines).toBeGreaterThan(50);
  expect(verifiedCounts.experiments).toBeGreaterThan(20);
});

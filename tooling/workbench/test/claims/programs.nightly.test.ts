import { expect, test } from "vitest";
import { useTempDirectories } from "../glomers.ts";
import { BROKEN_NODES, verifiedCounts, verifyProgram } from "./programs.ts";

const createDirectory = useTempDirectories();

test.each(BROKEN_NODES)("all claims hold about $name $args", async (node) => {
  await verifyProgram(node, createDirectory().path);
});

test("the runs above cite lines and make experiments", () => {
  expect(verifiedCounts.lines).toBeGreaterThan(50);
  expect(verifiedCounts.experiments).toBeGreaterThan(20);
});

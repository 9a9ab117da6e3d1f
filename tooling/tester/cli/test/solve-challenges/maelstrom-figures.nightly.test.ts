/** In virtual time, 3d and 3e give figures and verdicts that are close to Maelstrom's. */
import { hasGo } from "@gossip-glomers/go/testing/go";
import { findPythonOrWarn } from "@gossip-glomers/python/testing/python";
import { expect, test } from "vitest";
import { DESIGNS, expectMaelstromFigures, measure } from "../utils/maelstrom-figures.ts";

const SEEDS = [1, 2, 3, 4, 5];

test.for(DESIGNS)(
  "$program gets Maelstrom's figures and verdict",
  { timeout: 600_000 },
  async (design, { skip }) => {
    skip(design.program.startsWith("go ") && !hasGo);
    await expectMaelstromFigures(design, SEEDS);
  },
);

test.runIf(findPythonOrWarn() !== null)(
  "a flush timer gives the same figures in Python and JavaScript",
  async () => {
    const python = await measure("tree.py 5 120", "3d", 1);
    const javascript = await measure("node.mjs tree 5 120", "3d", 1);
    for (const name of ["msgs/op", "median latency", "max latency"] as const) {
      expect(python.measures[name] / javascript.measures[name]).toBeCloseTo(1, 1);
    }
  },
);

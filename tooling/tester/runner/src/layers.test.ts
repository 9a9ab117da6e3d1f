import { listLayerViolations } from "@gossip-glomers/test-utils/layers";
import { expect, it } from "vitest";

/** The entries of this folder, from the lowest layer to the highest. */
const LAYERS = [
  "split-arguments.ts",
  "cli-name.ts",
  "watchdog",
  "store",
  "workload",
  "memory",
  "run",
  "result",
  "shrink",
  "explain",
  "sweep",
  "explore",
  "parts",
  "load-program.ts",
  "simulation-worker.ts",
  "start-simulation-worker.ts",
];

it("no file imports from a higher layer", () => {
  expect(listLayerViolations(import.meta.dirname, LAYERS)).toEqual([]);
  expect(listLayerViolations(import.meta.dirname, LAYERS.toReversed())).not.toEqual([]);
});

import { listLayerViolations } from "@gossip-glomers/test-utils/layers";
import { expect, it } from "vitest";

/** The entries of this folder, from the lowest layer to the highest. */
const LAYERS = [
  "abort-signal-any.ts",
  "files.ts",
  "tail-buffer.ts",
  "cli",
  "process",
  "new",
  "store",
  "workload",
  "program",
  "run",
  "result",
  "large-history",
  "watch",
  "shrink",
  "explain",
  "print",
  "debug",
  "sweep",
  "simulate",
  "explore",
  "serve",
  "challenges",
  "maelstrom",
  "doctor",
  "commands",
  "simulation-worker.ts",
  "start-simulation-worker.ts",
  "main.ts",
  "bin.ts",
];

it("no file imports from a higher layer", () => {
  expect(listLayerViolations(import.meta.dirname, LAYERS)).toEqual([]);
  expect(listLayerViolations(import.meta.dirname, LAYERS.toReversed())).not.toEqual([]);
});

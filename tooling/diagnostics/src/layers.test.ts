import { listLayerViolations } from "@gossip-glomers/config/layers";
import { expect, it } from "vitest";

/** The entries of this folder, from the lowest layer to the highest. */
const LAYERS = [
  "conversation",
  "evidence",
  "wording",
  "finding",
  "logs",
  "stored",
  "performance",
  "exceptions",
  "steps",
  "cases",
  "crashes",
  "concurrency",
  "causes",
  "convergence",
  "model",
  "queue",
  "unique-ids",
  "counter",
  "kafka",
  "linearizability",
  "transactions",
  "final-phase",
  "replies",
  "stats",
  "triage",
  "set-full",
  "node-faults",
  "availability",
  "echo",
  "results",
  "experiments",
  "index.ts",
];

it("no file imports from a higher layer", () => {
  expect(listLayerViolations(import.meta.dirname, LAYERS)).toEqual([]);
  expect(listLayerViolations(import.meta.dirname, LAYERS.toReversed())).not.toEqual([]);
});

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { listLayerViolations } from "@gossip-glomers/test-utils/layers";
import { expect, it } from "vitest";

/** The entries of this folder, from the lowest layer to the highest. */
const LAYERS = [
  "conversation",
  "evidence",
  "wording",
  "finding",
  "logs",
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
  "stored",
  "experiments",
  "index.ts",
];

it("no file imports from a higher layer", () => {
  expect(listLayerViolations(import.meta.dirname, LAYERS)).toEqual([]);
  expect(listLayerViolations(import.meta.dirname, LAYERS.toReversed())).not.toEqual([]);
});

it("only the constructors of steps give words to a message", () => {
  const files = listFolder(import.meta.dirname, { recursive: true });
  const sources = files.filter((file) => /(?<!\.test)\.ts$/.test(file));
  const citing = sources.filter((file) =>
    /\bcite\(/.test(readFileSync(join(import.meta.dirname, file), "utf8")),
  );
  expect(citing.sort()).toEqual(
    ["focus", "quoted-steps", "run-events", "steps", "whole-run"].map((name) => join("steps", `${name}.ts`)),
  );
});

import { listLayerViolations } from "@gossip-glomers/test-utils/layers";
import { expect, it } from "vitest";

/** The entries of this folder, from the lowest layer to the highest. */
const LAYERS = [
  "tail-buffer.ts",
  "workload",
  "terminal",
  "process",
  "new",
  "program",
  "result",
  "watch",
  "print",
  "debug",
  "simulate",
  "serve",
  "challenges",
  "maelstrom",
  "doctor",
  "commands",
  "main.ts",
  "bin.ts",
];

it("no file imports from a higher layer", () => {
  expect(listLayerViolations(import.meta.dirname, LAYERS)).toEqual([]);
  expect(listLayerViolations(import.meta.dirname, LAYERS.toReversed())).not.toEqual([]);
});

import { listLayerViolations } from "@gossip-glomers/test-utils/layers";
import { expect, it } from "vitest";

/** The entries of this folder that any runtime may use, from the lowest layer to the highest. */
const SHARED = [
  "bundled-script.ts",
  "debugger.ts",
  "files.ts",
  "read-stack.ts",
  "compile-error.ts",
  "unsupported.ts",
  "template-library.ts",
  "thread-timer.ts",
  "real-timers.ts",
  "build-cache.ts",
  "self-test.ts",
  "load-errors.ts",
  "loadable-program.ts",
  "host",
  "record",
  "process",
  "loaded-program.ts",
  "worker",
];

/**
 * `server` is grouped with `javascript`, because the JavaScript runtime builds and loads modules that export
 * `server`.
 */
const RUNTIMES = [["go"], ["javascript", "server"], ["python"], ["rust"]];

/** The entry points of the package. */
const ABOVE_RUNTIMES = ["index.ts", "node.ts", "recorder.ts", "typescript.ts", "worker.ts"];

function listLayers(runtimes: readonly (readonly string[])[]): readonly string[] {
  return [...SHARED, ...runtimes.flat(), ...ABOVE_RUNTIMES];
}

it("no file imports from a higher layer", () => {
  const layers = listLayers(RUNTIMES);
  expect(listLayerViolations(import.meta.dirname, layers)).toEqual([]);
  expect(listLayerViolations(import.meta.dirname, layers.toReversed())).not.toEqual([]);
});

it("no runtime imports from another, so their order does not matter", () => {
  expect(listLayerViolations(import.meta.dirname, listLayers(RUNTIMES.toReversed()))).toEqual([]);
});
